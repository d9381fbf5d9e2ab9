/**
 * The contents of the relay's secret file (HS256), or a private key as PEM, JWK or `KeyObject`: Ed25519 (EdDSA), RSA (RS256)
 * or P-256 (ES256). Whitespace around a secret is ignored, as in the relay.
 */
export type SigningKey = string | Uint8Array | { kty?: string } | { keys: object[] } | { readonly type: 'secret' | 'private' | 'public' }

/** The options of `signToken`, apart from the rooms. */
export interface TokenSettings {
  /** The key, which also determines the algorithm. */
  key: SigningKey
  /** The user's id. A number is converted to a string. */
  sub: string | number
  /** `read` receives the state, `write` can also perform, and `judge` can also run methods. */
  role: 'read' | 'write' | 'judge'
  /** A display name, which all guests see. */
  name?: string
  /** The token's lifetime in seconds. Default 600. */
  expiresIn?: number
  /** The key's id in the relay's JWKS. Defaults to the `kid` of a JWK. */
  kid?: string
  /** The `aud` claim, for a relay with `--auth-audience`. */
  audience?: string | string[]
  /** The `iss` claim, for a relay with `--auth-issuer`. */
  issuer?: string
  /** Your own claims, which methods read from `this.performer.claims`. */
  claims?: Record<string, unknown>
}

/** A token is valid for one `room`, or for every room whose name starts with `roomPrefix`. Neither has wildcards. */
export type TokenOptions = TokenSettings & ({ room: string; roomPrefix?: undefined } | { roomPrefix: string; room?: undefined })

/** Signs a room token (a JWT), with `iat` set to the current time. Throws `INVALID_OPTIONS` for a bad option or key. */
export declare function signToken(options: TokenOptions): string
