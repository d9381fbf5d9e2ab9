// Callbacks from the core (src/host/web/hooks.rs).
import { asUnsent, fail, withApplied } from '../common/errors.js'
import { MAX_ACTION_BYTES } from '../common/limits.js'
import { afterOthers, afterThis } from '../common/schedule.js'
import { withBudget } from '../common/work.js'
import { MIGRATE_OR_START_OVER, lacksField } from '../storage/owner.js'
import {
  emit,
  emitPending,
  emitProvisional,
  isWanted,
  notice,
  notifySubscribers,
} from './events.js'
import { showSaved } from './saved.js'
import { retire } from './shutdown.js'

/** @import { Tabs } from '../browser/tabs.js' */
/** @import { Records } from '../storage/records.js' */
/** @import { Callback, Context } from './context.js' */

/**
 * Optimistic performs beyond so many are reduced twice, unless the reducer is seen to mutate
 * (`OLDEST_STATES` in src/host/web/mod.rs).
 */
const LONG_QUEUE = 1024
/** After these errors, another page may send a perform that this one has not. */
const IN_DOUBT = ['TIMEOUT', 'OUTCOME_UNKNOWN']

/**
 * The hooks that run the app's methods, reducer and subscribers. Each notes in `context.running` what
 * the core has passed, so that their code need not ask for it.
 * @type {(context: Context) => Record<string, Callback>}
 */
const createCalls = (context) => {
  const { machine, actions, tickets, stateLimit: limit } = context
  /**
   * A room's judge works for other users, so it gives each perform a budget.
   * @type {(name: string, args: string) => string | undefined}
   */
  const judge = (name, args) => {
    if (context.node.optimistic) context.pacer.predictions++
    else if (limit) {
      const document = limit.begin(context.readProvisional(), context.performing?.[0])
      const most = context.options.maxActionBytes ?? MAX_ACTION_BYTES
      const run = () => machine.judge(context.node, name, args)
      return withBudget({ change: args.length, document, most }, run)
    }
    return machine.judge(context.node, name, args)
  }
  return {
    judge(name, args, provisional, isPrediction) {
      const outer = context.running
      context.running = { provisional, isPrediction, method: name }
      context.methodTime = undefined
      try {
        const run = context.localRun
        if (run) run.before = run.read()
        const action = judge(name, args)
        if (run) run.action = action
        return action
      } finally {
        context.running = outer
      }
    },
    reduce(state, json, isExact, isPrediction) {
      const outer = context.running
      if (isPrediction) context.running = { provisional: state, isPrediction }
      try {
        const action = actions.forReducer(json)
        if (isPrediction && tickets.performs.size > LONG_QUEUE)
          return machine.reduceWatched(state, action, isExact)
        const next = machine.reduce(state, action, isExact)
        limit?.follow(next)
        return next
      } finally {
        context.running = outer
      }
    },
    entry(index, term, node, name, json, ticket, committed) {
      const performer = node === undefined ? null : { id: node, ...(name && { name }) }
      const isOwn = ticket !== undefined
      const commit = { index, term, nodeId: node ?? null, performer, isOwn }
      if (json !== undefined)
        Object.assign(commit, { action: actions.parse(json, isWanted(context, 'commit')) })
      // Not enumerable, because a promise cannot be cloned.
      if (isOwn)
        Object.defineProperty(commit, 'perform', {
          value: tickets.promise(ticket),
          writable: true,
          configurable: true,
        })
      context.running = { committed }
      try {
        emit(context, 'commit', commit)
      } finally {
        context.running = undefined
      }
    },
    committed(committed) {
      context.running = { committed }
      try {
        notifySubscribers(context)
      } finally {
        context.running = undefined
      }
    },
  }
}

/**
 * The hooks by which the core asks for its next turn.
 * @type {(context: Context) => Record<string, Callback>}
 */
const createTurns = (context) => {
  const showProvisional = () => emitProvisional(context)
  const status = () => context.core.status()
  /** @param {boolean} isDue */
  const turn = (isDue) => {
    // Without the stored performs, a field would show older text, and the next keystroke would
    // overwrite theirs.
    const reading = context.journals?.reading
    if (reading && !context.node.status().hasState) return void reading.then(() => turn(isDue))
    context.core.turn(isDue)
    context.journals?.update()
    context.pacer.update(status)
    context.pacer.run(showProvisional)
    emitPending(context)
  }
  const [handleInputs, handleTimer] = [() => turn(false), () => turn(true)]
  return {
    turn(isDue, isLate) {
      const handle = isDue ? handleTimer : handleInputs
      if (context.predecessor) context.predecessor.then(handle)
      else if (isLate) afterOthers(handle)
      else afterThis(handle)
    },
    wake: (ms) => context.page?.wake(ms),
  }
}

/**
 * The core holds no borrow while it calls a hook, so hooks may call the node again.
 * @type {(context: Context) => Record<string, Callback>}
 */
export const createHooks = (context) => {
  const { machine, stateLimit: limit } = context
  return {
    ...createCalls(context),
    ...createTurns(context),
    replay: (state, action, from, isMigrated) =>
      machine.replay(state, JSON.parse(action), from, isMigrated),
    isChange: (action) => Boolean(machine.hooks.isChange?.(context.actions.parse(action, false))),
    replayed: (doubt, from) => context.replays?.handle(doubt, from),
    otherBuild: () => context.builds?.handleDifference(),
    judged: (method, claims, id, error) => machine.hooks.judged?.(method, claims, id, error),
    mayRepeat: () => !machine.mutates,
    check: (state) => machine.check(state),
    admit: (before, after) => limit?.admit(before, after),
    save: machine.saver.next,
    found: (state) => machine.found(state),
    load: (json, old, bytes) => {
      const { first } = machine
      const load = () => machine.load(json, old)
      const state = limit ? limit.load(json, bytes, load) : load()
      // Elastic clusters compare initial states instead, which is exact: here the reducer may have
      // deleted the field.
      if (!old && !context.tabs && lacksField(first?.state, state)) {
        console.warn(
          `conflux: the state lacks a field of the initial state: if the field is new, ${MIGRATE_OR_START_OVER}`,
        )
      }
      return state
    },
    migrate: (state, from) => machine.migrate(state, from),
    diverged: (index, action, code, message) =>
      emit(context, 'divergence', {
        index,
        code,
        message,
        ...(action !== undefined && { action: JSON.parse(action) }),
      }),
    /** @param {Parameters<Context['people']['hear']>} what */
    presence: (...what) => {
      const news = context.people.hear(...what)
      if (news) emit(context, 'presence', news)
    },
    action: (ticket, action) => {
      let value
      try {
        const isForApp = context.tickets.performs.get(ticket)?.name !== 'dispatch'
        value = context.actions.parse(action, isForApp)
      } catch (/** @type {any} */ error) {
        return context.tickets.settle(
          ticket,
          fail('NOT_JSON', `the action is not JSON: ${error.message}`),
        )
      }
      context.tickets.settle(ticket, null, value)
    },
    nothing: (ticket) => context.tickets.settle(ticket, null),
    failed: (ticket, code, message) => {
      const { tickets, core } = context
      if (code === 'OUTDATED')
        tickets.storedBefore = Math.max(tickets.storedBefore, core.storedBefore())
      // A removed user gets no outcome of what they have sent.
      const hasStopped = context.core.status().phase === 'refused'
      const isCutOff = code === 'FORBIDDEN' && context.denial === 'forbidden'
      const isUnsent =
        tickets.performs.has(ticket) && ticket >= core.sentBefore() && !IN_DOUBT.includes(code)
      const failure = fail(code, message)
      const error = isUnsent ? asUnsent(failure) : withApplied(failure, hasStopped || isCutOff)
      // The core and other nodes know only its text. Here it also says where in the user's code it
      // was thrown.
      if (machine.thrown?.message === message) error.cause = machine.thrown
      context.tickets.settle(ticket, error)
    },
    notice: (kind, code, message) => {
      if (kind === 'closed') retire(context)
      notice(context, kind, code, message)
      // If storage cannot be read either, that error has said all there is to say.
      if (kind === 'error' && code === 'STORAGE_FAILED') showSaved(context).catch(() => {})
    },
    /** @type {Tabs['ask']} */
    ask: (...what) => /** @type {Tabs} */ (context.tabs).ask(...what),
    /** @type {Tabs['write']} */
    write: (...batch) => /** @type {Tabs} */ (context.tabs).write(...batch),
    /** @type {Records['write']} */
    record: (...record) => /** @type {Records} */ (context.storage).write(...record),
    /** @param {[number, number, boolean, Uint8Array]} record */
    keep: (...record) => context.journals?.writer.write(...record),
  }
}
