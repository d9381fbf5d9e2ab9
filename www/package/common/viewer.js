// Who a private view is for, as both the server and the page read it from a token.

/** @import { Viewer } from '../types/index.js' */

export const VIEW_ROUTE = 'rooms/-/view'
/** The claims that `signToken` sets from its own options. */
export const RESERVED = ['sub', 'role', 'room', 'roomPrefix', 'name', 'iat', 'exp', 'aud', 'iss']

/** @type {(claims: Record<string, any>) => Viewer} */
export const viewerOf = (claims) => ({
  sub: String(claims.sub ?? ''),
  name: typeof claims.name === 'string' ? claims.name : undefined,
  claims: Object.fromEntries(Object.entries(claims).filter(([name]) => !RESERVED.includes(name))),
})
