// What the Redux enhancer and the Zustand middleware have in common: a connection that can be
// replaced, and warnings.
import { isDevelopment } from '../../common/development.js'
import { invalid } from '../../common/options.js'
import { warnOnce } from '../../common/warn-once.js'
import { readParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'
import { isReset, resetError } from '../data/store-reset.js'
import { isContainer } from '../data/values.js'
import { leaveRooms } from '../replica/device-record.js'
import { StoreConnection } from './store-connection.js'

/** @import { Conflux } from '../../api/context.js' */
/** @import { ChannelOptions } from '../../common/options.js' */
/** @import { StoreNode } from '../../types/stores.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from '../node/node-options.js' */
/** @import { StoreAdapter } from './store-connection.js' */

/** @param {Model} model */
const namesOf = ({ parts }) => JSON.stringify(parts.map(({ name, isSynced }) => [name, isSynced]))

/**
 * Connects a store to a cluster or room. `connect` can switch to another one later. Call `start`
 * once the store exists.
 * @param {Conflux} conflux
 * @param {StoreOptions & { autoConnect?: boolean }} options
 * @param {(options: StoreOptions) => [Model, StoreOptions]} split Returns the model
 *   and the node's options.
 * @param {Omit<StoreAdapter, 'warn'>} store
 */
export const bindStore = (conflux, { autoConnect = true, ...options }, split, store) => {
  if (typeof conflux !== 'function') throw invalid('`conflux` is required')
  const warn = warnOnce()
  /** @type {StoreAdapter} */
  const adapter = {
    ...store,
    warn,
    rejected(action, error) {
      if (error.code === 'TEXT_CONFLICT') console.warn(`conflux: ${error.message}`)
      else if (error.code !== 'REJECTED')
        console.warn(`conflux: ${String(action.label ?? action.type)} failed:`, error)
      store.rejected(action, error)
    },
  }
  /**
   * The nodes that have not closed yet, and the latest one.
   * @type {Set<StoreNode<any>>}
   */
  const nodes = new Set()
  const checksEdits = isDevelopment()
  /** @type {Slices | undefined} The shared parts before any action, in development. */
  let defaults

  /**
   * Warns if an edit looks like a load or a logout that the app has not declared in the option
   * `load` or `logout`.
   * @type {(before: Slices, after: Slices, label: string) => void}
   */
  const checkEdit = (before, after, label) => {
    const { parts } = binding.connection.model
    const isEdit = parts.some(
      ({ name, scope }) =>
        name in before && name in after && !isEqual(before[name], after[name], scope),
    )
    if (!isEdit) return
    const initial = (defaults ??= readParts(parts, store.defaults()))
    /** @param {Slices} values */
    const isInitial = (values) =>
      parts.every(({ name, scope }) => isEqual(values[name], initial[name], scope))
    if (isInitial(after) && Object.values(before).some(isContainer)) {
      warn(
        `${label} has reset the shared data for everyone. If it is a logout, name it with \`logout\``,
        'logout',
      )
    } else if (globalThis.navigator?.userActivation?.hasBeenActive === false) {
      warn(
        `${label} has changed shared data before any user input, so it does that whenever a page opens. If it loads data, name it with \`load\``,
        'load',
      )
    }
  }

  const binding = {
    connection: new StoreConnection(split(options)[0], adapter, true),
    warn,
    start: () => autoConnect && binding.controls.connect(),
    /** @type {(before: Slices, after: Slices, label: string, action?: Action) => void} */
    share(before, after, label, action) {
      binding.connection.share(before, after, label, action)
      if (checksEdits && !binding.connection.replica.closed) checkEdit(before, after, label)
    },
    /**
     * Disconnects if an action has reset the store, and returns whether it has.
     * @param {Parameters<typeof isReset>[0]} states
     * @param {Action} action
     * @param {(key: string) => boolean} isWritten
     */
    handleReset(states, action, isWritten) {
      const { model, replica } = binding.connection
      const paths = model.parts.map(({ path }) => path)
      if (replica.closed || !isReset(states, paths, isWritten)) return false
      binding.connection.close()
      adapter.rejected(
        action,
        resetError('Name a logout in `logout`, and call `connect()` after a login'),
      )
      return true
    },
    /** Disconnects, and hides what the browser has stored of this store's rooms. */
    logout() {
      binding.connection.replica.queue.flush()
      const left = leaveRooms(conflux, [...nodes], binding.connection.model)
      nodes.clear()
      binding.connection.close(left)
      store.changed([])
    },
    /**
     * The members that are added to the app's store. Enhancers copy these properties, so `node` and
     * `undo` cannot be getters.
     */
    controls: {
      node: undefined,
      undo: undefined,
      gesture: () => binding.connection.gesture(),
      /** @param {Partial<StoreOptions & { channel: ChannelOptions }>} [changes] */
      connect(changes = {}) {
        const old = binding.connection
        const { closed, node: oldNode } = old.replica
        // A room has no `cluster`.
        const merged = {
          ...options,
          ...(changes.channel?.room && { cluster: undefined }),
          ...changes,
        }
        const [model, rest] = split(merged)
        const isHotReload =
          namesOf(model) === namesOf(old.model) &&
          Object.keys(changes).every((name) => name === 'shared')
        const next =
          closed || (oldNode && !isHotReload) ? new StoreConnection(model, adapter, false) : old
        Object.assign(next.model, model)
        // Wrong options throw here, and the old connection stays.
        if (!next.replica.node) next.open(conflux, rest)
        const node = /** @type {StoreNode<any>} */ (next.replica.node)
        options = merged
        Object.assign(this, { node, undo: next.undo })
        nodes.add(node)
        if (next !== old) {
          binding.controls.disconnect().then(() => oldNode && nodes.delete(oldNode))
          binding.connection = next
        }
        return node
      },
      disconnect() {
        const closed = binding.connection.close()
        store.changed([])
        return closed
      },
      /** @param {Slices | undefined} state */
      importState: (state) => binding.connection.import(state),
    },
  }
  return binding
}
