// A project with the package, this folder's programs and the examples in the docs.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { packageDir } from '../node/support.mjs'

export const root = mkdtempSync(path.join(os.tmpdir(), 'conflux-types-'))
after(() => rmSync(root, { recursive: true }))
const project = path.join(root, 'project')
cpSync('tests/types', project, { recursive: true })
cpSync(packageDir, path.join(project, 'node_modules/conflux-wasm'), { recursive: true })
// The types of the bindings refer to other packages.
symlinkSync(path.resolve('node_modules'), path.join(root, 'node_modules'), 'junction')

/**
 * Writes each example that imports the package into a TypeScript file. It keeps its line numbers,
 * so that an error of `tsc` shows where to look.
 */
const extractExamples = (page) => {
  const text = readFileSync(page, 'utf8')
  for (const { 1: code, index } of text.matchAll(/```(?:js|tsx?)\n([^]*?)```/g)) {
    if (!code.includes("from 'conflux-wasm")) continue
    // tests/relay/backend-docs.test.mjs compiles these inside the template that they extend.
    if (/^docs\/(production|server|backend)\./.test(page) && code.startsWith('// src/')) continue
    // tests/relay/many-documents.test.mjs does the same with the retro example.
    if (page === 'docs/many-documents.md' && code.startsWith('// src/')) continue
    // Only tests/packaging has Vitest, and runners.test.mjs runs these there.
    if (code.includes("from 'vitest'")) continue
    const line = text.slice(0, index).split('\n').length
    // Examples that import each other begin with their file's name. Those with JSDoc types stay
    // JavaScript.
    const [, given] =
      (code.includes('@type') ? /^\/\/ (.*\.js)\n/ : /^\/\/ (.*\.tsx?)\n/).exec(code) ?? []
    const name = given ?? `${page.replaceAll('/', '-')}-${line}.ts`
    writeFileSync(path.join(project, 'examples', name), '\n'.repeat(line) + code)
  }
}
const docs = ['docs', 'docs/reference'].flatMap((folder) =>
  readdirSync(folder).map((name) => `${folder}/${name}`),
)
for (const page of [...docs, 'README.md', 'www/package/README.md']) {
  // The code of each of these pages is a project with its own type check.
  if (page.endsWith('.md') && !/\/(angular|nextjs|tutorial)\./.test(page)) extractExamples(page)
}

export const run = (script, ...args) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [
    `node_modules/${script}`,
    ...args,
  ])
  assert.equal(status, 0, `${stdout}${stderr}`)
}
export const compile = (version, config) =>
  run(`${version}/bin/tsc`, '--project', path.join(project, config))
