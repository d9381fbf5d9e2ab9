// Under the command `conflux`, the app's modules behave as under Node.js, and can use what their
// bundler adds.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { project } from './app-server.mjs'
import { launch } from './command.mjs'
import { eventually } from './support.mjs'

const json = JSON.stringify

/** Starts a project whose module logs one value, and returns that value or else the output. */
const resultOf = async (t, files, command = 'start') => {
  const server = launch(t, project({ 'package.json': '{}', ...files }), [command])
  await eventually(() => server.hasExited || /^result .*\n/m.test(server.log))
  const [, result] = /^result (.*)\n/m.exec(server.log) ?? []
  assert.doesNotMatch(server.log, /Warning/)
  return result ? JSON.parse(result) : server.log
}
const log = (expression) => `\nconsole.log('result', JSON.stringify(${expression}))`

for (const [command, type] of [['dev'], ['start'], ['start', 'commonjs'], ['start', 'module']]) {
  it(`imports are live and wait for their module, in \`${command}\` with the type ${type}`, async (t) => {
    const files = {
      'package.json': json({ type }),
      'bans.ts': `export let banned: string[] = []
        export const ban = (user: string) => void (banned = [...banned, user])`,
      'slow.js': `await new Promise((resolve) => setImmediate(resolve))
        export const ready = true`,
      'server.ts': `import { ban, banned } from './bans'
        const before = banned
        ban('bob')
        const both = await Promise.all([import('./slow'), import('./slow.js')])
        ${log('[before, banned, both.map((it) => it.ready), typeof require, import.meta.url.slice(-9)]')}`,
    }
    const expected = [[], ['bob'], [true, true], 'undefined', 'server.ts']
    assert.deepEqual(await resultOf(t, files, command), expected)
  })
}

it('CommonJS files and packages work as in Node.js, and share modules with ES ones', async (t) => {
  const files = {
    'count.ts': 'export const list: number[] = []',
    'data.json': '{ "n": 1 }',
    'typed.cts': 'const n: number = 2; module.exports = n',
    'old.js': `require('server-only')
      // Not import.meta.env.
      require('./count').list.push(require('./data.json').n, require('./typed.cts'), 010)
      try { require('absent') } catch ({ code }) { exports.code = code }
      exports.rest = [typeof require.cache, __filename.slice(-6), this === exports]`,
    'server.ts': `import express, { Router } from 'express'
      import { list } from './count.js'
      import { code, rest } from './old'
      ${log('[list, code, rest, express.Router === Router]')}`,
  }
  const expected = [[1, 2, 8], 'MODULE_NOT_FOUND', ['object', 'old.js', true], true]
  assert.deepEqual(await resultOf(t, files), expected)
})

it('all of TypeScript works, and so do JSX and JSON', async (t) => {
  const files = {
    'deck.json': '\uFEFF{ "cards": [1], "the rest": 2, "default": 3 }',
    'model/index.ts': `export interface Card { n: number }
      export namespace Limits { export const most = 4 }
      const named = (type: any) => { type.label = 'decorated' }
      @named export class Pile { constructor(readonly size: number) {} }`,
    'view.tsx': 'export default <p>text</p>',
    'plain.js': 'export const { PROD } = import.meta.env',
    'tsconfig.json': json({ compilerOptions: { paths: { 'react/*': ['./jsx.js'] } } }),
    'jsx.js': 'export const jsx = (tag, { children }) => tag + children',
    'server.ts': `import 'server-only'
      import deck, { cards } from './deck.json'
      import { Card, Limits, Pile } from './model'
      import { PROD } from './plain'
      import view from './view'
      const card: Card = { n: cards[0] }
      ${log('[card.n, deck.default, Limits.most, new Pile(5).size, Pile.label, view, PROD]')}`,
  }
  assert.deepEqual(await resultOf(t, files), [1, 3, 4, 5, 'decorated', 'ptext', true])
})

it('`import.meta.resolve` gives a folder, and an optional import keeps its error code', async (t) => {
  const files = {
    'package.json': '{ "type": "module" }',
    'tsconfig.json': '{ "extends": ',
    'public/index.js': '',
    'marked.ts': 'const mark = () => { globalThis.marked = true }\n@mark class Marked {}',
    'server.ts': `import './marked'
      const code = await import('absent').catch((error) => error.code)
      ${log("[import.meta.resolve('./public/').slice(-7), code, globalThis.marked]")}`,
  }
  assert.deepEqual(await resultOf(t, files), ['public/', 'ERR_MODULE_NOT_FOUND', true])
})

it('the app can read the .env files of another folder, as Next.js recommends', async (t) => {
  const library = json(import.meta.resolve('@next/env'))
  const files = {
    '.env': 'OWN=1',
    'root/.env': 'SHARED=2',
    'server.js': `import env from ${library}
      env.loadEnvConfig('root')
      ${log('[process.env.OWN, process.env.SHARED]')}`,
  }
  assert.deepEqual(await resultOf(t, files), ['1', '2'])
})

const paths = (paths, more) => json({ compilerOptions: { paths }, ...more })
const references = (...all) => json({ files: [], references: all.map((path) => ({ path })) })
const SRC = { '@/*': ['./src/*'] }
const ALIASES = {
  'jsconfig.json': ['@/rules', { 'jsconfig.json': paths(SRC) }],
  baseUrl: ['rules', { 'jsconfig.json': json({ compilerOptions: { baseUrl: 'src' } }) }],
  'a star alone': ['rules', { 'tsconfig.json': paths({ '*': ['./src/*'] }) }],
  'two targets': ['@rules', { 'tsconfig.json': paths({ '@*': ['./lib/*', './src/*'] }) }],
  'package.json': ['#rules', { 'package.json': json({ imports: { '#*': './src/*' } }) }],
  'an extended config': [
    '$lib/rules',
    {
      'tsconfig.json': json({ extends: './.svelte-kit/tsconfig.json' }),
      '.svelte-kit/tsconfig.json': paths({ '$lib/*': ['../src/*'] }),
    },
  ],
  "Nuxt's references": [
    '#shared/rules',
    {
      'tsconfig.json': references('./.nuxt/absent.json', './.nuxt/tsconfig.app.json'),
      '.nuxt/tsconfig.app.json': paths({ '#shared/*': ['../src/*'] }, { include: ['../app'] }),
    },
  ],
  'a reference whose base is a missing development dependency': [
    '@/rules',
    {
      'tsconfig.json': `// A comment.\n${references('./tsconfig.app.json')}`,
      'tsconfig.app.json': paths(SRC, { extends: '@vue/tsconfig/dom.json', include: ['src'] }),
    },
  ],
  'a config in a folder with # and %': [
    './C%23 %25/src/main.ts',
    {
      'C# %/tsconfig.json': paths(SRC),
      'C# %/src/main.ts': "export { default } from '@/inner'",
      'C# %/src/inner.ts': "export default 'rules'",
    },
  ],
  'nothing, beside a broken config': ['./src/rules', { 'tsconfig.json': '{ "extends": ' }],
}
const importing = (specifier) => ({
  'src/rules.ts': "export default 'rules'",
  'server.js': `import rules from '${specifier}'${log('rules')}`,
})

for (const [name, [specifier, files]] of Object.entries(ALIASES)) {
  it(`an import is resolved through ${name}`, async (t) => {
    assert.equal(await resultOf(t, { ...importing(specifier), ...files }), 'rules')
  })
}

it('an import that fails names its file, and the config that it needs', async (t) => {
  for (const [specifier, files, message] of [
    [
      '$lib/rules',
      { 'tsconfig.json': '{ "extends": "./absent.json" }' },
      /an alias.*tsconfig\.json/,
    ],
    ['@/rules', { 'tsconfig.json': '{ "extends": ' }, /tsconfig\.json/],
    ['./bad.cjs', { 'bad.cjs': '\nexports.a = ]' }, /bad\.cjs:2/],
    ['./absent', {}, /Cannot find module .*absent.* imported from .*server\.js/],
    ['./data.json', { 'data.json': '{' }, /data\.json: .*JSON/],
  ])
    assert.match(await resultOf(t, { ...importing(specifier), ...files }), message)
})
