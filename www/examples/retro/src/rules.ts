import type { DocumentRules } from 'conflux-wasm/shared'
import { methods } from './methods'
import { initial } from './state'

export const rules = {
  initial,
  methods,
  methodsOnly: ['round', 'timer', 'ballots', 'totals'],
  merge: { 'columns.*.*.text': { kind: 'text' } },
} satisfies DocumentRules<typeof initial>
