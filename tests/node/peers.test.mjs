// Optional peers block no installation, and one that is too old is named.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { load } from './hooks.mjs'
import { packageDir } from './support.mjs'

it('every peer is optional, and accepts any version', async () => {
  const manifest = JSON.parse(await readFile(path.join(packageDir, 'package.json'), 'utf8'))
  for (const [name, range] of Object.entries(manifest.peerDependencies))
    assert.deepEqual([name, range, manifest.peerDependenciesMeta[name].optional], [name, '*', true])
})

/** Stands for an older version of a module, which lacks these exports. */
const without = (name, lacking) => ({
  name: 'old',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: new RegExp(`^${name}$`), namespace: 'file' }, ({ importer }) =>
      importer.startsWith(packageDir) ? { path: name, namespace: 'old' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'old' }, async () => {
      const kept = Object.keys(await import(name)).filter(
        (it) => /^[a-z]\w*$/i.test(it) && !lacking.includes(it),
      )
      const contents =
        name === 'react'
          ? `module.exports = { ...require('react'), ${lacking}: undefined }`
          : `export { ${kept.filter((it) => !['default', 'compile'].includes(it))} } from '${name}'`
      return { contents, resolveDir: process.cwd() }
    })
  },
})

for (const [entry, name, lacking, oldest] of [
  ['react', 'react', ['useSyncExternalStore'], '18'],
  ['vue', 'vue', ['toValue', 'hasInjectionContext'], '3.3'],
  ['svelte', 'svelte/reactivity', ['createSubscriber'], '5.7'],
])
  it(`an old ${entry} builds, and then says which version is needed`, () =>
    assert.rejects(
      load(`export { useShared } from 'conflux-wasm/${entry}'`, {
        plugins: [without(name, lacking)],
        logLevel: 'error',
      }),
      { code: 'MISSING_PEER', message: new RegExp(`needs ${entry} ${oldest} or newer`) },
    ))
