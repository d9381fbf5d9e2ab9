import type { ConfluxError } from 'conflux-wasm'

export function onRejected(error: ConfluxError) {
  // `Status` explains these.
  if (['OUTDATED', 'ROOM_DELETED'].includes(error.code)) return
  // These have the message of a method or of `validate`. Other messages are for developers.
  if (['METHOD_FAILED', 'REJECTED'].includes(error.code)) return toast(error.message)
  console.warn(error)
  if (error.code === 'FORBIDDEN') toast('You may not edit this board')
  else if (error.code === 'SYNC_CONFLICT') toast('Somebody else has changed or deleted that card')
  else toast('Please check your last change')
}

/** Shows a message for a few seconds. */
export function toast(message: string) {
  const element = document.createElement('p')
  element.className = 'toast'
  element.role = 'alert'
  element.textContent = message
  document.querySelector('.toast')?.remove()
  // An open dialog covers everything outside it.
  const parent = document.querySelector('dialog[open]') ?? document.body
  parent.append(element)
  setTimeout(() => element.remove(), 4000)
}
