/** Shows a message for a few seconds. */
export function toast(message: string) {
  const element = document.createElement('p')
  element.className = 'toast'
  element.role = 'alert'
  element.textContent = message
  document.body.append(element)
  setTimeout(() => element.remove(), 4000)
}
