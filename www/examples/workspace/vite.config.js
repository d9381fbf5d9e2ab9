import { server } from './server.js'

const { VITE_RELAY: relay, RELAY_KEY: key } = process.env
if (relay && !key)
  throw new Error('Set RELAY_KEY to the key in the file that the relay gets as --auth-key.')

export default { plugins: relay ? [server({ relay, key })] : [] }
