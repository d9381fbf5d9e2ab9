// Undo and redo of the local user's performs, while others keep editing. To undo a perform is to
// perform its inverse.
//
// A pending perform has only a predicted action. Its inverse is shown and stored at once, but sent
// only when the real action is known (`sendAs`): the judge may reject the perform, or give a new
// item another id than predicted.
import { TYPING, traitsOf } from '../common/builtin.js'
import { hostOf } from '../common/host-of.js'
import { wantsCopy, withoutCopy } from '../common/listeners.js'
import { checkFunction, describe, invalid } from '../common/options.js'

/** @import { UndoOptions } from '../types/undo.js' */
/** @import { Node, PerformOptions, Prediction } from '../types/index.js' */
/** @typedef {[name: string, args?: unknown[]]} Inverse */
/**
 * A recorded perform. `inverse` is known when it has committed, and `pending` resolves when it has
 * settled. `redos` are the steps that can no longer be redone once it has an effect. `timeout` is
 * its error if it has timed out, and may still commit. `isGesture`: it was performed with `latest`,
 * so only its result matters, or it reverses such a perform.
 * @typedef {{
 *   optimistic?: boolean,
 *   isGesture?: boolean,
 *   prediction?: Prediction,
 *   inverse?: Inverse | null,
 *   pending?: Promise<void>,
 *   redos?: Step[],
 *   isReplaced?: boolean,
 *   timeout?: Error,
 * }} Entry
 */
/** @typedef {Set<Entry>} Step What one key press undoes. */

/** Typing in a text of a store is one step until a pause of at least so many ms. */
const TYPING_PAUSE = 1000

/**
 * Like `Promise.all`. But if others have overwritten only some of a step's changes to synced data,
 * reverting the rest is a success.
 * @param {(Promise<unknown> | undefined)[]} performs
 */
const allOrAny = async (performs) => {
  /** @type {unknown[]} */
  const conflicts = []
  const started = performs.flatMap(
    (perform) =>
      perform?.catch((error) => {
        if (error?.code !== 'SYNC_CONFLICT') throw error
        conflicts.push(error)
      }) ?? [],
  )
  await Promise.all(started)
  if (conflicts.length > 0 && conflicts.length === started.length) throw conflicts[0]
}

/**
 * Searches for the highest count from 2 to `most` for which `attempt` has a result.
 * @type {<T>(most: number, attempt: (count: number) => T | undefined) => [count: number, result?: T]}
 */
const longest = (most, attempt) => {
  let [low, high] = [1, most]
  let best
  for (let count = most; low < high; count = Math.ceil((low + high) / 2)) {
    const result = attempt(count)
    if (result) [low, best] = [count, result]
    else high = count - 1
  }
  return [low, best]
}

/**
 * @param {Node<any, any>} node
 * @param {UndoOptions<any, any>} options
 */
export const createUndo = (node, { invert, limit = 100, pause = 0 }) => {
  checkFunction('invert', invert)
  if (typeof pause !== 'number' || !(pause >= 0))
    throw invalid(`\`pause\` must be 0 or more ms, and is ${describe(pause)}`)
  /** @type {Step[]} */
  const done = []
  /** @type {Step[]} */
  const undone = []
  /** @type {WeakMap<Promise<unknown>, Entry>} */
  const entries = new WeakMap()
  /** @type {Set<Entry>} */
  const unsettled = new Set()
  /** @type {Set<() => void>} */
  const subscribers = new Set()
  /**
   * The open group.
   * @type {{ step?: Step } | undefined}
   */
  let group
  /**
   * The steps that each unfinished group has seen begin, since the last undo or redo.
   * @type {Map<object, Step[]>}
   */
  const unfinished = new Map()
  /**
   * The step that continues until a pause.
   * @type {{ step?: Step, kind?: string, until: number }}
   */
  let burst = { until: 0 }
  const host = wantsCopy(invert) ? undefined : hostOf(node)
  const readState = () => (host ? host.committed() : node.getState())
  const folder = traitsOf(invert).createFolder?.(readState)
  let before = readState()
  let status = { canUndo: false, canRedo: false }
  /**
   * Set while an undo or redo waits for a perform without a prediction. Later ones queue behind it.
   * @type {Promise<unknown> | undefined}
   */
  let waiting

  /**
   * Whether undoing this may change anything.
   * @param {Entry} entry
   */
  const counts = ({ inverse, pending, isReplaced }) => Boolean(inverse || (pending && !isReplaced))
  /** @param {Step[]} list */
  const lastOf = (list) => list.findLast((step) => [...step].some(counts))
  /**
   * @param {Step[]} list
   * @param {Step} step
   */
  const remove = (list, step) => list.includes(step) && list.splice(list.indexOf(step), 1)

  const notify = () => {
    const now = { canUndo: Boolean(lastOf(done)), canRedo: Boolean(lastOf(undone)) }
    if (now.canUndo === status.canUndo && now.canRedo === status.canRedo) return
    status = now
    for (const callback of [...subscribers]) callback()
  }

  /** @type {(list: Step[], step?: Step) => Step} */
  const add = (list, step = new Set()) => {
    if (!list.includes(step)) list.push(step)
    // The steps of an unfinished group may still become one.
    const inGroups = Math.max(1, ...[...unfinished.values()].map((steps) => steps.length))
    list.splice(0, list.length - (inGroups - 1) - limit)
    return step
  }

  /**
   * Makes one step of several.
   * @param {Step[]} steps
   */
  const join = (steps) => {
    const [first, ...later] = steps.filter((step) => done.includes(step))
    for (const step of later) {
      for (const entry of step) first.add(entry)
      remove(done, step)
    }
  }

  /** @type {(entry: Entry, action: unknown, state: unknown) => void} */
  const commit = (entry, action, state) => {
    entry.prediction = undefined
    for (const step of entry.redos ?? []) remove(undone, step)
    entry.inverse = invert(action, state)
  }

  /** @type {(step: Step, entry: Entry) => void} */
  const settle = (step, entry) => {
    entry.pending = entry.prediction = entry.redos = undefined
    unsettled.delete(entry)
    if (!entry.inverse) step.delete(entry)
    if (step.size === 0) for (const list of [done, undone]) remove(list, step)
    notify()
  }

  /**
   * Performs, and records that in a step.
   * @type {(
   *   step: Step,
   *   name: string,
   *   args: unknown[] | undefined,
   *   options: PerformOptions,
   *   known: Pick<Entry, 'redos' | 'isGesture'>,
   * ) => Promise<unknown>}
   */
  const record = (step, name, args, options, known) => {
    /** @type {Entry} */
    const entry = { optimistic: options.optimistic, ...known }
    /** @param {Prediction} prediction */
    const onPredict = (prediction) => {
      // A method without a local effect may still have one on the judge.
      if (prediction.action !== undefined) entry.prediction = prediction
      const replaced = prediction.replaces && entries.get(prediction.replaces)
      if (replaced) Object.assign(replaced, { isReplaced: true, prediction: undefined })
      // A long drag would otherwise keep an entry for each move.
      if (replaced) step.delete(replaced)
      options.onPredict?.(prediction)
    }
    if (host && !options.onPredict) withoutCopy(onPredict)
    step.add(entry)
    const promise = node.perform(name, args, { ...options, onPredict })
    entries.set(promise, entry)
    unsettled.add(entry)
    /** @param {unknown} action */
    const finish = (action) => {
      try {
        // An action that arrives in a snapshot has no `commit` event.
        if (action !== undefined && entry.prediction) commit(entry, action, entry.prediction.before)
      } finally {
        settle(step, entry)
      }
    }
    entry.pending = promise.then(finish, (error) => {
      if (error?.code === 'TIMEOUT') entry.timeout = error
      finish(undefined)
    })
    return promise
  }

  /**
   * The real inverse, or else the predicted one.
   * @param {Entry} entry
   */
  const inverseOf = ({ inverse, prediction }) =>
    inverse ?? (prediction && invert(prediction.action, prediction.before))

  /**
   * Performs an entry's inverse as part of the opposite step.
   * @type {(entry: Entry, opposite: Step) => Promise<unknown> | undefined}
   */
  const reverse = (entry, opposite) => {
    const { inverse, pending, optimistic, isGesture } = entry
    if (inverse) return record(opposite, inverse[0], inverse[1], { optimistic }, { isGesture })
    if (entry.timeout) return Promise.reject(entry.timeout)
    const predicted = inverseOf(entry)
    if (!predicted) return pending?.then(() => reverse(entry, opposite))
    const sendAs = pending?.then(() =>
      entry.timeout ? Promise.reject(entry.timeout) : entry.inverse,
    )
    return record(opposite, predicted[0], predicted[1], { optimistic, sendAs }, { isGesture })
  }

  /**
   * Removes as many entries from the front of a queue as one perform can reverse, and starts that.
   * Only gestures are folded, because `validate` may expect other changes one by one.
   * @type {(queue: Entry[], opposite: Step) => Promise<unknown> | undefined}
   */
  const reverseNext = (queue, opposite) => {
    const end = queue.findIndex(({ isGesture }) => !isGesture)
    /** @type {(some: Entry[], state: unknown, maxBytes: number) => Inverse | undefined} */
    const foldAll = (some, state, maxBytes) => {
      const inverses = some.map(inverseOf).filter(Boolean)
      return inverses.length > 0 ? folder?.fold(inverses, state, maxBytes) : undefined
    }
    // Half, because the real inverse may be larger than the predicted one.
    const maxBytes = (host?.maxBytes ?? 0) / 2
    const [count, together] = longest(
      end < 0 ? queue.length : end,
      (count) => host && foldAll(queue.slice(0, count), host.provisional(), maxBytes),
    )
    const taken = queue.splice(0, count)
    const { optimistic, isGesture } = taken[0]
    const single = !together && inverseOf(taken[0])
    const isRebased = host && single && folder?.needsFold(single)
    const folded = isRebased ? foldAll(taken, host.provisional(), Infinity) : together
    if (!folded) return reverse(taken[0], opposite)

    // A fold depends on the state, and so on every earlier perform.
    const earlier = [...unsettled].map(({ pending }) => pending)
    const final = () =>
      foldAll(taken, readState(), maxBytes) ?? foldAll(taken, readState(), Infinity)
    const sendAs = earlier.length > 0 ? Promise.allSettled(earlier).then(final) : undefined
    const options = { optimistic, sendAs }
    return record(opposite, folded[0], folded[1], options, { isGesture }).finally(() => {
      for (const { timeout } of taken) if (timeout) throw timeout
    })
  }

  /** @type {(step: Step, opposite: Step) => (Promise<unknown> | undefined)[]} */
  const reverseStep = (step, opposite) => {
    const queue = [...step].reverse()
    if (!folder) return queue.map((entry) => reverse(entry, opposite))
    const performs = []
    while (queue.length > 0) performs.push(reverseNext(queue, opposite))
    return performs
  }

  /**
   * Undoes the last step of one list, which adds a step to the other.
   * @type {(from: Step[], to: Step[]) => Promise<void>}
   */
  const reverseLast = async (from, to) => {
    for (const open of [burst, group ?? burst]) open.step = undefined
    for (const steps of unfinished.values()) steps.length = 0
    const step = lastOf(from)
    if (!step) return
    remove(from, step)
    const opposite = add(to)
    const start = () => reverseStep(step, opposite)
    const unknown = () =>
      [...step].flatMap(
        (entry) => (counts(entry) && !entry.prediction && !entry.inverse && entry.pending) || [],
      )
    const performs =
      waiting || unknown().length > 0 ? startLater(opposite, unknown, start) : start()
    notify()
    await allOrAny(await performs)
  }

  /** @type {<T>(opposite: Step, unknown: () => Promise<void>[], start: () => T) => Promise<T>} */
  const startLater = (opposite, unknown, start) => {
    const started = Promise.resolve(waiting)
      .then(() => Promise.allSettled(unknown()))
      .then(start)
    // The placeholder makes the opposite step available at once.
    const placeholder = /** @type {Entry} */ ({})
    opposite.add(placeholder)
    const mine =
      (waiting =
      placeholder.pending =
        started
          .then(
            () => {},
            () => {},
          )
          .then(() => {
            if (waiting === mine) waiting = undefined
            settle(opposite, placeholder)
          }))
    return started
  }

  const stops = [
    node.on('commit', ({ action, perform }) => {
      const entry = perform && entries.get(perform)
      try {
        folder?.follow(action, before, Boolean(entry))
        if (entry) commit(entry, action, before)
      } finally {
        before = readState()
      }
    }),
    node.subscribe(() => {
      before = readState()
    }),
  ]
  return {
    /**
     * @type {(name: string, args?: unknown[], options?: number | PerformOptions) => Promise<any>}
     */
    perform(name, args, how) {
      const options = typeof how === 'number' ? { timeout: how } : { ...how }
      const [kind, now] = [JSON.stringify([name, options.latest]), performance.now()]
      const gap = String(options.latest).startsWith(TYPING) ? Math.max(pause, TYPING_PAUSE) : pause
      burst = {
        step: kind === burst.kind && now < burst.until ? burst.step : undefined,
        kind,
        until: now + gap,
      }
      const open = group ?? burst
      if (open !== burst) burst.step = undefined
      // One perform cannot belong to two steps.
      if (!open.step && (gap > 0 || open !== burst) && options.latest !== undefined)
        options.combine = () => null
      if (!open.step) {
        const step = (open.step = new Set())
        for (const steps of unfinished.values()) steps.push(step)
      }
      add(done, open.step)
      const isGesture = options.latest !== undefined
      const promise = record(open.step, name, args, options, { redos: [...undone], isGesture })
      notify()
      return promise
    },
    group() {
      const mine = (group = {})
      unfinished.set(mine, [])
      // A group that is never ended must not swallow all later steps, so it takes those of inner
      // groups only when it ends.
      return () => {
        const steps = unfinished.get(mine)
        unfinished.delete(mine)
        if (group === mine) group = undefined
        // Otherwise it overlaps a later group, as when focus moves.
        if (steps && !group) join(steps)
        if (steps) burst.step = undefined
      }
    },
    undo: () => reverseLast(done, undone),
    redo: () => reverseLast(undone, done),
    status: () => status,
    /** @param {() => void} callback */
    subscribe(callback) {
      subscribers.add(callback)
      return () => {
        subscribers.delete(callback)
      }
    },
    close() {
      stops.forEach((stop) => stop())
      subscribers.clear()
    },
  }
}
