// Runs the function of `update` on a mutable draft. No edit is made until the function has returned.
import { invalidArgument } from '../../common/options.js'
import { isPlain, pick } from '../data/values.js'
import { MutableDraft } from './mutable-draft.js'

/** @import { Slices } from '../data/values.js' */
/** @import { Run } from './mutable-draft.js' */

/** @param {string} advice */
const misuse = (advice) => invalidArgument(`update() needs a function that ${advice}`)

/**
 * Returns the top-level keys that the function has changed.
 * @type {(read: () => Slices, recipe: (draft: any) => unknown) => Slices}
 */
export const changesOfRecipe = (read, recipe) => {
  const state = read()
  let isMutated = false
  /** @type {Run} */
  const run = {
    isOver: false,
    drafts: new Map(),
    beforeWrite() {
      if (run.isOver) throw misuse('makes all its edits before it returns')
      isMutated = true
    },
  }
  const root = new MutableDraft(state, run)
  let result
  try {
    result = recipe(root.proxy)
  } finally {
    run.isOver = true
  }
  if (result instanceof Promise) throw misuse('is not `async`: await first, and then call it')
  const next = root.result
  const keys = Object.keys({ ...state, ...next }).filter((key) => next[key] !== state[key])
  if (keys.some((key) => read()[key] !== state[key]))
    throw misuse('does not also change the same key with set() or update()')
  if (!isMutated && isPlain(result) && !run.drafts.has(result))
    throw misuse('mutates its draft: to return new values, use set()')
  return pick(next, keys)
}
