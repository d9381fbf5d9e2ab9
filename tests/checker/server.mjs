// Starts and kills server-process.mjs, and changes roles there.
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { folderWith, program } from '../relay/support.mjs'

/** Runs the server until the test ends. `origins` are those of the pages. */
export const startServer = async (t, origins = []) => {
  const folder = folderWith({ 'roles.json': '{}' })
  const [data, rolesFile] = ['data', 'roles.json'].map((name) => path.join(folder, name))
  const roles = {}
  let child, exited

  const answer = async () => {
    const message = await Promise.race([once(child, 'message'), exited.then(() => undefined)])
    assert.ok(message, 'the server has exited')
    return message[0]
  }
  const start = (port) => {
    const env = { ...process.env, CONFLUX_RELAY: program }
    const file = new URL('server-process.mjs', import.meta.url)
    child = fork(file, [data, rolesFile, port, ...origins], { env, execArgv: [] })
    exited = once(child, 'exit')
    return answer()
  }
  const kill = () => {
    child.kill('SIGKILL')
    return exited
  }
  t.after(kill)
  const port = await start(0)

  return {
    site: `http://127.0.0.1:${port}`,
    restart: () => kill().then(() => start(port)),
    roleOf: (room, user) => roles[`${room}/${user}`] ?? 'write',
    /** As the manual says: change what `authorize` returns, then revoke. */
    async setRole(room, user, role) {
      roles[`${room}/${user}`] = role
      writeFileSync(rolesFile, JSON.stringify(roles))
      child.send({ sub: user, room })
      assert.equal(await answer(), 200)
    },
  }
}
