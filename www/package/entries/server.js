// The entry for trusted backends. Node.js only.
export { signToken } from '../server/sign.js'
