// The signals of `conflux-wasm/angular`.
import type { Signal, WritableSignal } from '@angular/core'
import {
  injectDocument,
  sharedPresence,
  sharedSignal,
  sharedStatus,
  withFirstView,
} from 'conflux-wasm/angular'
import { openHistory } from 'conflux-wasm/history'
import { createShared } from 'conflux-wasm/shared'

const board = injectDocument(() =>
  createShared({ name: 'board', initial: { title: '', likes: 0 } }),
)
const past = await openHistory(board())
const first = { index: 1, version: 1, state: { title: 'Hello' } }

sharedSignal(board, 'likes') satisfies WritableSignal<number>
sharedSignal(board(), 'title') satisfies WritableSignal<string>
sharedSignal(() => (past.moment ? past : board()), 'title') satisfies WritableSignal<string>
sharedSignal(withFirstView(board(), first), 'likes') satisfies WritableSignal<number>
sharedStatus(board)().canUndo satisfies boolean
sharedStatus(past)().hasState satisfies boolean
sharedPresence<{ name: string }>(board) satisfies Signal<readonly { value: { name: string } }[]>
// @ts-expect-error There is no such key.
sharedSignal(board, 'missing')
// @ts-expect-error The value is a number.
sharedSignal(board, 'likes').set('many')
