// Tests of the package as npm installs it, and of the fixed cluster's example as it is written.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdtemp, readFile, readdir, rm, symlink, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { promisify } from 'node:util'
import { runCommand } from '../command.mjs'
import { packageDir } from './support.mjs'

const run = promisify(execFile)
const guide = await readFile('docs/fixed-clusters.md', 'utf8')
const [, example] = /```js\n(import [\s\S]*?)```/.exec(guide)

const tarball = async () => {
  const folder = path.dirname(packageDir)
  const name = (await readdir(folder)).find((file) => file.endsWith('.tgz'))
  return path.join(folder, name)
}

for (const [what, source] of [['the folder', async () => packageDir], ['the tarball', tarball]]) {
  describe(`npm install of ${what}`, () => {
    let folder
    const node = async (name, text) => {
      await writeFile(path.join(folder, name), text)
      // Without NODE_PATH, so that only packages that are installed next to this one are found.
      const env = { ...process.env, NODE_PATH: '' }
      const { stdout } = await run(process.execPath, [name], { cwd: folder, env, timeout: 20_000 })
      return stdout
    }
    before(async () => {
      folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-install-'))
      await writeFile(path.join(folder, 'package.json'), '{"private": true}')
      await runCommand('npm', ['install', '--prefer-offline', '--no-audit', '--no-fund', await source()], { cwd: folder })
    })
    after(() => rm(folder, { recursive: true }))

    it('the guide’s example of a fixed cluster runs as written', async () => {
      const out = await node('example.mjs', example)
      const refused = 'Error: a is there already'
      const expected = ['a sees a', refused, 'b sees a b', refused, 'c sees a b c', refused]
      assert.deepEqual(out.trim().split('\n'), expected)
    })

    it('runs through require', async () => {
      const out = await node('example.cjs', `
        const conflux = require('conflux-wasm')
        const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory' },
          methods: { append: (x) => x }, reduce: (s = [], a) => (a === null ? s : [...s, a]) })
        node.perform('append', ['x'], (error, action) => {
          console.log(error, action, node.getState())
          node.close()
        })`)
      assert.equal(out.trim(), "null x [ 'x' ]")
    })

    it('contains exactly these files', async () => {
      const files = await readdir(path.join(folder, 'node_modules/conflux-wasm'))
      // Servers of pages without a build match the names like this.
      assert.ok(files.every((name) => /^[\w.]+$/.test(name)))
      assert.deepEqual(files.toSorted(), [
        'LICENSE', 'NOTICES.txt', 'README.md', 'browser.js', 'conflux.cjs', 'conflux.js', 'conflux_bg.inline.js', 'conflux_bg.js', 'conflux_bg.wasm', 'conflux_node_bg.wasm', 'conflux_room.wasm', 'files.cjs', 'redis.cjs', 'memoryroom.cjs', 'idle.cjs', 'folderlock.cjs', 'sharedserver.cjs',
        'index.d.ts', 'inline.d.ts', 'inline.js', 'node.cjs', 'node.d.cts', 'node.js', 'openapi.json', 'package.json',
        'react.cjs', 'react.d.cts', 'react.d.ts', 'react.js', 'redux.cjs', 'redux.d.cts', 'redux.d.ts', 'redux.js',
        'background.cjs', 'background.d.cts', 'background.d.ts', 'background.js', 'background.js.map',
        'server.cjs', 'server.d.cts', 'server.d.ts', 'server.js', 'server.js.map',
        'edge.js', 'edge.js.map', 'effects.cjs', 'effects.d.cts', 'undo.cjs', 'undo.d.cts',
        'text.cjs', 'text.d.cts', 'text.d.ts', 'text.js', 'text.js.map',
        'collection.cjs', 'collection.d.cts', 'collection.d.ts', 'collection.js', 'collection.js.map',
        'files.d.cts', 'files.d.ts', 'files.js', 'files.js.map', 'openfiles.cjs',
        'methods.cjs', 'methods.d.cts', 'methods.d.ts', 'methods.js', 'methods.js.map', 'vite.d.ts', 'vite.js', 'vite.js.map', 'cli.js', 'cli.js.map',
        'shared.d.cts', 'shared.d.ts', 'shared.js', 'shared.js.map', 'sharedengine.js', 'sharedengine.js.map', 'sharedfirstview.js', 'sharedfirstview.js.map', 'sharedinline.js', 'sharedinline.js.map', 'sharedload.js', 'sharedload.js.map', 'sharedmigration.js', 'sharedmigration.js.map', 'sharedtabs.js', 'sharedtabs.js.map', 'sharednode.cjs', 'sharednode.js', 'sharednode.js.map', 'react.js.map',
        'backend.cjs', 'backend.d.cts', 'backend.d.ts', 'backend.js', 'backend.js.map', 'relaysocket.cjs',
        'view.cjs', 'view.d.cts', 'view.d.ts', 'view.js', 'view.js.map',
        'history.d.ts', 'history.js', 'history.js.map',
        'yjs.cjs', 'yjs.d.cts', 'yjs.d.ts', 'yjs.js', 'yjs.js.map',
        'stores.d.ts', 'zustand.cjs', 'zustand.d.cts', 'zustand.d.ts', 'zustand.js',
        'slim.d.ts', 'slim.js', 'shell.cjs', 'socket.io.cjs', 'socket.io.d.cts', 'socket.io.d.ts', 'socket.io.js',
        'asks.d.ts', 'undo.js', 'undo.d.ts', 'effects.js', 'effects.d.ts', 'devtools.js', 'devtools.d.ts', 'offline.js', 'bindings.js', 'vue.js', 'vue.d.ts', 'svelte.js', 'svelte.d.ts', 'solid.js', 'solid.d.ts', 'angular.js', 'angular.d.ts', 'timer.js', 'ports.js',
        ...['angular', 'bindings', 'browser', 'conflux', 'devtools', 'effects', 'inline', 'offline', 'redux', 'slim', 'solid', 'svelte', 'undo', 'vue', 'zustand'].map((name) => `${name}.js.map`),
      ].toSorted())
    })

    // npm installs a folder as a link, so other packages are looked up where the link leads. The remaining tests must
    // know which packages are found.
    if (source !== tarball) return

    it('exports exactly these names, through import and require', async () => {
      const pinned = {
        'conflux-wasm': ['conflux', 'default'],
        'conflux-wasm/react': ['Avatars', 'Cursors', 'fromAtoms', 'useConflux', 'useDocument', 'useNode', 'usePending', 'usePresence', 'useProvisional', 'useShared', 'useSharedIds', 'useSharedItem', 'useStatus', 'useUndo', 'useView', 'withFirstView'],
        'conflux-wasm/vue': ['Avatars', 'Cursors', 'fromPinia', 'useConflux', 'useDocument', 'useNode', 'usePending', 'usePresence', 'useProvisional', 'useShared', 'useStatus', 'useUndo', 'useView', 'withFirstView'],
        'conflux-wasm/svelte': ['avatars', 'cursors', 'fromWritables', 'useConflux', 'useDocument', 'useNode', 'usePending', 'usePresence', 'useProvisional', 'useShared', 'useStatus', 'useUndo', 'useView', 'withFirstView'],
        'conflux-wasm/solid': ['avatars', 'cursors', 'useConflux', 'useDocument', 'useNode', 'usePending', 'usePresence', 'useProvisional', 'useShared', 'useSharedIds', 'useSharedItem', 'useStatus', 'useUndo', 'useView', 'withFirstView'],
        'conflux-wasm/angular': ['injectDocument', 'sharedPresence', 'sharedSignal', 'sharedStatus', 'withFirstView'],
        'conflux-wasm/redux': ['actionRejected', 'confluxEnhancer', 'invertSync', 'sharedChanged', 'sharedOptions'],
        'conflux-wasm/zustand': ['invertSync', 'shared'],
        'conflux-wasm/shared': ['avatars', 'createShared', 'cursors', 'saveChanges'],
        'conflux-wasm/undo': ['createUndo'],
        'conflux-wasm/text': ['applyChange', 'bindText', 'createEdit', 'invertChange', 'plainText', 'textRef', 'transformEdit'],
        'conflux-wasm/collection': ['changes', 'empty', 'entries', 'get', 'remove', 'removeMany', 'set', 'setMany', 'size', 'update', 'values'],
        'conflux-wasm/history': ['openHistory', 'recordHistory', 'timeline'],
        'conflux-wasm/effects': ['runEffects'],
        'conflux-wasm/background': ['adoptUnsent', 'closeInBackground', 'listUnsent', 'logout', 'pendingInBackground', 'sendUnsent'],
        'conflux-wasm/server': ['createServer', 'deleteRoom', 'revokeAccess', 'serveRooms', 'signToken'],
        'conflux-wasm/backend': ['connectServer', 'deleteRoom', 'revokeAccess'],
        'conflux-wasm/files': ['openFiles'],
        'conflux-wasm/methods': ['serverOnly', 'withArgs'],
        'conflux-wasm/view': ['watchView'],
        'conflux-wasm/devtools': ['changes', 'devtools'],
        'conflux-wasm/socket.io': ['enhanceServerForSocketIOChannel'],
        'conflux-wasm/inline': ['conflux', 'default'],
        'conflux-wasm/slim': ['load'],
      }
      const out = await node('names.mjs', `
        import { createRequire } from 'node:module'
        import { mkdirSync, writeFileSync } from 'node:fs'
        const require = createRequire(import.meta.url)
        // A stub of React is enough, because the hook is not called.
        mkdirSync('node_modules/react', { recursive: true })
        writeFileSync('node_modules/react/index.js', 'exports.createElement = exports.useCallback = exports.forwardRef = exports.useImperativeHandle = exports.useEffect = exports.useState = exports.useMemo = exports.useRef = exports.useSyncExternalStore = () => {}')
        const stubs = {
          vue: 'computed, customRef, h, onBeforeUnmount, getCurrentInstance, hasInjectionContext, getCurrentScope, onMounted, effectScope, inject, isReactive, isRef, markRaw, reactive, ssrContextKey, toRaw, shallowRef, toValue, triggerRef, watch',
          'solid-js': 'createEffect, createMemo, createRoot, createSignal, getOwner, onCleanup, runWithOwner, sharedConfig, untrack',
          '@angular/core': 'DestroyRef, NgZone, computed, effect, inject, signal, untracked',
          svelte: 'onMount, untrack',
          'svelte/store': 'get, toStore',
          'svelte/reactivity': 'createSubscriber',
        }
        for (const [name, exported] of Object.entries(stubs)) {
          mkdirSync('node_modules/' + name, { recursive: true })
          writeFileSync('node_modules/' + name + '/package.json', '{"type":"module","exports":{".":"./index.js","./store":"./store/index.js","./reactivity":"./reactivity/index.js"}}')
          writeFileSync('node_modules/' + name + '/index.js', 'export const SvelteMap = Map, ' + exported.replaceAll(',', ' = 1,') + ' = 1')
        }
        const names = {}
        for (const entry of ${JSON.stringify(Object.keys(pinned))}) {
          names[entry] = Object.keys(await import(entry)).sort()
          if (['/inline', '/slim', '/vue', '/svelte', '/solid', '/angular', '/devtools', '/history'].some((end) => entry.endsWith(end))) continue
          const required = Object.keys(require(entry)).sort()
          if (String(required) !== String(names[entry])) throw new Error(entry + ' requires ' + required)
        }
        console.log(JSON.stringify(names))`)
      assert.deepEqual(JSON.parse(out), pinned)
      const { exports } = JSON.parse(await readFile(path.join(folder, 'node_modules/conflux-wasm/package.json'), 'utf8'))
      const entries = Object.keys(pinned).map((entry) => entry.replace('conflux-wasm', '.'))
      // tests/node/yjs.test.mjs and tests/relay/vite.test.mjs import the entries that need their peers.
      assert.deepEqual(Object.keys(exports).sort(), [...entries, './yjs', './vite', './conflux_bg.wasm', './conflux_room.wasm', './openapi.json', './package.json'].sort())
    })

    it('names the version of redis that the channel needs if an older one is installed', async () => {
      const [modules, old] = [path.join(folder, 'node_modules'), path.resolve('node_modules/gaggle/node_modules/redis')]
      await symlink(old, path.join(modules, 'redis'), 'junction')
      const out = await node('old.mjs', `
        import conflux from 'conflux-wasm'
        try {
          conflux({ id: 'a', clusterSize: 1, methods: {}, reduce: (state = 0) => state, channel: { name: 'redis' } })
        } catch (error) {
          console.log(error.code + ': ' + error.message)
        }`)
      await rm(path.join(modules, 'redis'))
      const message = 'Conflux needs redis 5 or newer, and an older one is installed'
      assert.equal(out.trim(), `MISSING_PEER: ${message}: npm install redis@latest`)
    })

    it('names the npm package that a channel needs if it is not installed', async () => {
      const out = await node('peer.mjs', `
        import conflux from 'conflux-wasm'
        const options = { id: 'a', clusterSize: 1, methods: {}, reduce: (state = 0) => state }
        for (const channel of [{ name: 'redis' }, { name: 'socket.io', host: 'http://localhost:1', channel: 'c' }]) {
          try {
            conflux({ ...options, channel })
          } catch (error) {
            console.log(error.code + ': ' + error.message)
          }
        }`)
      assert.deepEqual(out.trim().split('\n'), [
        'MISSING_PEER: the channel `redis` needs the npm package redis: npm install redis',
        'MISSING_PEER: the channel `socket.io` needs the npm package socket.io-client: npm install socket.io-client',
      ])
    })
  })
}
