// A bound text field against a plain one, with real keys. `CONFLUX_ENGINE` selects the browser, and
// `CONFLUX_ROUNDS` the number of seeds.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { Random } from '../package-sim/random.mjs'
import { serve } from './static.mjs'
import { ROUNDS, engine, leftOut, openSite } from './support.mjs'
import { launchWebKit } from './webdriver.mjs'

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

/** Firefox finishes the scrolling for these keys some frames later. */
const SCROLLED = {
  'Control+Home': 'document.activeElement.scrollTop === 0',
  'Control+End': 'document.activeElement.scrollTop === document.activeElement.scrollTopMax',
}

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
      /** Makes replacements `[at, insert, count]` in one edit, each in the result of the last. */
      const remoteAll = async (replacements) => {
        let old = await saved()
        const view = { revision: JSON.parse(other.getState().history ?? '[0]')[0], seen: [] }
        const steps = replacements.map(([at, insert, count = 0]) => {
          const [length, remove] = [old.length, old.slice(at, at + count)]
          old = old.slice(0, at) + insert + old.slice(at + count)
          return { length, at, remove, insert, before: '', after: '', view }
        })
        await other.perform('write', [{ id: Math.random().toString(36).slice(2), steps }])
        await node.read()
      }
      const remote = (...replacement) => remoteAll([replacement])
      /** The scroll size of a field with this value. */
      const measure = (value) => {
        plain.value = value
        return { scrollTop: plain.scrollHeight, scrollLeft: plain.scrollWidth }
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
      Object.assign(globalThis, { saved, remote, remoteAll, measure, look, undo })
    },
    [tag, text, hasUndo, `fields-${++clusters}`],
  )
  const press = async (...chords) => {
    for (const chord of chords) {
      await page.keyboard.press(forPlatform(chord))
      if (engine === 'firefox' && SCROLLED[chord]) await page.waitForFunction(SCROLLED[chord])
    }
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
        // The view stays, or follows its text if the digit is before it.
        const [old, grown] = await page.evaluate(
          (values) => values.map(globalThis.measure),
          [before.value, after.value],
        )
        const axis = tag === 'input' ? 'scrollLeft' : 'scrollTop'
        const hasScrolled = before[axis] > 0 && after[axis] !== before[axis]
        assert.deepEqual(
          after,
          {
            ...before,
            value: before.value.slice(0, at) + digit + before.value.slice(at),
            start: shift(before.start),
            end: shift(before.end),
            [axis]: before[axis] + (hasScrolled ? grown[axis] - old[axis] : 0),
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

it('the caret returns to where the user has moved it after a script sets the value', async (t) => {
  const { page, press, select, expect } = await open(t, 'textarea', 'keep this')
  await select(9)
  await press('!', 'Shift+ArrowLeft', 'Control+c')
  for (const [key, text] of [
    ['1', 'k1eep this!'],
    ['Control+v', 'k!1eep this!'],
  ]) {
    await page.evaluate(`new Promise((resolve) => {
      bound.onselectionchange = () => bound.selectionStart === 1 && resolve()
      bound.setSelectionRange(1, 1)
    })`)
    await page.evaluate("bound.value = 'something else'")
    await press(key)
    await expect(text)
  }
})

const LINES = Array.from({ length: 100 }, (_, i) => `line ${i}\n`).join('')
const lineAt = (number) => LINES.indexOf(`line ${number}\n`)

it('textarea: remote edits leave the same lines in view', async (t) => {
  const { page, select } = await open(t, 'textarea', LINES)
  const topLine = async () => {
    await page.evaluate('look(bound)')
    const { value, scrollTop } = await page.evaluate('look(bound)')
    // Each `wide` wraps once.
    return value.replaceAll('wide', '\n').split('\n')[scrollTop / 20]
  }
  const cases = {
    'lines above': [[[0, '\n'.repeat(12)]]],
    'a line break just above': [[[lineAt(40) - 1, '\nnew']]],
    'a line that wraps above': [[[lineAt(3) - 1, ` wide${'_'.repeat(10)}`]]],
    'a deletion that ends at the view': [[[lineAt(30), '', lineAt(40) - lineAt(30)]]],
    'a line break in the first visible line': [[[lineAt(41) - 1, '\nnew']]],
    'lines below': [[[lineAt(60), 'a\nb\n']]],
    'lines above and below at once': [
      [
        [lineAt(80), 'a\n'],
        [lineAt(60), 'b\nc\n'],
        [lineAt(20), '', lineAt(23) - lineAt(20)],
        [lineAt(10), 'd\n'],
      ],
    ],
    'a line added above and one removed below': [
      [
        [lineAt(60), '', lineAt(61) - lineAt(60)],
        [lineAt(10), 'new\n'],
      ],
    ],
    'a deletion of the view': [[[lineAt(30), '', lineAt(70) - lineAt(30)]], 'line 70'],
  }
  // The selection is out of view, because a browser may scroll to it.
  const places = {
    'a caret': () => select(3),
    'a range': () => page.evaluate("bound.focus(), bound.setSelectionRange(1, 3, 'backward')"),
    'no focus': () => page.evaluate('bound.blur()'),
  }
  for (const [name, [replacements, expected = 'line 40']] of Object.entries(cases)) {
    for (const [place, prepare] of Object.entries(places)) {
      await page.evaluate((text) => globalThis.remote(0, text, Infinity), LINES)
      await prepare()
      await page.evaluate('look(bound).then(() => void (bound.scrollTop = 800))')
      await page.evaluate((replacements) => globalThis.remoteAll(replacements), replacements)
      assert.equal(await topLine(), expected, `${name}, with ${place}`)
    }
  }
})

const NEEDS_METRICS = leftOut({ others: 'only Chromium counts layouts' })

it('textarea: a remote key costs a scrolled field one layout', NEEDS_METRICS, async (t) => {
  const { page, select } = await open(t, 'textarea', LINES)
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const layouts = async () => {
    await page.evaluate('look(bound).then(() => look(bound))')
    const { metrics } = await session.send('Performance.getMetrics')
    return metrics.find(({ name }) => name === 'LayoutCount').value
  }
  const places = {
    'no focus': () => {},
    'a caret': () => select(lineAt(41)),
    'a range': () => select(lineAt(41), lineAt(42)),
  }
  for (const [place, prepare] of Object.entries(places)) {
    await prepare()
    await page.evaluate('look(bound).then(() => void (bound.scrollTop = 800))')
    for (const line of [3, 40, 80]) {
      const first = await page.evaluate('look(bound)')
      for (const key of [`${lineAt(line) + 1}, 'x'`, `${lineAt(line) + 1}, '', 1`]) {
        const before = await layouts()
        await page.evaluate(`remote(${key})`)
        assert.equal((await layouts()) - before, 1, `remote(${key}), with ${place}`)
        assert.equal(await page.evaluate('bound.scrollTop'), 800)
      }
      assert.deepEqual(await page.evaluate('look(bound)'), first)
    }
  }
})

it('textarea: a word that stops wrapping above the view leaves the same lines in view', async (t) => {
  const long = ` ${'_'.repeat(16)}`
  const { page } = await open(t, 'textarea', LINES.replace('line 3', `line 3${long}`))
  // At the end, the browser lowers the scroll position when the text shrinks.
  const distanceToEnd = () =>
    page.evaluate('look(bound).then(() => bound.scrollHeight - bound.scrollTop)')
  await page.evaluate('void (bound.scrollTop = bound.scrollHeight - bound.clientHeight - 10)')
  const [distance, top] = [await distanceToEnd(), await page.evaluate('bound.scrollTop')]
  await page.evaluate(`remote(${lineAt(4) - 1}, '', ${long.length})`)
  assert.deepEqual(
    [await distanceToEnd(), await page.evaluate('bound.scrollTop')],
    [distance, top - 20],
  )
})

for (const [direction, letter, sign] of [
  ['ltr', 'a', 1],
  ['rtl', 'א', -1],
]) {
  it(`input, ${direction}: remote edits leave the same characters in view`, async (t) => {
    const { page } = await open(t, 'input', letter.repeat(100))
    const look = () =>
      page.evaluate('look(bound).then(() => bound.scrollWidth - Math.abs(bound.scrollLeft))')
    await page.evaluate(`bound.dir = '${direction}', void (bound.scrollLeft = ${sign * 300})`)
    const distanceToEnd = await look()
    await page.evaluate(`remote(2, ' ${letter} ')`)
    assert.equal(await look(), distanceToEnd)
    const { scrollLeft } = await page.evaluate('look(bound)')
    assert.ok(sign * scrollLeft > 300)
    await page.evaluate(`remote(90, ' ${letter} ')`)
    assert.equal((await page.evaluate('look(bound)')).scrollLeft, scrollLeft)
  })
}

it('the value that a browser restores is not an edit', async (t) => {
  const uncached =
    engine === 'webkit' ? await launchWebKit(['--enable-page-cache=false']) : undefined
  const context = await (uncached ?? browser).newContext()
  t.after(() => context.close().then(() => uncached?.close()))
  const page = await context.newPage()
  // Firefox restores the field when it parses it. Chromium does at the end of the document, when
  // the field is bound.
  const body = `<input id="bound"><script>
    globalThis.edits = []
    let text = sessionStorage.text ?? ''
    const node = { on: () => () => {}, getState: () => text, getProvisionalState: () => text, status: () => ({ connected: true }) }
    node.perform = async (_, [edit]) => {
      edits.push(edit)
      text = bound.value
    }
    // This keeps the page out of Firefox's back/forward cache, so that it loads again.
    navigator.locks.request('page', () => new Promise(() => {}))
    const parsed = bound.value
    addEventListener('pageshow', () => (globalThis.restored = parsed || bound.value))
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
  await page.click('input')
  await page.keyboard.type('stale')
  await page.evaluate("sessionStorage.text = 'current'")
  await page.goto(origin)
  await page.goBack()
  await page.waitForFunction('globalThis.restored')
  assert.deepEqual(await page.evaluate('[restored, bound.value, edits]'), ['stale', 'current', []])
})

it('a remote edit leaves the focus in another field, also where setSelectionRange takes it, as in older Safari', async (t) => {
  const { page, select, expect } = await open(t, 'input', 'text')
  await select(2)
  await page.evaluate(
    'plain.focus(), void (bound.setSelectionRange = bound.setRangeText = () => bound.focus())',
  )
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

  it(`undo and redo restore the selection ${hasUndo ? 'with' : 'without'} the option \`undo\``, async (t) => {
    const text = 'Dear team, see you soon'
    const { page, press, select, expect } = await open(t, 'textarea', text, hasUndo)
    const selection = () => page.evaluate('[bound.selectionStart, bound.selectionEnd]')
    // The selection, the keys, and the selection after them.
    for (const [[start, end], keys, caret] of [
      [[23, 23], [...'est'], 26],
      [[5, 9], [...'tribe'], 10],
      [[12, 12], [...'ee'], 14],
      [[9, 9], ['Backspace', 'Backspace'], 7],
      [[5, 5], ['Delete', 'Delete'], 5],
    ]) {
      await select(start, end)
      await press(...keys, 'Home')
      await page.evaluate("remote(0, '# ')")
      await press('Control+z')
      await expect(`# ${text}`)
      assert.deepEqual(await selection(), [start + 2, end + 2], `undo of ${keys}`)
      // An app also calls its history itself.
      await press('Home')
      await (hasUndo ? page.evaluate('undo.redo()') : press('Control+y'))
      assert.deepEqual(await selection(), [caret + 2, caret + 2], `redo of ${keys}`)
      await press('Control+z')
      await page.evaluate("remote(0, '', 2)")
    }
  })

  it(`undo scrolls to its change ${hasUndo ? 'with' : 'without'} the option \`undo\``, async (t) => {
    const { page, press, select, expect } = await open(t, 'textarea', LINES, hasUndo)
    await select(lineAt(50))
    await press('x', 'Control+Home')
    await page.waitForFunction('bound.scrollTop < 20')
    await press('Control+z')
    await expect(LINES)
    const { start, scrollTop } = await page.evaluate('look(bound)')
    assert.equal(start, lineAt(50))
    assert.ok(scrollTop > 48 * 20 && scrollTop <= 50 * 20, `line 50 is in view at ${scrollTop}`)
  })
}
