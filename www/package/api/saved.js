// Reads the state that the browser has stored, without the node. A page shows it if it can read its
// storage but not write it, and converts an older version's changes with it.

/** @import { Context } from './context.js' */
/** @import { Machine } from './machine.js' */

/**
 * The last state that a cluster of tabs or a room's cached copy has, and the actions after it.
 * @param {Context} context
 * @param {number} [newest] An upgrade to a higher version is left out, while the log allows that.
 */
export const readSaved = async (context, newest = 2 ** 32 - 1) => {
  const logs = (await context.tabs?.readNodes()) ?? [await context.storage?.read?.()]
  const [version, json, ...texts] = context.core.lastSaved(logs.filter(Boolean), newest)
  if (!version || !json) return undefined
  return { version, json, actions: texts.map((text) => JSON.parse(text)) }
}

/** @type {(machine: Machine, json: string, actions: unknown[], from: number) => unknown} */
const migrated = (machine, json, actions, from) => {
  /** @type {(state: unknown, isMigrated: boolean) => unknown} */
  const replay = (state, isMigrated) =>
    actions.reduce((before, action) => machine.replay(before, action, from, isMigrated), state)
  /** @param {unknown} state */
  const migrate = (state) => machine.load(machine.migrate(state, from), false)
  const old = machine.load(json, true)
  const hasChanges = actions.some((action) => machine.hooks.isChange?.(action))
  return hasChanges ? migrate(replay(old, false)) : replay(migrate(old), true)
}

/**
 * The state is only for display, until the node runs. Rejects if it cannot be read or computed.
 * @param {Context} context
 */
export const showSaved = async (context) => {
  const { node, tabs, machine, options } = context
  if (!tabs || node.status().hasState) return
  const version = options.version ?? 1
  const saved = await readSaved(context)
  if (!saved || saved.version > version) return
  const { version: from, json, actions } = saved
  const state =
    from < version
      ? migrated(machine, json, actions, from)
      : actions.reduce((before, it) => machine.reduce(before, it), machine.load(json, false))
  context.core.showSaved(state)
}
