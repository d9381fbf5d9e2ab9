// Binds an <input> or <textarea> to a shared text.
import { combineEdits, diff, editOf, match, stepIn } from './edits.js'
import { revise, splice, withHistory } from './spans.js'

/** @import { TextEdit, TextFieldOptions } from '../../types/text.js' */
/** @import { View } from './spans.js' */
/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
/** @typedef {TextFieldOptions<any, any, any>} Options */
/**
 * What a field shows. It outlives a binding, because frameworks bind again on every render, also during a composition.
 * @typedef {{ text: string, view: View, isComposing?: boolean, isPerforming?: boolean, unbind?: () => void }} Shown
 */

/** @type {WeakMap<Field, Shown>} */
const fields = new WeakMap()
/** @type {View} */
const NO_VIEW = { revision: 0, seen: [] }

/** @type {(field: Field, options: Options) => () => void} */
export const bindText = (field, { node, select, method, args = [], undo = node, onError = console.warn }) => {
  const shown = fields.get(field) ?? { text: field.value, view: NO_VIEW }
  fields.set(field, shown)
  shown.unbind?.()

  const editsIn = (/** @type {unknown} */ state) => withHistory(select(state) ?? '').edits
  // Fields drop these characters, which would shift every later offset.
  const display = (/** @type {string} */ text) => text.replace(field.tagName === 'INPUT' ? /[\r\n]/g : /\r/g, ' ')

  const render = () => {
    // Setting the value would cancel the input method's composition.
    if (shown.isComposing || shown.isPerforming) return
    const shared = select(node.getProvisionalState()) ?? ''
    const { text, revision, edits } = withHistory(shared)
    if (text !== shown.text) {
      const follow = (/** @type {number} */ at) => {
        const step = stepIn(shown.text, at, at, '')
        return splice(revise(shared, ''), { ...shown.view, ...step })?.[1] ?? match(text, step)[0]
      }
      const { selectionStart: start, selectionEnd: end, selectionDirection } = field
      field.value = display(text)
      // Some input types, such as `email`, have no selection. At first the caret stays at the end.
      if (start !== null && shown.view !== NO_VIEW) field.setSelectionRange(follow(start), follow(end ?? start), selectionDirection ?? undefined)
    }
    // The revision numbers of pending edits can still change, so they are named by id.
    const seen = edits.slice(edits.indexOf(editsIn(node.getState()).at(-1) ?? '') + 1)
    Object.assign(shown, { text, view: { revision: revision - seen.length, seen } })
  }

  /** @type {(edit: TextEdit, combine?: (earlier: any[]) => unknown[] | null) => unknown} */
  const perform = (edit, combine) => undo.perform(method, [...args, edit], { optimistic: true, latest: JSON.stringify(args), combine }).catch(onError)

  const input = () => {
    const { text, view } = shown
    const { at, remove, insert } = diff(display(text), field.value, field.selectionEnd ?? undefined)
    if (!remove && !insert) return
    const end = at + remove.length
    const edit = editOf({ ...stepIn(text, at, end, insert), view })
    /** @type {TextEdit | undefined} */
    let earlier
    shown.isPerforming = true
    perform(edit, (list) => {
      const combined = combineEdits(list.at(-1), edit)
      if (combined) earlier = list.at(-1)
      return combined && [...args, combined]
    })
    // The method rejects the combination. Only the new edit should fail, and not all typing that is still unsent.
    if (earlier && !editsIn(node.getProvisionalState()).includes(earlier.id)) {
      perform(earlier)
      perform(edit, () => null)
    }
    shown.isPerforming = false
    const seen = earlier ? view.seen : [...view.seen, edit.id]
    Object.assign(shown, { text: text.slice(0, at) + insert + text.slice(end), view: { ...view, seen } })
    render()
  }

  const compose = (/** @type {Event} */ { type }) => {
    shown.isComposing = type === 'compositionstart'
    if (shown.isComposing) return
    // Some browsers send the last `input` event after this one.
    input()
    render()
  }

  const controller = new AbortController()
  field.addEventListener('input', input, controller)
  for (const type of ['compositionstart', 'compositionend', 'blur']) field.addEventListener(type, compose, controller)
  const stop = node.on('provisional', render)
  render()
  return (shown.unbind = () => {
    controller.abort()
    stop()
  })
}

/** @type {(options: Options) => (field: unknown) => void} */
export const textRef = (options) => {
  /** @type {(() => void) | undefined} */
  let unbind
  return (field) => {
    unbind?.()
    unbind = field ? bindText(/** @type {Field} */ (field), options) : undefined
  }
}
