// macOS and Windows ignore the case of file names, so there `./Login` can resolve to `login.ts`.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { existsSync, globSync, readFileSync } from 'node:fs'
import path from 'node:path/posix'
import { it } from 'node:test'
import { projectFiles } from '../../www/create/project.js'
import { steps } from '../packaging/tutorial-steps.mjs'

const SOURCE = /\.([cm]?[jt]sx?|vue|svelte|html)$/
const IMPORT = /\b(?:from|import|require)\s*\(?\s*['"]((?:\.\.?|@)\/[^'"?]*)/g
/** What a bundler or TypeScript may add to an import, or replace in it. */
const ENDING = /(\/index)?(\.d)?\.([cm]?[jt]sx?|json|vue|svelte)$/

/** The paths and imports that mean something else when case is ignored. `files` has code by path. */
const ambiguitiesIn = (files) => {
  const [problems, spellings, modules] = [new Set(), new Map(), new Map()]
  for (const name of Object.keys(files)) {
    for (let part = name; part !== '.'; part = path.dirname(part)) {
      const other = spellings.get(part.toLowerCase()) ?? part
      if (other !== part) problems.add(`${other} and ${part} are one path`)
      spellings.set(part.toLowerCase(), other)
    }
    const key = name.replace(ENDING, '').toLowerCase()
    modules.set(key, [...(modules.get(key) ?? []), name])
  }
  for (const [name, code] of Object.entries(files)) {
    for (const [, specifier] of code.matchAll(IMPORT)) {
      const target = specifier.startsWith('@/')
        ? specifier.slice(2)
        : path.join(path.dirname(name), specifier)
      const module = target.replace(ENDING, '')
      for (const file of modules.get(module.toLowerCase()) ?? [])
        if (!file.startsWith(module)) problems.add(`${specifier} in ${name} can be ${file}`)
    }
  }
  return [...problems]
}

const templates = [
  ...['document', 'reducer'].map((api) => ({ framework: 'next', share: 'devices', api })),
  ...['react', 'vue', 'svelte', 'solid', 'none'].flatMap((framework) =>
    ['tabs', 'devices'].flatMap((share) =>
      ['document', 'reducer'].map((api) => ({ framework, share, api })),
    ),
  ),
].map((choices) => {
  const files = [...projectFiles({ ...choices, folder: 'app', version: '0.0.0' })]
  return {
    title: Object.values(choices).join(' '),
    files: Object.fromEntries(files.map(([name, code]) => [name.replaceAll('\\', '/'), code])),
  }
})

it('finds ambiguous imports and paths', () => {
  for (const [code, names, expected] of [
    ["import { A } from './Login'", ['Login.tsx', 'login.ts'], './Login in a.ts can be login.ts'],
    ["import('./Card.js')", ['Card.tsx', 'card.ts'], './Card.js in a.ts can be card.ts'],
    ["import '@/Ui'", ['Ui.ts', 'ui/index.ts'], '@/Ui in a.ts can be ui/index.ts'],
    ["require('./Store')", ['store.js'], './Store in a.ts can be store.js'],
    ['', ['lib/b.ts', 'Lib/c.ts'], 'lib and Lib are one path'],
  ]) {
    const files = Object.fromEntries(names.map((name) => [name, '']))
    assert.deepEqual(ambiguitiesIn({ 'a.ts': code, ...files }), [expected])
  }
})

it('the repository does not depend on the case of file names', () => {
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  const names = execFileSync('git', list, { encoding: 'utf8' }).split('\0').filter(existsSync)
  const files = names.map((name) => [name, SOURCE.test(name) ? readFileSync(name, 'utf8') : ''])
  assert.deepEqual(ambiguitiesIn(Object.fromEntries(files)), [])
})

it('no step of the tutorial depends on it', () => {
  for (const { title, files } of steps) assert.deepEqual(ambiguitiesIn(files), [], title)
})

it('no template depends on it', () => {
  for (const { title, files } of templates) assert.deepEqual(ambiguitiesIn(files), [], title)
})

it('the files that a guide adds to a template do not depend on it', () => {
  for (const page of globSync(['docs/*.md', 'docs/reference/*.md'])) {
    const text = readFileSync(page, 'utf8')
    const blocks = [...text.matchAll(/^```(?!diff)\w+\n(?:\/\/|<!--) (\S+\.\w+)\s([^]*?)^```/gm)]
    const added = Object.fromEntries(blocks.map(([, name, code]) => [name, code]))
    for (const { title, files } of templates)
      assert.deepEqual(ambiguitiesIn({ ...files, ...added }), [], `${page} in ${title}`)
  }
})
