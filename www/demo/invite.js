// Rooms: people on different devices share a board. Whoever has its address is in.
import { $ } from './dom.js'

/**
 * The name of the room in this page's address, if there is one. It is behind the `#`, so no server
 * logs it.
 */
export const roomOf = (/** @type {Location} */ { hash }) =>
  new URLSearchParams(hash.slice(1)).get('room')

/** The name of a new room. Nobody can guess it. */
export const newRoom = () => {
  const random = crypto.getRandomValues(new Uint8Array(16))
  return Array.from(random, (byte) => (byte % 32).toString(32)).join('')
}

const isLocal = /^(localhost|127\..*|\[::1\])$/.test(location.hostname)

/** Shows the address of this room, as a text and for a phone's camera. */
export const invite = () => {
  const dialog = $('invitation')
  if (!(dialog instanceof HTMLDialogElement)) return
  const address = /** @type {HTMLInputElement} */ ($('address'))
  address.value = location.href
  address.onfocus = () => address.select()
  $('copy').onclick = async () => {
    address.select()
    // Only pages with https may write to the clipboard.
    await (navigator.clipboard?.writeText(location.href) ?? document.execCommand('copy'))
    $('copy').textContent = 'Copied'
    setTimeout(() => ($('copy').textContent = 'Copy'), 2_000)
  }
  $('only-here').hidden = !isLocal
  $('anywhere').hidden = isLocal
  $('qr').hidden = isLocal
  if (!isLocal) {
    import('./qr.js')
      .then(({ drawQr }) => ($('qr').innerHTML = drawQr(location.href)))
      .catch(() => ($('qr').hidden = true))
  }
  dialog.showModal()
}
