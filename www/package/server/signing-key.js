// Reads the key that signs tokens. Errors never quote it, because they end up in logs.
import { KeyObject, createPrivateKey, createSecretKey } from 'node:crypto'
import { invalid } from '../common/options.js'

/** @typedef {{ key: KeyObject, kid?: string }} NamedKey */

/** The shortest secret for HS256, in bytes (RFC 7518, 3.2). */
const MIN_SECRET = 32
const PUBLIC = 'it is a public key, which only verifies; pass the private key'
const MAX_FILE = 2 ** 20
/**
 * What a key or certificate contains, and a random secret does not: the first patterns of
 * relay/src/tokens/public.rs.
 */
const KEY_MARKS = [
  ...['300506032b65', '2a864886f70d01', '0203010001', '06072a8648ce'].map((hex) =>
    Buffer.from(hex, 'hex'),
  ),
  'ssh-ed25519',
  'ssh-rsa',
  'ssh-dss',
  'ecdsa-sha2-',
  'PUBLIC KEY-',
  'PRIVATE KEY-',
  'CERTIFICATE-',
  '"kty"',
  '\\"kty\\"',
  'kty: ',
]
const warned = new Set()

/**
 * A key file's text, decoded and trimmed as in relay/src/tokens/keys.rs. Empty for a binary file.
 * @param {Buffer} bytes
 */
const textOf = (bytes) => {
  const utf16 = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]
  try {
    const text = new TextDecoder(utf16 ?? 'utf-8', { fatal: true }).decode(bytes)
    return utf16 && /\P{ASCII}/u.test(text)
      ? ''
      : text.replace(/^\p{White_Space}+|\p{White_Space}+$/gu, '')
  } catch {
    return ''
  }
}

/**
 * The parser's own error would quote the key.
 * @param {string} text
 */
const parseJson = (text) => {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error('it starts like a JWK, but is not valid JSON')
  }
}

/**
 * @param {any} jwk A JWK, or a JWKS from which `kid` selects one.
 * @param {string} [kid]
 * @returns {NamedKey}
 */
const fromJwk = (jwk, kid) => {
  if (Array.isArray(jwk.keys)) {
    const found = /** @type {{ kid?: string }[]} */ (jwk.keys).filter(
      (key) => kid === undefined || key.kid === kid,
    )
    if (found.length !== 1) throw new Error('it is a JWKS, so `kid` must name one of its keys')
    return fromJwk(found[0])
  }
  if (!jwk.kty) throw new Error('it is an object, but neither a JWK nor a KeyObject')
  if (jwk.kty !== 'oct' && !jwk.d) throw new Error(PUBLIC)
  const key =
    jwk.kty === 'oct'
      ? createSecretKey(jwk.k, 'base64url')
      : createPrivateKey({ key: jwk, format: 'jwk' })
  const alg = algorithmOf(key)
  if ((jwk.use ?? 'sig') !== 'sig' || (jwk.alg ?? alg).replace('Ed25519', 'EdDSA') !== alg) {
    const warning = `conflux: \`key\` signs with ${alg}, but its \`alg\` or \`use\` says otherwise. A relay skips such a key in a JWKS`
    if (!warned.has(warning)) console.warn(warning)
    warned.add(warning)
  }
  return { key, kid: jwk.kid }
}

/**
 * Whether bytes have a key in them, also in Base64 or hexadecimal at any offset.
 * @type {(bytes: Buffer, depth?: number) => boolean}
 */
const containsKey = (bytes, depth = 2) => {
  const text = bytes.toString('latin1').replaceAll('\0', '').replaceAll('\\n', '')
  if (
    KEY_MARKS.some(
      (mark) => bytes.includes(mark) || (typeof mark === 'string' && text.includes(mark)),
    )
  )
    return true
  if (depth === 0) return false
  const [base64, hex] = [text.replace(/[^\w+/-]/g, ''), text.replace(/0x|[^\da-f]/gi, '')]
  const decodings = [
    ...[0, 1, 2, 3].map((skip) => Buffer.from(base64.slice(skip), 'base64')),
    ...[0, 1].map((skip) => Buffer.from(hex.slice(skip), 'hex')),
  ]
  return decodings.some((decoded) => containsKey(decoded, depth - 1))
}

/**
 * @param {Buffer} bytes
 * @param {string} [kid]
 * @returns {NamedKey}
 */
const fromFile = (bytes, kid) => {
  if (bytes.length > MAX_FILE)
    throw new Error('it is larger than 1 MiB, which is too large for a key file')
  const text = textOf(bytes)
  if (text.startsWith('{')) return fromJwk(parseJson(text), kid)
  if (text.includes('OPENSSH PRIVATE KEY'))
    throw new Error(
      "it is in OpenSSH's format; create the pair with `openssl genpkey -algorithm ed25519`",
    )
  if (text.includes('PRIVATE KEY-----')) return { key: createPrivateKey(text) }
  if (/-----BEGIN|^\S+\s+AAAA/.test(text)) throw new Error(PUBLIC)
  if (containsKey(bytes))
    throw new Error(
      'it contains a key in DER or another encoding, which cannot serve as a secret; pass the private key as PEM or JWK',
    )
  if (text) return { key: createSecretKey(text, 'utf8') }
  return {
    key: createSecretKey(
      bytes.toString('latin1').replace(/^[ \t\n\f\r]+|[ \t\n\f\r]+$/g, ''),
      'latin1',
    ),
  }
}

/**
 * @param {unknown} source
 * @param {string} [kid]
 * @returns {NamedKey}
 */
const read = (source, kid) => {
  if (source instanceof KeyObject) return { key: source }
  if (typeof source === 'string' || ArrayBuffer.isView(source))
    return fromFile(Buffer.from(/** @type {any} */ (source)), kid)
  if (typeof source === 'object') return fromJwk(source, kid)
  throw new Error(`it is a ${typeof source}; pass the contents of the key file`)
}

/** @param {KeyObject} key */
const algorithmOf = ({ type, symmetricKeySize = 0, asymmetricKeyType, asymmetricKeyDetails }) => {
  if (type === 'public') throw new Error(PUBLIC)
  if (type === 'secret') {
    if (symmetricKeySize >= MIN_SECRET) return 'HS256'
    throw new Error(
      `a secret must be at least ${MIN_SECRET} bytes, got ${symmetricKeySize}; pass the contents of the key file, not its name`,
    )
  }
  const { modulusLength = 0, namedCurve } = asymmetricKeyDetails ?? {}
  if (asymmetricKeyType === 'ed25519') return 'EdDSA'
  if (asymmetricKeyType === 'rsa' && modulusLength >= 2048) return 'RS256'
  if (namedCurve === 'prime256v1') return 'ES256'
  throw new Error(
    `it is ${namedCurve ?? asymmetricKeyType}; use Ed25519, P-256, or RSA with at least 2048 bits`,
  )
}

/**
 * The key, its algorithm, and its id if it has one.
 * @param {unknown} source
 * @param {string} [kid]
 */
export const readSigningKey = (source, kid) => {
  if (source === undefined || source === null) throw invalid('`key` is required')
  try {
    const found = read(source, kid)
    return { key: found.key, alg: algorithmOf(found.key), kid: kid ?? found.kid }
  } catch (error) {
    throw invalid(`\`key\` cannot sign tokens: ${/** @type {Error} */ (error).message}`)
  }
}
