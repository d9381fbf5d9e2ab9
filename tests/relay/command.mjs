// Runs the command `conflux`, in projects as people have them: without `"type": "module"`.
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { freePort, packageDir } from '../node/support.mjs'
import { project } from './app-server.mjs'
import { start } from './support.mjs'

const { bin } = JSON.parse(readFileSync(path.join(packageDir, 'package.json'), 'utf8'))

export const RULES = `enum Kind { Old = 'old', New = 'new' }
  export const methods = { add: (text: string) => Kind.Old + ' ' + text }`
export const SERVER = `import { reduce } from './app.js'
  import { methods } from '@/rules'
  const data: string = await Promise.resolve('stored')
  const authorize = ({ headers }, room, devUser) => ({ sub: headers.cookie ?? devUser, role: 'write' })
  export default { methods, reduce, authorize, data }
  export const routes = () => async ({ url }, response, next) => {
    if (url === '/fail') throw new Error('the secret cause')
    if (url === '/env') response.end(JSON.stringify([process.env.NODE_ENV, process.env.NAME]))
    else next()
  }`
export const FILES = {
  'package.json': '{}',
  'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } } // a comment',
  'src/rules.ts': RULES,
  'server.ts': SERVER,
}

export const launch = (t, cwd, args, env) =>
  start(t, process.execPath, [path.join(packageDir, bin.conflux), ...args], {
    cwd,
    env: { ...process.env, NODE_ENV: undefined, PORT: undefined, HOST: undefined, ...env },
    killSignal: 'SIGTERM',
  })

/** Runs a command in a new project, until it listens or has failed. */
export const serve = async (t, command, files, env) => {
  const [cwd, port] = [project({ ...FILES, ...files }), await freePort()]
  const it = launch(t, cwd, [command, '--port', port], env)
  const site = `http://127.0.0.1:${port}`
  /** Saves a file as Vim does, and waits for what the command then prints. */
  const save = (name, text, expected = /listening/) => {
    const file = path.join(cwd, name)
    it.log = ''
    writeFileSync(`${cwd}.saved`, text)
    renameSync(`${cwd}.saved`, file)
    return it.logged(expected)
  }
  await it.logged(/listening|has stopped/)
  const get = async (route) => (await fetch(`${site}${route}`)).text()
  return Object.assign(it, { cwd, port, site, save, get })
}
