// A bound text field against a plain one, with real keys. `CONFLUX_ENGINE` selects the browser, and
// `CONFLUX_ROUNDS` the number of seeds.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { Random } from '../package-sim/random.mjs'
import { serve } from './static.mjs'
import { ROUNDS, leftOut, openSite } from './support.mjs'

const MAC_CHORDS = {
  'Control+y': 'Meta+Shift+z',
  'Control+Home': 'Meta+ArrowUp',
  'Control+End': 'Meta+ArrowDown',
  'Control+ArrowLeft': 'Alt+ArrowLeft',
  'Control+Shift+ArrowRight': 'Alt+Shift+ArrowRight',
  'Control+Backspace': 'Alt+Backspace',
  Home: 'Meta+ArrowLeft',
  End: 'Meta+ArrowRight',
  'Shift+Home': 'Meta+Shift+ArrowLeft',
}
const forPlatform = (chord) =>
  process.platform === 'darwin' ? (MAC_CHORDS[chord] ?? chord.replace('Control', 'Meta')) : chord

const { site, browser } = await openSite()
let clusters = 0

/** A page with a plain and a bound field, and a second node that edits from code. */
const open = async (t, tag, text, hasUndo = false) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  const page = await (context.front?.() ?? context.newPage())
  await page.goto(`${site.origin}/blank.html`)
  await page.evaluate(
    async ([tag, text, hasUndo, name]) => {
      const [{ default: conflux }, shared, { createUndo }] = await Promise.all(
        ['browser', 'text', 'undo'].map((entry) => import(`/conflux-wasm/${entry}.js`)),
      )
      const field = (id) =>
        `<${tag} id="${id}" style="font: 16px/20px monospace; width: 200px; height: ${tag === 'input' ? 20 : 60}px"></${tag}>`
      document.body.innerHTML = `${field('plain')}<form>${field('bound')}<button type="reset">Reset</button></form>`
      const [node, other] = ['a', 'b'].map((id) =>
        conflux({
          id,
          clusterSize: 2,
          channel: { name: 'memory', channel: name },
          optimistic: true,
          methods: {
            write(edit) {
              return { change: shared.transformEdit(this.getProvisionalState(), edit) }
            },
          },
          reduce: (state = text, action) =>
            action ? shared.applyChange(state, action.change) : state,
        }),
      )
      const undo = hasUndo
        ? createUndo(node, {
            pause: 60_000,
            invert: ({ change }, before) => ['write', [shared.invertChange(before, change)]],
          })
        : undefined
      const [plain, bound] = document.querySelectorAll(tag)
      plain.value = text
      shared.bindText(bound, { node, undo, select: (state) => state, method: 'write' })
      await Promise.all([node.ready, other.ready])
      const saved = async () => {
        await node.settled()
        await other.read()
        return shared.plainText(other.getState())
      }
      const remote = async (at, insert, count = 0) => {
        const old = await saved()
        const view = { revision: JSON.parse(other.getState().history ?? '[0]')[0], seen: [] }
        await other.perform('write', [
          {
            id: `${Math.random()}`,
            steps: [
              {
                length: old.length,
                at,
                remove: old.slice(at, at + count),
                insert,
                before: '',
                after: '',
                view,
              },
            ],
          },
        ])
        await node.read()
      }
      const look = async ({ id }) => {
        const field = document.getElementById(id)
        await new Promise(requestAnimationFrame)
        const {
          value,
          selectionStart: start,
          selectionEnd: end,
          selectionDirection,
          scrollTop,
          scrollLeft,
        } = field
        return {
          value,
          start,
          end,
          isBackward: start < end && selectionDirection === 'backward',
          scrollTop,
          scrollLeft,
          hasFocus: document.activeElement === field,
        }
      }
      Object.assign(globalThis, { saved, remote, look })
    },
    [tag, text, hasUndo, `fields-${++clusters}`],
  )
  const press = async (...chords) => {
    for (const chord of chords) await page.keyboard.press(forPlatform(chord))
  }
  const select = (start, end = start) =>
    page.evaluate(`bound.focus(), bound.setSelectionRange(${start}, ${end})`)
  const both = () => page.evaluate('saved().then((text) => [bound.value, text])')
  return {
    page,
    press,
    select,
    expect: async (text) => assert.deepEqual(await both(), [text, text]),
  }
}

const MOVES = [
  'ArrowLeft',
  'ArrowRight',
  'Home',
  'End',
  'Control+ArrowLeft',
  'Control+End',
  'Control+Home',
  'Shift+ArrowLeft',
  'Shift+Home',
  'Control+Shift+ArrowRight',
]
const EDITS = [
  ...'aaabb ',
  'Backspace',
  'Delete',
  'Control+Backspace',
  'Control+c',
  'Control+x',
  'Control+v',
]
const invent = (random, tag) =>
  Array.from({ length: 50 }, () =>
    random.pick(
      random.chance(1, 3) ? [...MOVES, 'ArrowUp'] : [...EDITS, tag === 'input' ? 'c' : 'Enter'],
    ),
  )
const TEXTS = {
  input: 'aa bb aab 😀 one two three four five six',
  textarea: 'aa bb\naab 😀\none\ntwo\nthree\nfour five six seven eight\n',
}

for (const [tag, text] of Object.entries(TEXTS)) {
  for (let seed = 1; seed <= Math.min(ROUNDS, 5); seed++) {
    it(`${tag}, seed ${seed}: has the value, selection and scroll position of a plain field after each key`, async (t) => {
      const { page, press, expect } = await open(t, tag, text)
      const keys = [
        'Control+Home',
        'Shift+ArrowRight',
        'Control+c',
        ...invent(new Random(seed), tag),
      ]
      const looks = {}
      for (const id of ['plain', 'bound']) {
        await page.evaluate(`${id}.focus()`)
        looks[id] = []
        for (const key of keys) {
          await press(key)
          looks[id].push({ key, ...(await page.evaluate(`look(${id})`)) })
        }
      }
      assert.deepEqual(looks.bound, looks.plain)
      const { value } = looks.plain.at(-1)
      await expect(value)
      await press(...keys.map(() => 'Control+z'))
      await expect(text)
      await press(...keys.map((_, i) => (i % 2 ? 'Control+y' : 'Control+Shift+z')))
      await expect(value)
    })

    it(`${tag}, seed ${seed}: remote edits keep the user's place, and undo reverts only the user's own`, async (t) => {
      const { page, press, expect } = await open(t, tag, text)
      const random = new Random(seed)
      const own = (text) => text.replace(/\d/g, '')
      const keys = invent(random, tag).filter((key) => !/Control\+[cxv]/.test(key))
      await page.evaluate('bound.focus()')
      for (const key of keys) {
        await press(key)
        const before = await page.evaluate('look(bound)')
        const [value, digit] = [[...before.value], `${random.below(10)}`]
        const at = value.slice(0, random.between(0, value.length)).join('').length
        await page.evaluate(`remote(${at}, '${digit}')`)
        const after = await page.evaluate('look(bound)')
        const shift = (offset) => offset + (at < offset ? 1 : 0)
        assert.deepEqual(
          after,
          {
            ...before,
            value: before.value.slice(0, at) + digit + before.value.slice(at),
            start: shift(before.start),
            end: shift(before.end),
          },
          key,
        )
      }
      await press(...keys.map(() => 'Control+z'))
      const [value] = await page.evaluate('saved().then((text) => [text])')
      assert.deepEqual([own(value), value.length - own(value).length], [text, keys.length])
      await expect(value)
    })
  }
}

it('a form reset and a script that sets the value delete nothing', async (t) => {
  const { page, press, select, expect } = await open(t, 'textarea', 'keep this')
  await select(4)
  await page.evaluate('bound.form.reset()')
  await press('1')
  await expect('keep1 this')
  await page.click('button')
  assert.equal((await page.evaluate('look(bound)')).value, 'keep1 this')
  await select(5)
  await page.evaluate("bound.value = ''")
  await press('2')
  await expect('keep12 this')
  await page.evaluate("bound.value = 'other', bound.blur()")
  await expect('keep12 this')
  // As a password manager does.
  await page.evaluate(
    "bound.value = 'filled', void bound.dispatchEvent(new Event('input', { bubbles: true }))",
  )
  await expect('filled')
})

it(
  'the value that a browser restores is not an edit',
  leftOut({ others: 'the test needs Playwright’s routes' }),
  async (t) => {
    const context = await browser.newContext()
    t.after(() => context.close())
    const page = await context.newPage()
    // The field is bound before the browser restores it, at the end of the document.
    const body = `<input id="bound"><script>
    globalThis.edits = []
    let text = sessionStorage.text ?? ''
    const node = { on: () => () => {}, getState: () => text, getProvisionalState: () => text, status: () => ({ connected: true }) }
    node.perform = async (_, [edit]) => {
      edits.push(edit)
      text = bound.value
    }
    addEventListener('pageshow', () => (globalThis.restored = bound.value))
    text_.bindText(bound, { node, select: (state) => state, method: 'write' })
  </script>`
    const { buildSync } = await import('esbuild')
    const [{ text: script }] = buildSync({
      entryPoints: [`${process.env.CONFLUX_PACKAGE}/text.js`],
      bundle: true,
      globalName: 'text_',
      write: false,
    }).outputFiles
    const origin = await serve(t, import.meta.dirname, {
      '/restored.html': `<!doctype html><script>${script}</script>${body}`,
    })
    await page.goto(`${origin}/restored.html`)
    await page.fill('input', 'stale')
    await page.evaluate("sessionStorage.text = 'current'")
    await page.goto(origin)
    await page.goBack()
    await page.waitForFunction('globalThis.restored')
    assert.deepEqual(await page.evaluate('[restored, bound.value, edits]'), [
      'stale',
      'current',
      [],
    ])
  },
)

it('a remote edit leaves the focus in another field, also where setSelectionRange takes it, as in older Safari', async (t) => {
  const { page, select, expect } = await open(t, 'input', 'text')
  await select(2)
  await page.evaluate('plain.focus(), void (bound.setSelectionRange = () => bound.focus())')
  await page.evaluate("remote(0, 'new ')")
  await expect('new text')
  assert.equal(await page.evaluate('document.activeElement.id'), 'plain')
})

for (const hasUndo of [false, true]) {
  it(`undoes ${hasUndo ? 'with' : 'without'} the option \`undo\`, once for each command`, async (t) => {
    const { page, press, select, expect } = await open(
      t,
      'textarea',
      'Keep this sentence.',
      hasUndo,
    )
    await select(5, 19)
    await press('Backspace')
    await page.evaluate("remote(0, '# ')")
    for (const [command, text] of [
      ['Control+z', '# Keep this sentence.'],
      ['Control+y', '# Keep '],
    ]) {
      await press(command)
      await expect(text)
    }
    // As the Edit menu does.
    await page.evaluate(
      "void bound.dispatchEvent(new InputEvent('beforeinput', { inputType: 'historyUndo', cancelable: true }))",
    )
    await expect('# Keep this sentence.')
    await page.evaluate("addEventListener('keydown', (event) => event.preventDefault())")
    await press('Control+y')
    await expect('# Keep this sentence.')
  })
}
