// Runs the guides' recipes for documents in Node.js, with a real server.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { imported as conflux } from '../node/support.mjs'
import { block, listening, project, toJs } from './app-server.mjs'

const PERMISSIONS = `export const authorize = ({ headers }) =>
  ({ sub: headers.cookie, name: headers.cookie, role: 'write', claims: { history: true } })`

/** A guide's TypeScript blocks with these file names, as JavaScript files. */
export const recipeFiles = async (page, names) => {
  const files = {}
  for (const name of names) files[`${name}.js`] = toJs(await block(page, `// ${name}.ts\n`))
  return files
}

export const load = (cwd, name) => import(pathToFileURL(path.join(cwd, name)).href)

/** Imports one of these files. Its document opens nothing, as on a server. */
export const importRecipe = (files, name) =>
  load(project({ 'permissions.js': PERMISSIONS, ...files }), name)

export const serveDocument = (t, options) =>
  listening(t, { methods: undefined, reduce: undefined, ...options })

/**
 * Imports a module that exports a `board`, and connects that to a server as a user. `cwd` is the
 * folder with this user's copy of the files.
 */
export const openRecipe = async (t, files, name, { site, user, room }) => {
  const channel = { url: `${site}/conflux`, headers: { cookie: user }, WebSocket }
  const code = files[name].replace(/\bname: (?=['"])/, 'room: ')
  const cwd = project({
    ...files,
    'connection.js': 'export const connection = {}',
    [name]: `import { connection } from './connection.js'
      const connect = (options) => createShared({ ...options, ...connection })
      ${code.replace('= createShared(', '= connect(')}`,
  })
  const { connection } = await load(cwd, 'connection.js')
  Object.assign(connection, { conflux, channel }, room && { room })
  const exported = await load(cwd, name)
  t.after(exported.board.close)
  await exported.board.ready()
  return { ...exported, cwd }
}
