import { createShared } from 'conflux-wasm/shared'
import { methods } from './methods'
import { initial } from './state'
import { toast } from './toast'

export const board = createShared({
  room: 'retro',
  initial,
  merge: { 'columns.*.*.text': { kind: 'text' } },
  methods,
  methodsOnly: ['timer', 'ballots', 'totals'],
  onRejected: (error) => toast(error.message),
})
