function readCookie() {
  const cookie = /(?:^|; )user=([^;]+)/.exec(document.cookie)
  return cookie ? decodeURIComponent(cookie[1]) : undefined
}

/** Who has logged in. The page knows it at once, also offline. The server trusts only `session`. */
export const user = readCookie()

// The drafts that `Unsaved` has kept in this window are not for the next user.
if (sessionStorage.getItem('user') !== String(user))
  for (const key of Object.keys(sessionStorage))
    if (key.startsWith('unsaved:')) sessionStorage.removeItem(key)
sessionStorage.setItem('user', String(user))

// A window reloads after a login or logout, and then tells the others to check their user.
const windows = new BroadcastChannel('user')
windows.onmessage = () => readCookie() !== user && location.reload()
windows.postMessage(null)
