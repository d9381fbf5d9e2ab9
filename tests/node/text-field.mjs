// A text field without a DOM, and an app with one shared text.
import { setMaxListeners } from 'node:events'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { packageDir } from './support.mjs'

// A field's listeners share one `AbortSignal`, and Node.js warns of more than ten.
setMaxListeners(20)

export const text = await import(pathToFileURL(path.join(packageDir, 'text.js')).href)

export const app = {
  optimistic: true,
  methods: {
    write(edit) {
      const change = text.transformEdit(this.getProvisionalState(), edit)
      const inserted = change.steps.map(({ insert }) => insert).join('')
      // Only the judge knows of the second rule.
      return inserted.includes('!') || (inserted.includes('?') && !this.optimistic)
        ? new Error('no punctuation')
        : { change }
    },
    replace: (whole) => ({ whole }),
  },
  reduce: (state = '', action) =>
    action ? (action.whole ?? text.applyChange(state, action.change)) : state,
}

class BareField extends EventTarget {
  #value = ''
  selectionStart = 0
  selectionEnd = 0

  get value() {
    return this.#value
  }

  /** Normalizes line breaks and moves the caret to the end, as browsers do. */
  set value(value) {
    this.#value = value.replace(/\r\n?/g, '\n')
    this.setSelectionRange(this.#value.length)
  }

  setSelectionRange(start, end = start) {
    Object.assign(this, { selectionStart: start, selectionEnd: end })
    return this
  }

  /** The value, with a bar at the caret. */
  toString() {
    return `${this.value.slice(0, this.selectionEnd)}|${this.value.slice(this.selectionEnd)}`
  }

  /** Replaces the selection in one input event. */
  paste(inserted) {
    const at = this.selectionStart
    this.value = this.value.slice(0, at) + inserted + this.value.slice(this.selectionEnd)
    this.setSelectionRange(at + inserted.length).dispatchEvent(new Event('input'))
  }

  type(characters) {
    for (const character of characters) this.paste(character)
  }

  backspace(count = 1) {
    for (let i = 0; i < count; i++)
      this.setSelectionRange(this.selectionEnd - 1, this.selectionEnd).paste('')
  }
}

export class Field extends BareField {
  errors = []

  constructor(node, options) {
    super()
    this.node = node
    this.unbind = text.bindText(this, {
      node,
      select: (state) => state,
      method: 'write',
      onError: (error) => this.errors.push(error.code),
      ...options,
    })
  }
}

/** A field that is bound to a path in a document or store. */
export const fieldAt = (...args) => {
  const field = new BareField()
  return Object.assign(field, { unbind: text.bindText(field, ...args) })
}
