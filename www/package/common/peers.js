// The optional peers accept any version, so that they never block an installation. Each is checked
// where it is used.
import { fail } from './errors.js'

/** @type {(name: string, oldest: string) => Error} */
export const peerTooOld = (name, oldest) =>
  fail(
    'MISSING_PEER',
    `Conflux needs ${name} ${oldest} or newer, and an older one is installed: npm install ${name}@latest`,
  )
