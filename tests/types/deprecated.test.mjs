// Editors strike through the APIs that have been replaced.
import assert from 'node:assert/strict'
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
