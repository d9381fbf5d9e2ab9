// The recipes of docs/forms.md and reference/merging.md, as they are written, in two tabs.
/* global alerts, board */
import assert from 'node:assert/strict'
import { after, describe, it } from 'node:test'
import { compileScript, parse } from 'vue/compiler-sfc'
import { block, toJs } from '../relay/app-server.mjs'
import { openModule } from './framework-page.mjs'
import { launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const code = async (page, text) =>
  (await block(page, text, 'ts|jsx|vue|html')).replace(/^import .*expenses.js'/m, '')
const [BOARD, HTML, DIALOG, REACT, VUE] = await Promise.all([
  code('forms', '// expenses.ts'),
  code('reference/merging', '<dialog'),
  code('reference/merging', '// edit-expense.ts'),
  code('forms', '// ExpenseList.jsx'),
  code('forms', 'ExpenseForm.vue'),
])
const compiled = compileScript(parse(VUE).descriptor, {
  id: 'form',
  inlineTemplate: true,
  genDefaultAs: 'ExpenseForm',
})

/** Each exports `edit`, which opens the form of the expense `a`. */
const APPS = {
  'a dialog': `document.body.innerHTML = ${JSON.stringify(HTML)}
    ${toJs(DIALOG)}
    export const edit = () => editExpense(board.get().expenses[0])`,
  'React Hook Form': `${REACT}
    import { StrictMode } from 'react'
    import { flushSync } from 'react-dom'
    import { createRoot } from 'react-dom/client'
    const root = createRoot(document.body.appendChild(document.createElement('main')))
    export const edit = () => {
      flushSync(() => root.render(<StrictMode><ExpenseList /></StrictMode>))
      document.querySelector('main button').click()
    }`,
  Vue: `${compiled.content}
    import { createApp } from 'vue'
    export const edit = () => {
      const app = createApp(ExpenseForm, { id: 'a', onClose: () => app.unmount() })
      app.mount(document.body.appendChild(document.createElement('main')))
    }`,
}
const ALERTS = 'export const alerts = []; alert = (text) => alerts.push(text)'
const EXPENSE = { id: 'a', name: 'Rent', amount: 5, note: 'Pay by Friday', paidBy: 'Ann' }

/** Waits until each page has the others' changes. */
const sync = async (...pages) => {
  for (const page of pages) await page.evaluate('board.ready().then(board.settled)')
  for (const page of pages) await page.evaluate('board.node.read().then(board.settled)')
}

const save = async (page, values) => {
  for (const [name, value] of Object.entries(values)) await page.fill(`[name=${name}]`, value)
  await page.click('form button')
  await page.waitForSelector('form', { state: 'hidden' })
}

for (const [name, app] of Object.entries(APPS))
  describe(name, () => {
    const openForms = async (t) => {
      const ann = await openModule(t, browser, [toJs(BOARD), ALERTS, app].join('\n'))
      const bob = await ann.openTab()
      await ann.evaluate((expense) => board.set('expenses', [expense]), EXPENSE)
      await sync(ann, bob)
      for (const page of [ann, bob]) await page.evaluate('edit()')
      return [ann, bob]
    }
    const stateOf = (page) => page.evaluate(() => [board.get().expenses, alerts])

    it('keeps the changes of two users who have the form open', async (t) => {
      const [ann, bob] = await openForms(t)
      await save(ann, { name: 'Office rent', note: 'Urgent! Pay by Friday' })
      await sync(ann, bob)
      await save(bob, { amount: '7', note: 'Pay by Friday in cash' })
      await sync(bob, ann)
      const note = 'Urgent! Pay by Friday in cash'
      const expected = [[{ ...EXPENSE, name: 'Office rent', amount: 7, note }], []]
      assert.deepEqual([await stateOf(ann), await stateOf(bob)], [expected, expected])
      assert.deepEqual([ann.warnings, bob.warnings], [[], []])
    })

    it('hands the values back if the expense has been deleted', async (t) => {
      const [ann, bob] = await openForms(t)
      await ann.evaluate(() => board.set('expenses', []))
      await sync(ann, bob)
      await save(bob, { amount: '7', note: 'Paid' })
      await sync(bob, ann)
      assert.deepEqual(await stateOf(bob), [[], ['Not saved:\namount: 7\nnote: "Paid"']])
    })
  })
