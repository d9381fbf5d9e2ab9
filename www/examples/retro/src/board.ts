import { createShared } from 'conflux-wasm/shared'
import { methods } from './methods'
import { initial } from './state'
import { toast } from './toast'
import { offerCopy } from './unsaved'

export const board = createShared({
  room: 'retro',
  firstView: true,
  initial,
  merge: { 'columns.*.*.text': { kind: 'text' } },
  methods,
  methodsOnly: ['timer', 'ballots', 'totals'],
  onRejected(error, change) {
    if (error.code !== 'OUTDATED') toast(error.message)
    offerCopy(change)
  },
})
