// Signs room tokens (JWT).
import { createHmac, sign } from 'node:crypto'
import { toJson } from '../common/json.js'
import { badArgument, describe, invalid } from '../common/options.js'
import { RESERVED } from '../common/viewer.js'
import { readSigningKey } from './signing-key.js'

/** @import * as api from '../types/server.js' */

/** @param {unknown} value */
const isString = (value) => typeof value === 'string'
/** @param {unknown} value */
const isName = (value) => isString(value) && value !== ''
/** @param {unknown} value */
const isObject = (value) => typeof value === 'object' && value !== null && !Array.isArray(value)
/** @param {unknown} value */
export const isUserId = (value) => isName(value) || Number.isSafeInteger(value)

/** The relay's limit, in bytes of JSON. */
const MAX_PROFILE = 1024

/**
 * What each option other than `key` must be.
 * @type {Record<string, [string, (value: any) => boolean]>}
 */
const OPTIONS = {
  sub: ['a non-empty string or an integer', isUserId],
  role: ['"read", "write" or "judge"', (value) => ['read', 'write', 'judge'].includes(value)],
  room: ['a non-empty string', isName],
  roomPrefix: ['a string', isString],
  name: ['a string', isString],
  profile: ['an object whose `id` is a string or an integer', (value) => isUserId(value?.id)],
  expiresIn: ['a positive number of seconds', (value) => Number.isFinite(value) && value > 0],
  kid: ['a non-empty string', isName],
  audience: ['a non-empty string or a list of them', (value) => [value].flat().every(isName)],
  issuer: ['a non-empty string', isName],
  claims: ['an object', isObject],
}

/** @param {api.TokenOptions} options */
const check = (options) => {
  // Only the type is named, because a misplaced argument is probably the key.
  if (!isObject(options) || ArrayBuffer.isView(options))
    throw badArgument(
      'signToken',
      'one object with `key`, `sub`, `role` and `room`',
      typeof options,
    )
  for (const [name, value] of Object.entries(options)) {
    if (name === 'key' || value === undefined) continue
    if (!Object.hasOwn(OPTIONS, name))
      throw invalid(
        `\`${name}\` is not an option of signToken(): put your own claims in \`claims\``,
      )
    const [expected, isValid] = OPTIONS[name]
    if (!isValid(value)) throw invalid(`\`${name}\` must be ${expected}, and is ${describe(value)}`)
  }
  const { sub, role, room, roomPrefix, claims = {} } = options
  if (sub === undefined) throw invalid('`sub` is required')
  if (role === undefined) throw invalid('`role` is required')
  if ((room === undefined) === (roomPrefix === undefined))
    throw invalid('exactly one of `room` and `roomPrefix` is required')
  // `claims` often comes from user data, which must not be able to widen a token.
  const reserved = RESERVED.find((name) => Object.hasOwn(claims, name))
  if (reserved)
    throw invalid(
      `\`claims\` must not contain \`${reserved}\`, which signToken() sets from its options`,
    )
  try {
    JSON.stringify(claims)
  } catch (error) {
    throw invalid(`\`claims\` must be JSON: ${error}`)
  }
}

/** @param {api.PublicProfile} given */
const toProfile = (given) => {
  const profile = { ...given, id: String(given.id) }
  const bytes = Buffer.byteLength(toJson(profile, '`profile`'))
  if (bytes > MAX_PROFILE)
    throw invalid(
      `\`profile\` must be at most ${MAX_PROFILE} bytes of JSON, and has ${bytes}: give a picture as a URL`,
    )
  return profile
}

/** @param {object} part */
const encode = (part) => Buffer.from(JSON.stringify(part)).toString('base64url')

/** @type {(options: api.TokenOptions, readKey: typeof readSigningKey, issuedAt?: number) => string} */
const signWith = (options, readKey, issuedAt = Date.now()) => {
  check(options)
  const {
    sub,
    role,
    room,
    roomPrefix,
    name,
    profile,
    expiresIn = 600,
    audience: aud,
    issuer: iss,
    claims,
  } = options
  const { key, alg, kid } = readKey(options.key, options.kid)
  // Not rounded, so that a token signed just after a revocation is later than it.
  const iat = issuedAt / 1000
  const payload = {
    ...claims,
    sub: String(sub),
    role,
    room,
    roomPrefix,
    name,
    aud,
    iss,
    iat,
    exp: iat + expiresIn,
  }
  // Not a claim, because any claim may already mean something else to an app.
  const header = { alg, typ: 'JWT', kid, conflux_profile: profile && toProfile(profile) }
  const message = `${encode(header)}.${encode(payload)}`
  const signature =
    alg === 'HS256'
      ? createHmac('sha256', key).update(message).digest()
      : sign(alg === 'EdDSA' ? null : 'sha256', Buffer.from(message), {
          key,
          dsaEncoding: 'ieee-p1363',
        })
  return `${message}.${signature.toString('base64url')}`
}

/** @type {typeof api.signToken} */
export const signToken = (options) => signWith(options, readSigningKey)

/**
 * Returns a function that signs with a server's options. It reads a fixed key only once, because
 * checking one takes longer than signing.
 * @param {Pick<api.TokenSettings, 'kid' | 'audience' | 'issuer'> & Pick<api.ServerSettings, 'key'>} options
 * @returns {(claims: object, issuedAt?: number) => string} `issuedAt` is in ms since 1970.
 */
export const signerFor = ({ key, kid, audience, issuer }) => {
  /** @type {ReturnType<typeof readSigningKey> | undefined} */
  let fixed
  const readKey =
    typeof key === 'function' ? readSigningKey : () => (fixed ??= readSigningKey(key, kid))
  return (claims, issuedAt) => {
    const settings = { key: typeof key === 'function' ? key() : key, kid, audience, issuer }
    return signWith(/** @type {api.TokenOptions} */ ({ ...claims, ...settings }), readKey, issuedAt)
  }
}
