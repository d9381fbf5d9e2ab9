// Shows what a cluster of tabs has stored, in a page that can read its storage but not write it.

/** @import { Context } from './context.js' */
/** @import { Machine } from './machine.js' */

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
  const stored = await tabs.readNodes()
  const [from, json, ...texts] = context.core.lastSaved(stored)
  const version = options.version ?? 1
  if (!from || !json || from > version) return
  const actions = texts.map((text) => JSON.parse(text))
  const state =
    from < version
      ? migrated(machine, json, actions, from)
      : actions.reduce((before, it) => machine.reduce(before, it), machine.load(json, false))
  context.core.showSaved(state)
}
