// Replays how the board was drawn, and goes back to any point.
import { openHistory, timeline } from './conflux-wasm/history.js'
import { $ } from './dom.js'

/** @typedef {import('../package/types/index.js').Node<any, any>} AnyNode */
/** @typedef {import('../package/types/history.js').Entry} Entry */

/**
 * @param {{ node: AnyNode, undo: import('../package/types/undo.js').Undo<any>, me: { name: string, hue: number }, show: (source: AnyNode) => void, fail: (error: Error) => void }} options
 */
export const offerHistory = ({ node, undo, me, show, fail }) => {
  /** @type {AnyNode | undefined} */
  let history
  /**
   * Tabs have no login, so strokes and notes say whose they are.
   * @type {Map<unknown, { name?: string, hue?: number }>}
   */
  const people = new Map()
  const personOf = (/** @type {Entry} */ { performer, action }) => {
    if (action.by) people.set(performer?.id, action.by)
    return people.get(performer?.id) ?? {}
  }

  const toggle = async () => {
    history?.close()
    const past = (history = history ? undefined : await openHistory(node))
    const onRestore = () =>
      undo.perform('restore', [past.getState(), { name: me.name, hue: me.hue }]).then(toggle)
    const colorOf = (/** @type {Entry} */ entry) => `oklch(0.65 0.16 ${personOf(entry).hue ?? 0})`
    $('timeline').replaceChildren(
      ...(past
        ? [
            timeline(past, {
              nameOf: (/** @type {Entry} */ entry) => personOf(entry).name,
              colorOf,
              onRestore,
            }),
          ]
        : []),
    )
    $('history').textContent = past ? 'Back to now' : 'History'
    document.body.classList.toggle('past', Boolean(past))
    show(past ?? node)
  }
  $('history').onclick = () => toggle().catch(fail)
}
