// Checks that a built server has no secret of its own to fall back on.
import assert from 'node:assert/strict'
import { freePort } from '../node/support.mjs'
import { eventually, start } from './support.mjs'

/** `dist-server/start.js` must not start without any one of these variables, whatever `NODE_ENV` is. */
export const needsEachSecret = async (t, cwd, secrets) => {
  for (const name of Object.keys(secrets)) {
    for (const NODE_ENV of ['production', 'development']) {
      const PORT = await freePort()
      const env = { ...process.env, ...secrets, [name]: undefined, NODE_ENV, PORT }
      const options = { cwd, env, killSignal: 'SIGTERM' }
      const server = start(t, process.execPath, ['dist-server/start.js'], options)
      const answers = () => fetch(`http://127.0.0.1:${PORT}/`).catch(() => false)
      await eventually(() => server.hasExited || answers())
      assert.ok(server.hasExited, `it starts without ${name}, with NODE_ENV=${NODE_ENV}`)
      assert.match(server.log, new RegExp(`Error: Set the environment variable ${name}`))
    }
  }
}
