// A node's card: its role, its state, and a form for each method. Everything that comes from the
// node is shown as text.
import { make } from '../../demo/dom.js'

/** @import { Parameter } from './program.js' */

/**
 * An argument is JSON if it parses, and otherwise a string. An empty field is `null`.
 * @param {string} text
 */
const valueOf = (text) => {
  try {
    return JSON.parse(text || 'null')
  } catch {
    return text
  }
}

/**
 * @param {string} id
 * @param {{ toggle(): void, perform(name: string, args: unknown[]): void, parametersOf(name: string): Parameter[] | undefined }} actions
 * @param {string} [hint] replaces the state and the forms
 */
export const createView = (id, { toggle, perform, parametersOf }, hint) => {
  const role = make('span', { className: 'role' })
  const crash = make('button', { type: 'button', className: 'crash', onclick: toggle })
  const state = make('pre', { ariaLabel: `State of node ${id}`, tabIndex: 0 })
  const forms = make('fieldset')
  const result = make('output')
  const title = make('div', { className: 'row' }, make('h2', {}, id), role, crash)
  const element = make(
    'article',
    { id, className: 'node' },
    title,
    ...(hint ? [make('p', { className: 'hint' }, hint)] : [state, forms, result]),
  )

  const formOf = (/** @type {string} */ name) => {
    const fields = (parametersOf(name) ?? [{ name: 'argument', value: '' }]).map(
      ({ name, value }) =>
        make('input', {
          placeholder: name,
          ariaLabel: name,
          value,
          autocapitalize: 'off',
          autocomplete: 'off',
        }),
    )
    const onsubmit = (/** @type {Event} */ event) => {
      event.preventDefault()
      const given = fields.slice(0, fields.findLastIndex(({ value }) => value !== '') + 1)
      perform(
        name,
        given.map(({ value }) => valueOf(value)),
      )
    }
    return make('form', { onsubmit }, make('button', {}, name), ...fields)
  }

  /** @type {(text: string, isFailure?: boolean) => void} */
  const showResult = (text, isFailure = false) => {
    result.textContent = text
    result.classList.toggle('failed', isFailure)
  }

  /** @param {any} event */
  const show = (event) => {
    if (event.type === 'state') state.textContent = event.text
    if (event.type === 'methods') forms.replaceChildren(...event.names.map(String).map(formOf))
    if (event.type === 'result') showResult(event.error ?? 'Committed', Boolean(event.error))
    if (event.type !== 'status') return
    element.dataset.role = role.textContent = event.role
    forms.disabled = event.role === 'crashed'
    crash.textContent = forms.disabled ? 'Restart' : 'Crash'
    if (event.pending > 0) showResult(`${event.pending} pending`)
    else if (forms.disabled) showResult('')
  }
  return { element, show }
}
