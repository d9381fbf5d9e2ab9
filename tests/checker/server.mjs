// Starts and kills server-process.mjs, and changes roles and the app's version there.
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { folderWith, program } from '../relay/support.mjs'

/** Runs the server until the test ends. `origins` are those of the pages. */
export const startServer = async (t, origins = []) => {
  const folder = folderWith({ 'roles.json': '{}' })
  const rolesFile = path.join(folder, 'roles.json')
  const roles = {}
  let [releases, folders, port] = [[], 0, 0]
  let child, exited

  const ask = async (...command) => {
    child.send(command)
    const message = await Promise.race([once(child, 'message'), exited.then(() => undefined)])
    assert.ok(message, 'the server has exited')
    return message[0]
  }
  const spawn = () => {
    const env = { ...process.env, CONFLUX_RELAY: program }
    const file = new URL('server-process.mjs', import.meta.url)
    child = fork(file, [rolesFile, ...origins], { env, execArgv: [] })
    exited = once(child, 'exit')
  }
  const kill = () => {
    child.kill('SIGKILL')
    return exited
  }
  const start = async (by) => {
    if (by === 'kill') await kill().then(spawn)
    port = await ask('start', { releases, data: path.join(folder, `data-${folders}`), port })
  }
  spawn()
  t.after(kill)
  await start()

  return {
    site: `http://127.0.0.1:${port}`,
    releases: () => releases,
    restart: () => start('kill'),
    /** Replaces the server with the next version. The old one closes, unless `by` is `kill`. */
    release(changes, by) {
      releases = [...releases, changes]
      return start(by)
    },
    /** Goes back to the first version, which needs an empty folder. */
    async reset() {
      if (releases.length === 0) return
      releases = []
      folders++
      await start()
    },
    roleOf: (room, user) => roles[`${room}/${user}`] ?? 'write',
    /** As the manual says: change what `authorize` returns, then revoke. */
    async setRole(room, user, role) {
      roles[`${room}/${user}`] = role
      // The server reads the file at any time.
      writeFileSync(`${rolesFile}.new`, JSON.stringify(roles))
      renameSync(`${rolesFile}.new`, rolesFile)
      assert.equal(await ask('revoke', { sub: user, room }), 200)
    },
  }
}
