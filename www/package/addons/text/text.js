// The entry `conflux-wasm/text`: plain text that several people edit at once.
export { createEdit, invertChange, transformEdit } from './edits.js'
export { applyChange, plainText } from './spans.js'
export { bindText, textRef } from './textfield.js'
