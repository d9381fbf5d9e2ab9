const cookie = /(?:^|; )user=([^;]+)/.exec(document.cookie)

/** Who has logged in. The page knows this at once, also offline. The server trusts only its session. */
export const user = cookie ? decodeURIComponent(cookie[1]) : undefined
