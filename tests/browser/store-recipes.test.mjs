// The recipes of docs/stores.md and reference/stores.md for Jotai and `useReducer`, as they are
// written, in real tabs.
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, it } from 'node:test'
import { runInNewContext } from 'node:vm'
import { packageDir } from '../node/support.mjs'
import { block } from '../relay/app-server.mjs'
import { bundlePage } from './bundle-page.mjs'
import { serve } from './static.mjs'
import { closePage, eventually, launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const code = (name, page = 'stores') => block(page, `// ${name}`, 'jsx?')
const SHARED = `import * as real from '/shared.js'
  export const createShared = (options) => (globalThis.board = real.createShared(options))`

/** Serves a minified app, whose `App` is in `./main.js`. Returns a function that opens a tab. */
const setUp = async (t, given) => {
  const modules = { 'conflux-wasm/shared': SHARED, ...given }
  const setup = ({ onResolve, onLoad }) => {
    onResolve({ filter: /./ }, ({ path: name }) =>
      name in modules ? { path: name, namespace: 'recipe' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'recipe' }, ({ path: name }) => ({
      contents: modules[name],
      loader: 'jsx',
      resolveDir: path.resolve('.'),
    }))
  }
  const contents = `import { StrictMode } from 'react'
    import { createRoot } from 'react-dom/client'
    import { App } from './main.js'
    createRoot(document.body).render(<StrictMode><App /></StrictMode>)`
  const script = await bundlePage(undefined, {
    entryPoints: undefined,
    stdin: { contents, loader: 'jsx', resolveDir: import.meta.dirname },
    external: ['/shared.js'],
    plugins: [{ name: 'recipes', setup }],
    define: { 'process.env.NODE_ENV': '"development"' },
    jsx: 'automatic',
    minify: true,
  })
  const origin = await serve(t, packageDir, { '/app.js': script })
  const context = await openContext(t, browser)
  return async (before = '') => {
    const page = await openPage(context, origin)
    await page.evaluate(`${before}; import('/app.js').then(() => {})`)
    return page
  }
}

const shows = async (page, text) => {
  await eventually(page, `document.body.textContent === ${JSON.stringify(text)}`)
  await page.evaluate('board.ready().then(() => board.settled())')
  assert.equal(await page.textContent('body'), text)
}

const LIST = `import { Provider, useAtom } from 'jotai'
  import { items } from './todos.js'
  const List = () => {
    const [all, setAll] = useAtom(items)
    globalThis.setAll = setAll
    return all.map(({ id }) => id).join()
  }`
const TODOS = await code('todos.js')
const IMPORT = await code('import-saved.js', 'reference/stores')
const APPS = {
  'the default store': { './todos.js': TODOS, app: 'export const App = List' },
  "a Provider's store": {
    './todos.js': TODOS.replace(/^board\.attach.*/m, ''),
    './ShareAtoms.jsx': await code('ShareAtoms.jsx', 'reference/stores'),
    app: `import { ShareAtoms } from './ShareAtoms.jsx'
      export const App = () => <Provider><List /><ShareAtoms /></Provider>`,
  },
}
const SAVE = `localStorage.items = '[{"id":"a"},{"id":"b"}]'`

for (const [name, { app, ...modules }] of Object.entries(APPS)) {
  const withImport = {
    ...modules,
    './import-saved.js': IMPORT,
    './main.js': `${LIST}\nimport './import-saved.js'\n${app}`,
  }

  it(`Jotai with ${name} takes saved data over once, and ignores old copies`, async (t) => {
    const open = await setUp(t, withImport)
    const first = await open(SAVE)
    await shows(first, 'a,b')
    await eventually(first, "localStorage.unshared === ''")
    await first.evaluate('setAll((all) => all.slice(1))')
    await shows(first, 'b')

    // Jotai's own listener was added first, so it has run when this one does.
    await first.evaluate("addEventListener('storage', () => (globalThis.hasHeard = true))")
    const second = await open(SAVE)
    await eventually(first, 'globalThis.hasHeard')
    await shows(first, 'b')
    await shows(second, 'b')
    await second.evaluate("setAll((all) => [...all, { id: 'c' }])")
    await shows(first, 'b,c')
    assert.equal(await first.evaluate('board.get().todos.items.length'), 2)
  })

  it(`Jotai with ${name} keeps saved data until it is imported`, async (t) => {
    const open = await setUp(t, withImport)
    const withoutEngine =
      'globalThis.WebAssembly = undefined; console.error = reportError = () => {}'
    const failed = await open(`${SAVE}; ${withoutEngine}`)
    await eventually(failed, 'globalThis.setAll && board.status().error')
    assert.equal(await failed.evaluate('JSON.parse(localStorage.items).length'), 2)
    await failed.evaluate('setAll([])')
    await closePage(failed)
    await shows(await open(), 'a,b')
  })
}

it('a reducer with a context shares its data, and keeps its local keys', async (t) => {
  const open = await setUp(t, {
    './budget.js': `import { createContext } from 'react'
      export const BudgetContext = createContext()
      export const initialState = { expenses: [], isDialogOpen: false, editingId: null }
      export const reducer = (state, { type, name }) => type === 'edit'
        ? { ...state, isDialogOpen: true, editingId: name }
        : { ...initialState, expenses: [...state.expenses, { id: crypto.randomUUID(), name }] }`,
    './BudgetProvider.jsx': await code('BudgetProvider.jsx'),
    './main.js': `import { useContext } from 'react'
      import { BudgetContext } from './budget.js'
      import { BudgetProvider } from './BudgetProvider.jsx'
      const Budget = () => {
        const { state, dispatch } = useContext(BudgetContext)
        globalThis.dispatch = dispatch
        return [state.expenses.map(({ name }) => name), state.isDialogOpen, state.editingId].join(' ')
      }
      export const App = () => <BudgetProvider><Budget /></BudgetProvider>`,
  })
  const [ann, bob] = [await open(), await open()]
  for (const page of [ann, bob]) await shows(page, ' false ')
  await ann.evaluate("dispatch({ type: 'edit', name: 'x' })")
  await bob.evaluate("['rent', 'food'].forEach((name) => dispatch({ type: 'add', name }))")
  await shows(ann, 'rent,food true x')
  await shows(bob, 'rent,food false ')
  await bob.evaluate("dispatch({ type: 'edit', name: 'y' })")
  await ann.evaluate("dispatch({ type: 'add', name: 'tea' })")
  await shows(bob, 'rent,food,tea true y')
  await shows(ann, 'rent,food,tea false ')
})

it("the import of saved atoms and undo.md's shortcuts do nothing on a server", async () => {
  const withReducer = (await block('reducer-features', "cluster: 'card'", 'jsx')).replace(
    /^[^]*export const title.*/,
    '',
  )
  for (const recipe of [IMPORT, await code('shortcuts.js', 'undo'), withReducer])
    assert.doesNotThrow(() => runInNewContext(recipe.replace(/^import .*/gm, '')))
})
