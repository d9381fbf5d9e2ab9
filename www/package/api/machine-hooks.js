// What the package's own stores and servers add to a node, under `Symbol.for('conflux.hooks')` in
// its options. This file has only the type.

/** @import { Greeting } from '../common/channel.js' */
/** @import { MigrateChanges } from '../storage/journals/migration.js' */
/** @import { TextAccess } from '../sync/connection/text-access.js' */
/** @import { Sealer } from '../types/index.js' */
/** @import { AnyNode } from './context.js' */

/** @typedef {LifeHooks & StoreHooks & ServiceHooks} MachineHooks */

/**
 * @typedef {object} LifeHooks
 * @property {(node: AnyNode) => void} [start] Gets the new node.
 * @property {() => unknown} [found] May replace a cluster's first state.
 * @property {(greeting: Greeting) => void} [greeted] Gets a relay's greeting.
 * @property {() => Promise<void>} [ready] Delays the node's `ready`.
 * @property {(state: unknown) => void} [load] May throw to refuse a loaded state.
 * @property {(node: AnyNode, name: string, args: unknown[]) => void} [call] May throw to refuse a
 *   call of a method.
 * @property {(action: unknown, isMigrated: boolean) => void} [replay] May throw to refuse an older
 *   version's action.
 */

/**
 * @typedef {object} StoreHooks
 * @property {() => void} [flush] Performs what the store has held back.
 * @property {(state: unknown) => unknown} [plain] Turns a state into the app's.
 * @property {(state: unknown) => unknown} [mirror] Turns a state into the app's JSON.
 * @property {boolean} [isDocument] The node belongs to `createShared`.
 * @property {TextAccess} [texts] For bound text fields.
 * @property {(action: unknown) => boolean} [isChange] Whether an action needs none of the app's code.
 * @property {MigrateChanges} [migrateChanges] Converts the changes that an older version has not
 *   sent.
 * @property {(state: any, change: unknown) => unknown} [reduceChange] Replays an older version's
 *   change, if the reducer is the app's own.
 * @property {(state: unknown) => unknown} [withoutMerge] For a history: drops the keys that edits use
 *   for items.
 * @property {(state: unknown) => unknown} [unmigratedData] For a history: returns what a release
 *   leaves unchanged. It is absent if the app has `migrate`.
 */

/**
 * @typedef {object} ServiceHooks
 * @property {boolean} [isService]
 * @property {(error: Error) => void} [onError] Gets the errors of effects.
 * @property {(method: string, claims: string, performId: string, error?: Error) => void} [judged]
 *   Gets each verdict.
 * @property {Sealer} [sealer] Has the service's keys.
 * @property {(why: string) => void} [cannotCopy] Stops the service, instead of a replay that cannot
 *   be undone.
 * @property {() => number} [patience] How long `close()` waits for each answer, in ms.
 * @property {boolean} [defersChanges] The service saves changes later than other actions.
 */

export {}
