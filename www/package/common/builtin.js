// Marks the package's own methods and reducers, which need fewer guards than an app's. The mark is on
// the function, so an app that wraps or replaces one gets all guards again.

/**
 * @typedef {object} Traits
 * @property {(action: any) => boolean} [isOwn] For this action it runs none of the app's code, and
 *   turns JSON into JSON.
 * @property {boolean} [isImmutable] It never mutates a state.
 * @property {(committed: () => any) => Inverter} [createInverter] Set on an `invert` function. Each
 *   undo history calls it once.
 */
/**
 * @typedef {object} Inverter Combines the inverses of a store's changes, and keeps them up to date
 *   while other users edit.
 * @property {(action: any, before: any, isOwn: boolean) => void} follow Gets each committed action.
 * @property {(inverses: any[], state: any, maxBytes: number) => any} fold Returns one perform that does
 *   to `state` what these do in turn, or nothing if that is too large.
 * @property {(inverse: any, state: any, maxBytes: number) => any[]} split Returns several performs that
 *   do what an inverse does, if that comes near the limit.
 * @property {(inverse: any) => boolean} needsFold Whether an inverse needs `fold` even on its own.
 * @property {(action: any, before: any) => boolean} canWait Whether the inverse of an action that has
 *   changed the state may be computed later.
 * @property {any} empty The inverse of a perform that has no effect.
 * @property {(call: any) => boolean} canMark Whether the judge can reverse this perform by an id.
 * @property {(call: any, ids: { id: string, reverts?: unknown[] }, maxBytes: number) => any[]} mark
 *   Returns its arguments with that id, and with those of the performs that it reverses.
 */

/** How the option `latest` begins when a store performs a user's typing. */
export const TYPING = '@@conflux/typing'

const TRAITS = /* @__PURE__ */ Symbol.for('conflux.traits')

/** @type {<F extends Function>(run: F, traits: Traits) => F} */
export const withTraits = (run, traits) => Object.assign(run, { [TRAITS]: traits })

/** @type {(run: Function) => Traits} */
export const traitsOf = (run) => Reflect.get(run, TRAITS) ?? {}
