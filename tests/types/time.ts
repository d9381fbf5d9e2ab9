// The shared clock, inside and outside methods.
import conflux from 'conflux-wasm'

const node = conflux({
  channel: { name: 'memory', room: 'game' },
  methods: {
    turn() {
      return { type: 'TURN', at: this.now, endsAt: this.now + 1000 }
    },
  },
  reduce: (state: number[] = [], action) => (action ? [action.at, action.endsAt] : state),
})
export const time: number = node.now()
// @ts-expect-error Outside methods it is a function.
export const wrong: number = node.now
