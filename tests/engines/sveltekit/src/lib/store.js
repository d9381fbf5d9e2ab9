import conflux from 'conflux-wasm'

export const node = conflux({
  cluster: 'kit',
  channel: { name: 'broadcast' },
  methods: { add: (n) => n },
  reduce: (sum = 1, n) => sum + (n ?? 0),
})
