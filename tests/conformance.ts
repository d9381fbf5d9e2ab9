// Compares each entry's source with its hand-written declarations. `node xtask/check-types.mjs`
// compiles this file, and nothing runs it. Classes also name their interface with `@implements`.
import type { History } from '../www/package/types/history.js'
import * as background from '../www/package/entries/background.js'
import * as browser from '../www/package/entries/browser.js'
import * as collection from '../www/package/addons/collection.js'
import * as devtools from '../www/package/addons/devtools/devtools.js'
import * as edge from '../www/package/entries/edge.js'
import * as effects from '../www/package/addons/effects.js'
import * as history from '../www/package/history/history.js'
import * as inline from '../www/package/entries/inline.js'
import * as files from '../www/package/files/files.js'
import * as methods from '../www/package/addons/methods.js'
import * as node from '../www/package/entries/node.js'
import * as angular from '../www/package/bindings/angular.js'
import * as react from '../www/package/bindings/react.js'
import * as redux from '../www/package/bindings/redux/redux.js'
import * as server from '../www/package/entries/server.js'
import * as backend from '../www/package/entries/backend.js'
import * as shared from '../www/package/entries/shared.js'
import * as sharedInline from '../www/package/entries/sharedinline.js'
import * as sharedNode from '../www/package/entries/sharednode.js'
import * as slim from '../www/package/entries/slim.js'
import * as socketIo from '../www/package/addons/socket.io.js'
import * as solid from '../www/package/bindings/solid.js'
import * as svelte from '../www/package/bindings/svelte.js'
import * as text from '../www/package/entries/text.js'
import * as undo from '../www/package/addons/undo/undo.js'
import * as view from '../www/package/entries/view.js'
import * as vite from '../www/package/entries/vite.js'
import * as vue from '../www/package/bindings/vue.js'
import * as yjs from '../www/package/addons/yjs/yjs.js'
import * as zustand from '../www/package/bindings/zustand/zustand.js'
import type * as backgroundTypes from '../www/package/types/background.js'
import type * as collectionTypes from '../www/package/types/collection.js'
import type * as devtoolsTypes from '../www/package/types/devtools.js'
import type * as effectsTypes from '../www/package/types/effects.js'
import type * as historyTypes from '../www/package/types/history.js'
import type * as indexTypes from '../www/package/types/index.js'
import type * as inlineTypes from '../www/package/types/inline.js'
import type * as filesTypes from '../www/package/types/files.js'
import type * as methodsTypes from '../www/package/types/methods.js'
import type * as angularTypes from '../www/package/types/angular.js'
import type * as reactTypes from '../www/package/types/react.js'
import type * as reduxTypes from '../www/package/types/redux.js'
import type * as serverTypes from '../www/package/types/server.js'
import type * as backendTypes from '../www/package/types/backend.js'
import type * as sharedTypes from '../www/package/types/shared.js'
import type * as slimTypes from '../www/package/types/slim.js'
import type * as socketIoTypes from '../www/package/types/socket.io.js'
import type * as solidTypes from '../www/package/types/solid.js'
import type * as svelteTypes from '../www/package/types/svelte.js'
import type * as textTypes from '../www/package/types/text.js'
import type * as undoTypes from '../www/package/types/undo.js'
import type * as viewTypes from '../www/package/types/view.js'
import type * as viteTypes from '../www/package/types/vite.js'
import type * as vueTypes from '../www/package/types/vue.js'
import type * as yjsTypes from '../www/package/types/yjs.js'
import type * as zustandTypes from '../www/package/types/zustand.js'

/** Has the declared exports and no others, each with its declared type. */
type Entry<Source, Declared> = Declared & Record<Exclude<keyof Source, keyof Declared>, never>

/** Compares only the parameters of these functions. */
type ExceptResults<Declared, Names extends keyof Declared> = Omit<Declared, Names> & {
  [Name in Names]: Declared[Name] extends (...args: infer Args) => unknown
    ? (...args: Args) => unknown
    : never
}

/** Has the declared exports and no others, each a function. */
type Hooks<Source, Declared> = Entry<Source, Record<keyof Declared, (...args: never) => unknown>>

angular satisfies Entry<typeof angular, typeof angularTypes>
background satisfies Entry<typeof background, typeof backgroundTypes>
browser satisfies Entry<typeof browser, typeof indexTypes>
collection satisfies Entry<typeof collection, typeof collectionTypes>
// `changes` is exported, but is not public.
devtools satisfies Entry<Omit<typeof devtools, 'changes'>, typeof devtoolsTypes>
edge satisfies Entry<typeof edge, typeof indexTypes>
effects satisfies Entry<typeof effects, typeof effectsTypes>
history satisfies Entry<typeof history, typeof historyTypes>
inline satisfies Entry<typeof inline, typeof inlineTypes>
files satisfies Entry<typeof files, typeof filesTypes>
methods satisfies Entry<typeof methods, typeof methodsTypes>
node satisfies Entry<typeof node, typeof indexTypes>
// Redux's `StoreEnhancer` is too generic. enhancer.js compares its store with `Controls`.
redux satisfies Entry<typeof redux, ExceptResults<typeof reduxTypes, 'confluxEnhancer'>>
backend satisfies Entry<typeof backend, typeof backendTypes>
server satisfies Entry<typeof server, typeof serverTypes>
shared satisfies Entry<typeof shared, typeof sharedTypes>
sharedInline satisfies Entry<typeof sharedInline, typeof sharedTypes>
sharedNode satisfies Entry<typeof sharedNode, typeof sharedTypes>
slim satisfies Entry<typeof slim, typeof slimTypes>
socketIo satisfies Entry<typeof socketIo, typeof socketIoTypes>
text satisfies Entry<typeof text, typeof textTypes>
undo satisfies Entry<typeof undo, typeof undoTypes>
view satisfies Entry<typeof view, typeof viewTypes>
vite satisfies Entry<typeof vite, typeof viteTypes>
yjs satisfies Entry<typeof yjs, typeof yjsTypes>
// Zustand's `StateCreator` is too generic. zustand.js compares what it adds with `SharedApi`.
zustand satisfies Entry<typeof zustand, ExceptResults<typeof zustandTypes, 'shared'>>

// One function creates the hooks of all frameworks, and cannot name their reactive types.
react satisfies Hooks<typeof react, typeof reactTypes>
solid satisfies Hooks<typeof solid, typeof solidTypes>
svelte satisfies Hooks<typeof svelte, typeof svelteTypes>
type Components = 'Cursors' | 'Avatars'
vue satisfies Hooks<Omit<typeof vue, Components>, Omit<typeof vueTypes, Components>>

/** The methods that take no parameters although their last declared overload does. */
type IgnoresArguments<Source, Declared> = {
  [Name in keyof Source & keyof Declared]: Source[Name] extends (...args: infer Args) => unknown
    ? [Args, Parameters<Extract<Declared[Name], (...args: never) => unknown>>] extends [
        [],
        [unknown, ...unknown[]],
      ]
      ? Name
      : never
    : never
}[keyof Source & keyof Declared]

// TypeScript accepts `read()` for `read(callback)`, whose callback would never be called.
declare const ignoresArguments: IgnoresArguments<
  Awaited<ReturnType<typeof history.openHistory>>,
  History<unknown>
>
ignoresArguments satisfies never
