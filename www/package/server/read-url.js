// Reads the option `url` of a server or a backend. All other code relies on this spelling.
import { baseUrl } from '../common/address.js'
import { describe, invalid } from '../common/options.js'

/** @type {(pattern: RegExp, example: string) => (given: any) => string} */
const reader = (pattern, example) => (given) => {
  const url = URL.canParse(given) ? baseUrl(given) : ''
  if (pattern.test(url)) return url
  const withoutPassword = describe(given).replace(/\/\/.*@/, '//…@')
  throw invalid(`\`url\` must look like ${example}, and is ${withoutPassword}`)
}

export const readRelayUrl = reader(/^wss?:[^#]+$/, 'wss://example.org/ws')
export const readServerUrl = reader(/^https?:[^?#@]+$/, 'https://rooms.example.org/conflux')
