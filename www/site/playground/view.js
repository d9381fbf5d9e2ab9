// A node's card: its role, its state, and a form for each method. Everything that comes from the
// node is shown as text.
import { make } from '../../demo/dom.js'

/** @import { Parameter } from './program.js' */

/** The roles of a node without a worker. */
const DOWN = ['crashed', 'failed', 'stopped']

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
 * @param {{ toggle(): void, reset(): void, perform(name: string, args: unknown[]): void, parametersOf(name: string): Parameter[] | undefined }} actions
 * @param {string} [hint] replaces the state and the forms
 */
export const createView = (id, { toggle, reset, perform, parametersOf }, hint) => {
  let status = { role: 'stopped', hasMajority: true }
  /** @type {{ pending: number, text?: string, error?: string }} The calls made with this card. */
  let calls = { pending: 0 }

  const role = make('span', { className: 'role' })
  const crash = make('button', { type: 'button', className: 'crash' })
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
      calls = { pending: calls.pending + 1 }
      render()
      perform(
        name,
        given.map(({ value }) => valueOf(value)),
      )
    }
    return make('form', { onsubmit }, make('button', {}, name), ...fields)
  }

  const render = () => {
    const isDown = DOWN.includes(status.role)
    const isAlone = !isDown && !status.hasMajority
    element.dataset.role = role.textContent = isAlone ? 'no majority' : status.role
    element.classList.toggle('down', isDown)
    forms.disabled = isDown
    // A cluster forms only with all its members, so the others would be starting for ever.
    crash.disabled = status.role === 'starting'
    crash.textContent = isDown ? 'Restart' : 'Crash'
    // A program that has failed would fail again on the stored log.
    crash.onclick = isDown && status.role !== 'crashed' ? reset : toggle
    const waiting = `${calls.pending} pending${isAlone ? ': restart another node' : ''}`
    const text = calls.error ?? (calls.pending > 0 ? waiting : calls.text) ?? ''
    if (result.textContent !== text) result.textContent = text
    result.classList.toggle('failed', Boolean(calls.error))
  }

  /** @param {any} event */
  const show = (event) => {
    if (event.type === 'state') state.textContent = event.text
    if (event.type === 'methods' && !forms.hasChildNodes())
      forms.append(...event.names.map(String).map(formOf))
    if (event.type === 'majority') status = { ...status, hasMajority: event.hasMajority }
    if (event.type === 'status') status = { ...status, role: event.role }
    if (event.type === 'result')
      calls = { pending: calls.pending - 1, text: event.text, error: event.error ?? calls.error }
    if (DOWN.includes(status.role)) calls = { pending: 0 }
    render()
  }

  /** Removes the previous program's state and forms. */
  const clear = () => {
    state.textContent = ''
    forms.replaceChildren()
  }
  return { element, show, clear }
}
