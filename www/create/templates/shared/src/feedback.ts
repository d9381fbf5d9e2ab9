// Tells the user what was refused, and keeps their text.
import type { RejectedChange } from 'conflux-wasm/shared'

function showMessage(text: string) {
  const message = document.createElement('p')
  const button = document.createElement('button')
  Object.assign(button, { textContent: '×', ariaLabel: 'Dismiss', onclick: () => message.remove() })
  message.append(text, button)
  document.getElementById('messages')?.append(message)
  return message
}

let lastError: HTMLElement | undefined
let unsaved: HTMLElement | undefined

export function showError(error: Error, change?: RejectedChange) {
  lastError?.remove()
  lastError = showMessage(error.message)
  // Typing that was rolled back stays here, for the user to copy.
  const text = change?.dropped?.find(({ value }) => typeof value === 'string')?.value
  if (!text) return
  unsaved?.remove()
  unsaved = showMessage(`Not saved: ${text}`)
}

// Returns a submit handler for a form with one field.
export function submitText(send: (text: string) => Promise<unknown>) {
  return (event: Pick<Event, 'preventDefault' | 'target'>) => {
    event.preventDefault()
    const field = event.target instanceof Element ? event.target.querySelector('input') : null
    if (!field?.value) return
    const text = field.value
    // The user can type on at once, also offline, and a double click finds nothing more to send.
    field.value = ''
    lastError?.remove()
    send(text).catch(() => {
      if (field.value) showMessage(`Not added: ${text}`)
      else field.value = text
    })
  }
}
