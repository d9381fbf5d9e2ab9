// Editors strike through the APIs that have been replaced, and only the upgrade page describes them.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import ts from 'typescript'
import { packageDir } from '../node/support.mjs'

/** The lines of a program in which TypeScript reports a deprecated API. */
const deprecatedLines = (file, code) => {
  const name = path.resolve(packageDir, file).replaceAll('\\', '/')
  const read = (it) => (it === name ? code : ts.sys.readFile(it))
  const service = ts.createLanguageService({
    getCompilationSettings: () => ({ strict: true, module: ts.ModuleKind.NodeNext, types: [] }),
    getScriptFileNames: () => [name],
    getScriptVersion: () => '1',
    getScriptSnapshot: (it) => ts.ScriptSnapshot.fromString(read(it) ?? ''),
    getCurrentDirectory: () => packageDir,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    fileExists: (it) => read(it) !== undefined,
    readFile: read,
  })
  assert.deepEqual(service.getSemanticDiagnostics(name), [])
  const reports = service.getSuggestionDiagnostics(name).filter((it) => it.reportsDeprecated)
  const lineOf = ({ start }) => code.split('\n')[code.slice(0, start).split('\n').length - 1]
  return [...new Set(reports.map(lineOf))]
}

const DEPRECATED = [
  'redux.reduxOptions((state = 0) => state, { channel })',
  'redux.createStore(node)',
  "node.on('refused', () => {})",
  'node.read(() => {})',
]
const CURRENT = [
  "redux.confluxEnhancer(conflux, { sync: ['notes'], merge: true, channel })",
  "node.on('rejected', () => {})",
  'node.read()',
  // The API of conflux 1.1.8.
  "node.perform('dispatch', [{ type: 'ADD' }], 1000, () => {})",
  "node.perform('dispatch', [{ type: 'ADD' }], () => {})",
  'node.subscribe(() => [node.getState(), node.getProvisionalState()])',
  'node.close(() => {})',
]
const IMPORTS = {
  'app.mts': "import conflux from 'conflux-wasm'; import * as redux from 'conflux-wasm/redux'",
  'app.cts':
    "import conflux = require('conflux-wasm'); import redux = require('conflux-wasm/redux')",
}

for (const [file, imports] of Object.entries(IMPORTS)) {
  it(`the replaced APIs are deprecated in ${file}, and the others are not`, () => {
    const setUp = `const channel = { room: 'r' }
      const methods = { dispatch: (action: { type: string }) => action }
      const node = conflux({ channel, methods, reduce: (state: number = 0) => state })`
    const code = [imports, setUp, ...DEPRECATED, ...CURRENT].join('\n')
    assert.deepEqual(deprecatedLines(file, code), DEPRECATED)
  })
}

it('only the upgrade page teaches them', () => {
  const USES = [
    /reduxOptions/,
    /\bcreateStore\(node/,
    /on\('refused'|`refused` event/,
    /\.read\([^)]/,
  ]
  const filesIn = (folder, recursive) =>
    readdirSync(folder, { recursive })
      .filter((name) => /\.(md|m?[jt]sx?|vue|svelte|html)$/.test(name))
      .filter((name) => !name.includes('node_modules'))
      .map((name) => `${folder}/${name}`)
  const files = [
    ...['.', 'docs', 'www/package'].flatMap((folder) => filesIn(folder, false)),
    ...['www/examples', 'www/create', 'www/site/home'].flatMap((folder) => filesIn(folder, true)),
  ]
  for (const use of USES) {
    const teaching = files.filter((file) => use.test(readFileSync(file, 'utf8')))
    assert.deepEqual(teaching, ['docs/upgrading.md'], String(use))
  }
})
