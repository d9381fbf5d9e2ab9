// The fields of docs/collaborative-text.md on a board in a room. Ann and Bob type in the card a, and
// Cat moves it. `CONFLUX_ENGINE` selects the browser.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, it } from 'node:test'
import express from 'express'
import { engine, eventually, launch, leftOut } from '../browser/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { buildBoard, shared } from './card-text-app.mjs'
import { click, insert, load, openProfile, type, valueOf, waitFor } from './pages.mjs'
import { FRAMEWORKS, shot } from './vite-app.mjs'

const browser = engine === 'chromium' ? await launch() : undefined
const pages = []
for (let i = 0; i < 3; i++) {
  const profile = await openProfile({ after }, browser, { viewport: { width: 720, height: 440 } })
  pages.push(await load(await profile.firstPage(), 'about:blank'))
}
after(() => browser?.close())
const [ann, bob, cat] = pages

const FIELD = '#a textarea'
const columnOf = (id, ids) => ({ id, cards: [...ids].map((id) => ({ id, text: 'milk' })) })
const seed = () => ({ columns: [columnOf('todo', 'abc'), columnOf('done', 'xy')] })
/** Down and up within a column, where frameworks move an element, and across, where they mount one. */
const MOVES = [
  ['todo', 2],
  ['todo', 0],
  ['done', 1],
  ['todo', 0],
]

const settle = async () => {
  await Promise.all(pages.map((page) => page.evaluate('board.settled()')))
  await Promise.all(pages.map((page) => page.evaluate('board.node.read().then(() => {})')))
}
const remotely = (script) => cat.evaluate(script).then(settle)
const isAt = (page, lane, index) => waitFor(page, `#${lane} > #a:nth-child(${index + 1})`)
const frame = (page) =>
  page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))')
const press = async (page, ...keys) => {
  for (const key of keys) await page.keyboard.press(key)
}
const enter = (page, ...keys) => click(page, FIELD).then(() => press(page, ...keys))

/** The focused field's text with its selection in brackets, or else the focused tag. */
const focusOf = (page) =>
  page.evaluate(() => {
    const { value, selectionStart: start, selectionEnd: end, tagName } = document.activeElement
    if (value === undefined) return tagName
    return `${value.slice(0, start)}[${value.slice(start, end)}]${value.slice(end)}`
  })

const agree = async (text, field = FIELD) => {
  await settle()
  for (const page of pages) {
    assert.deepEqual(await page.evaluate('[card().text, rejected]'), [text, []])
    assert.equal(await valueOf(page, field), text)
  }
}

const drag = async (lane, index) => {
  const { x, y } = await cat.evaluate('a.getBoundingClientRect().toJSON()')
  await cat.mouse.move(x + 20, y + 50)
  await cat.mouse.down()
  await cat.mouse.move(lane === 'todo' ? 20 : 270, index * 100 + 50)
  await isAt(cat, lane, index)
  // The drop must merge with typing that the hold has hidden.
  const applied = await cat.evaluate('board.node.status().lastApplied')
  await eventually(cat, `board.node.status().lastApplied > ${applied}`)
  await cat.mouse.up()
  for (const page of pages) await isAt(page, lane, index)
}

const CASES = {
  async 'two users type while a third drags the card'(framework) {
    await enter(ann, 'Home')
    await enter(bob, 'End')
    await bob.evaluate('board.node.simulate({ latency: 60 })')
    let isDragging = true
    const keepTyping = async (page, word) => {
      let count = 0
      for (; isDragging; count++) await type(page, word)
      return word.repeat(count)
    }
    const typing = Promise.all([keepTyping(ann, 'fresh '), keepTyping(bob, ' 123')])
    try {
      for (const move of MOVES) await drag(...move)
    } finally {
      isDragging = false
      await typing
    }
    const [start, end] = await typing
    await agree(`${start}milk${end}`)
    assert.equal(await focusOf(ann), `${start}[]milk${end}`)
    assert.equal(await focusOf(bob), `${start}milk${end}[]`)
    await bob.evaluate('board.node.simulate({ latency: 0 })')
    if (engine === 'chromium') await shot(ann, `card-text-${framework}`)
  },

  async 'the selection and the scroll position survive edits and moves'() {
    const lines = Array.from({ length: 30 }, (_, i) => `line ${i}`).join('\n')
    await remotely(`edit({ text: ${JSON.stringify(lines)} })`)
    await enter(ann, 'Control+Home', 'End', 'Shift+ArrowLeft', 'Shift+ArrowLeft')
    await frame(ann)
    await ann.evaluate('document.activeElement.scrollTop = 200')
    let added = 0
    for (const isEdited of [false, true])
      for (const [lane, index] of MOVES) {
        if (isEdited) added++
        await remotely(`move('${lane}', ${index}); if (${isEdited}) prepend('new\\n')`)
        await isAt(ann, lane, index)
        await frame(ann)
        assert.equal(await focusOf(ann), 'new\n'.repeat(added) + lines.replace(' 0', '[ 0]'))
        assert.deepEqual(
          await ann.evaluate('[a.children[1].scrollTop, a.children[1].selectionDirection]'),
          [200 + 20 * added, 'backward'],
        )
      }
  },

  async 'a caret that has only just moved survives a move'() {
    await enter(ann, 'End')
    for (const [at, [lane, index]] of MOVES.entries()) {
      await ann.evaluate(`a.children[1].setSelectionRange(${at}, ${at}); move('${lane}', ${index})`)
      await isAt(ann, lane, index)
      assert.equal(await focusOf(ann), `${'milk'.slice(0, at)}[]${'milk'.slice(at)}`)
    }
  },

  async 'a new field that takes the focus itself gets the caret'() {
    await ann.evaluate(() => {
      const { insertBefore, appendChild, before } = Element.prototype
      for (const [name, add] of Object.entries({ insertBefore, appendChild, before }))
        Element.prototype[name] = function (...args) {
          const result = add.apply(this, args)
          document.querySelector('#done #a textarea')?.focus()
          return result
        }
    })
    await enter(ann, 'Home', 'ArrowRight')
    await remotely("move('done', 0)")
    assert.equal(await focusOf(ann), 'm[]ilk')
  },

  async 'the focus follows a card whose column is a property'() {
    await enter(ann, 'Home', 'ArrowRight')
    await remotely("edit({ lane: 'done' })")
    await isAt(ann, 'done', 0)
    assert.equal(await focusOf(ann), 'm[]ilk')
  },

  async "Ctrl+Z after a move reverts only the user's own input"() {
    await enter(ann, 'End', 'Shift+ArrowLeft', 'Shift+ArrowLeft')
    await frame(ann)
    // One input, because a busy machine could pause between two keys.
    await insert(ann, 'nt')
    await remotely("prepend('Buy '); move('done', 0)")
    await press(ann, 'Control+z')
    await agree('Buy milk')
    assert.equal(await focusOf(ann), 'Buy mi[lk]')
    await press(ann, 'Control+Shift+z')
    await agree('Buy mint')
    assert.equal(await focusOf(ann), 'Buy mint[]')
    await isAt(ann, 'done', 0)
  },

  async 'a field that the user has left does not take the focus'() {
    await enter(ann)
    await ann.mouse.click(600, 400)
    await enter(bob)
    await click(bob, '#y textarea')
    for (const [lane, index] of MOVES) {
      await remotely(`move('${lane}', ${index})`)
      assert.equal(await focusOf(ann), 'BODY')
      assert.equal(await bob.evaluate('document.activeElement.parentNode.id'), 'y')
    }
  },

  async 'a dialog keeps the focus during a move, and does not pass it on when it closes'() {
    for (const [detail, close] of [
      ['dialog', () => press(ann, 'Escape')],
      ['dialog', () => ann.evaluate('show()')],
      ['page', () => press(ann, 'Escape')],
    ]) {
      await ann.evaluate(`show('${detail}')`)
      await click(ann, 'aside textarea')
      await remotely("move('done', 0)")
      assert.equal(await ann.evaluate('document.activeElement.parentNode.tagName'), 'ASIDE')
      await close()
      await waitFor(ann, 'aside', { isGone: true })
      assert.equal(await focusOf(ann), 'BODY')
      await remotely("move('todo', 0)")
      assert.equal(await focusOf(ann), 'BODY')
    }
  },

  async 'a deleted card stays deleted'() {
    await enter(ann)
    await remotely('move()')
    await type(ann, 'x')
    assert.deepEqual([await focusOf(ann), await ann.evaluate('!card()')], ['BODY', true])
  },
}

const testInputMethod = async () => {
  const session = await ann.context().newCDPSession(ann)
  const compose = (text) =>
    session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 })
  await enter(ann, 'End', 'ArrowLeft')
  for (const text of ['k', 'か']) await compose(text).then(() => remotely("prepend('>')"))
  await session.send('Input.insertText', { text: '火' })
  let start = '>>mil火'
  await agree(`${start}k`)
  for (const [lane, index] of MOVES) {
    await compose('き')
    await remotely(`prepend('>'); move('${lane}', ${index})`)
    // The composition goes on only if the framework has moved the other cards instead.
    const hasEnded = await ann.evaluate('document.activeElement.value === card().text')
    await compose('く')
    await session.send('Input.insertText', { text: '九' })
    start = `>${start}${hasEnded ? 'き' : ''}九`
    await agree(`${start}k`)
    assert.equal(await focusOf(ann), `${start}[]k`)
  }
}

const testSlowComposition = async () => {
  const session = await ann.context().newCDPSession(ann)
  await enter(ann, 'End')
  for (const text of ['ni', 'nihao']) {
    await session.send('Input.imeSetComposition', { text, selectionStart: 2, selectionEnd: 2 })
    await remotely("prepend('>')")
    // Longer than the pause that ends a step of typing.
    await ann.evaluate(() => {
      const now = performance.now.bind(performance)
      performance.now = () => now() + 1500
    })
  }
  await session.send('Input.insertText', { text: '你好' })
  await press(ann, 'Control+z')
  await agree('>>milk')
  await press(ann, 'Control+Shift+z')
  await agree('>>milk你好')
}

const testViewer = async () => {
  await eventually(ann, "board.status().access === 'read'")
  await enter(ann, 'Home', 'ArrowRight', 'Shift+ArrowRight', 'x', 'Backspace', 'Enter', 'Control+z')
  await insert(ann, 'pasted')
  if (engine === 'chromium') {
    const session = await ann.context().newCDPSession(ann)
    for (const text of ['k', 'か'])
      await session.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 })
    assert.equal(await focusOf(ann), 'm[i]lk')
    await session.send('Input.insertText', { text: '火' })
  }
  await remotely("prepend('>')")
  await agree('>milk')
  assert.equal(await focusOf(ann), '>m[i]lk')
  assert.equal(await ann.evaluate('document.activeElement.readOnly'), false)
}

/** Vue and Svelte keep the old field during an animation, and Solid replaces it after each key. */
const VARIANTS = { vue: 'animated', svelte: 'animated', solid: 'unkeyed' }
const testVariant = async () => {
  await enter(ann, 'Home')
  await type(ann, 'oat')
  await remotely("move('done', 0)")
  await type(ann, 's, ')
  await agree('oats, milk', '#done #a textarea')
  await remotely("move('todo', 0)")
  await type(ann, 'soy ')
  await agree('oats, soy milk')
  assert.equal(await focusOf(ann), 'oats, soy []milk')
}

/** Returns a function that resets the board and reloads Ann's page. */
const serve = async (t, framework) => {
  let role = 'write'
  const authorize = () => ({ sub: 'guest', role })
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    authorize,
    shared,
    seed,
  })
  const web = express()
    .use(express.static(await buildBoard(framework)))
    .listen(0, '127.0.0.1')
  server.attach(web)
  await once(web, 'listening')
  t.after(() => web.close().closeAllConnections())
  const open = (page, variant = '') =>
    page.goto(`${siteOf(web)}/?${variant}`).then(() => waitFor(page, '#y'))
  await Promise.all(pages.map((page) => open(page)))
  return async (variant) => {
    await settle()
    await remotely(`board.set(${JSON.stringify(seed())})`)
    role = variant === 'viewer' ? 'read' : 'write'
    await open(ann, variant)
    await settle()
  }
}

for (const framework of Object.keys(FRAMEWORKS))
  it(framework, async (t) => {
    const reset = await serve(t, framework)
    for (const [name, run] of Object.entries(CASES))
      await t.test(name, () => reset().then(() => run(framework)))
    await t.test(
      'an input method works during edits and moves',
      leftOut({ others: 'the driver cannot simulate an input method' }),
      () => reset().then(testInputMethod),
    )
    await t.test(
      'undo reverts a slow composition as a whole',
      leftOut({ others: 'the driver cannot simulate an input method' }),
      () => reset().then(testSlowComposition),
    )
    await t.test("a viewer's field refuses input", () => reset('viewer').then(testViewer))
    const variant = VARIANTS[framework]
    if (variant)
      await t.test(`typing goes on in an ${variant} list`, () => reset(variant).then(testVariant))
    for (const page of pages) await page.goto('about:blank')
  })
