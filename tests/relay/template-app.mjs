// The app of `npm create conflux -- --share devices`, with the files that the docs add.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { projectFiles } from '../../www/create/project.js'
import { snippets } from '../node/support.mjs'
import { project } from './app-server.mjs'
import { run, secret } from './support.mjs'

/** The environment variables that the server of docs/production.md needs in production. */
export const SECRETS = {
  SESSION_SECRET: secret,
  PASSWORDS: '{ "ann": "ann-secret", "bob": "bob-secret", "carl": "carl-secret" }',
}

/**
 * A page's code blocks that begin with the name of their file, by that name. Only tests/packaging
 * has Better Auth, so logins.test.mjs compiles and runs that recipe.
 */
export const filesOf = async (page) => {
  const all = await snippets(`docs/${page}.md`, 'ts|html')
  const blocks = all.filter(({ code }) => !code.includes("from 'better-auth"))
  const named = blocks.map(({ code }) => [/^(?:\/\/|<!--) (\S+\.\w+)\s/.exec(code)?.[1], code])
  return Object.fromEntries(named.filter(([name]) => name))
}

/** The source files of a project without a framework. */
export const templateFiles = (share = 'devices', api = 'reducer') => {
  const files = projectFiles({ folder: 'app', framework: 'none', share, api, version: '0.0.0' })
  return Object.fromEntries([...files].filter(([name]) => /(?<!\.test)\.(ts|css|html)$/.test(name)))
}

/** The code blocks of docs/production.md, and the file that it says to copy. */
const guideFiles = async () => ({
  ...(await filesOf('production')),
  'src/session-store.ts': readFileSync('www/examples/retro/src/session-store.ts', 'utf8'),
})

/** A project folder with the template, the files of docs/production.md, and then these files. */
export const templateApp = async (files) =>
  project({ ...templateFiles('devices', 'document'), ...(await guideFiles()), ...files })

/** The same with `--reducer`, changed as "Your server" in docs/reducer-features.md says. */
export const reducerApp = async (files) => {
  const template = templateFiles()
  const { 'src/board.ts': _, ...guide } = await guideFiles()
  const server = guide['src/server.ts']
    .replace(
      /.*'\.\/rules'/,
      `import { type Todo, methods } from './methods'\nimport { reduce } from './reducer'`,
    )
    .replace('shared: rules', 'methods, reduce')
    .replace('<Board>', '<Todo[], typeof methods>')
    .replaceAll('SharedServerOptions', 'ServerOptions')
  const store = `import { currentUser } from './session'\n${template['src/store.ts']}`.replace(
    /channel: .*/,
    "channel: { room: 'doc-1' }, offline: await currentUser(),",
  )
  return project({
    ...template,
    ...guide,
    'src/server.ts': server,
    'src/store.ts': store,
    ...files,
  })
}

/** Type-checks an app with these files as the template does, and returns its folder. */
export const compile = async (createApp, files) => {
  const config = JSON.parse(readFileSync('www/create/templates/shared/tsconfig.json', 'utf8'))
  config.compilerOptions.types.push('node')
  config.compilerOptions.noUncheckedIndexedAccess = true
  const cwd = await createApp({ ...files, 'tsconfig.json': JSON.stringify(config) })
  await run(process.execPath, ['node_modules/typescript/bin/tsc', '--project', cwd]).catch(
    ({ stdout }) => assert.fail(stdout),
  )
  return cwd
}
