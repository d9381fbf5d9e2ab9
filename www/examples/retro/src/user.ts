function readCookie() {
  const cookie = /(?:^|; )user=([^;]+)/.exec(document.cookie)
  return cookie ? decodeURIComponent(cookie[1]) : undefined
}

/** Who has logged in. The page knows it at once, also offline. The server trusts only `session`. */
export const user = readCookie()

// Somebody may have logged in or out in another tab.
addEventListener('focus', () => readCookie() !== user && location.reload())
