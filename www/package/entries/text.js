// The entry `conflux-wasm/text`: plain text that several people edit at once.
import { NodeText } from '../addons/text/node-text.js'
import { bindField } from '../addons/text/text-field.js'
import { StoreText } from '../sync/text/store-text.js'

/** @import { Field } from '../addons/text/field-events.js' */
/** @typedef {[source: any, path?: unknown, set?: (text: string) => void]} Arguments */

export { createEdit } from '../addons/text/edits.js'
export { invertChange, transformEdit } from '../addons/text/method-edits.js'
export { applyChange, plainText } from '../addons/text/spans.js'

/** @type {(field: Field, ...args: Arguments) => () => void} */
export const bindText = (field, from, path, set) =>
  bindField(field, from?.select ? new NodeText(from) : new StoreText(from, path, set))

/** @type {(...args: Arguments) => (field: unknown) => void} */
export const textRef = (...args) => {
  /** @type {(() => void) | undefined} */
  let unbind
  return (field) => {
    unbind?.()
    unbind = field ? bindText(/** @type {Field} */ (field), ...args) : undefined
  }
}
