// An ordinary field on a `text` never deletes characters that it has not shown. `CONFLUX_SEEDS` says
// how many random runs each framework and store gets.
import assert from 'node:assert/strict'
import { after, describe, it } from 'node:test'
import { Random } from '../package-sim/random.mjs'
import { openModule } from './framework-page.mjs'
import { launch, leftOut } from './support.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 1)
const STEPS = 8
const LETTERS =
  'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789' +
  'αβγδεζηθικλμνξοπρστυφχψωбвгджзийклмнптфцчшщъыьэюя'
const FRAMEWORKS = ['React', 'Vue', 'Svelte', 'Solid', 'plain DOM']
const STORES = ['document', 'Jotai', 'Pinia', 'a Svelte store', 'Redux', 'Zustand']
/** The stores that have a hook or binding of their own. */
const OWN_VIEWS = {
  React: ['document', 'Jotai', 'Redux', 'Zustand'],
  Vue: ['document', 'Pinia'],
  Svelte: ['document', 'a Svelte store'],
  Solid: ['document'],
}
const NEEDS_IME = leftOut({ others: 'only Chromium lets a test compose' })

const browser = await launch()
after(() => browser.close())
const page = await openModule({ after }, browser, "export * from './ordinary/page.js'")
const { keyboard } = page
const ime = NEEDS_IME.skip ? undefined : await page.context().newCDPSession(page)

const run = (code, ...args) => page.evaluate(`(${code})(...${JSON.stringify(args)})`)
const compose = (text) =>
  ime.send('Input.imeSetComposition', {
    text,
    selectionStart: text.length,
    selectionEnd: text.length,
  })
const select = (start, end = start) =>
  run('(...range) => field.setSelectionRange(...range)', start, end)
const bobSets = (text) => run('(text) => (bob.set(text), settle())', text)
const assertText = async (text) => assert.deepEqual(await run('settle'), [text, text])

/** Types at random while Bob edits. Every letter is unique, so the result tells whose it is. */
const typeAtRandom = async (random, [framework, store, isOwn], isComposing) => {
  let count = 0
  const letters = (length) => LETTERS.slice(count, (count += length))
  const first = letters(6)
  await run('connect', store, first)
  await run('show', framework, store, isOwn)
  const bobsEdits = []
  const bobEdits = async (shouldArrive) => {
    const insert = random.chance(1, 5) ? '' : letters(random.between(1, 2))
    const edit = `async (place, insert, shouldArrive) => {
      const text = bob.get()
      const at = Math.floor(place * (text.length + 1))
      const next = text.slice(0, at) + insert + text.slice(insert ? at : at + 1)
      bob.set(next)
      if (shouldArrive) await settle()
      return [text, next]
    }`
    bobsEdits.push(await run(edit, random.below(100) / 100, insert, shouldArrive))
  }

  for (let step = 0; step < STEPS; step++) {
    await run('setLate', step === 0 || random.chance(2, 3))
    if (step === 0 || random.chance(2, 3)) await bobEdits(step === 0 || random.chance(1, 2))
    const at = Math.floor((random.below(100) / 100) * ((await run('() => field.value.length')) + 1))
    await select(at, at + (random.chance(1, 5) ? 2 : 0))
    if (isComposing && (step === 0 || random.chance(2, 3))) {
      await compose(letters(1))
      await bobEdits(step === 0 || random.chance(1, 2))
      await compose(letters(2))
      if (random.chance(1, 2)) await bobEdits(true)
      await keyboard.insertText(letters(2))
    } else if (random.chance(1, 4)) await keyboard.press('Backspace')
    else for (const letter of letters(random.between(1, 3))) await keyboard.insertText(letter)
  }

  await run('setLate', false)
  const [text, bobsText] = await run('settle')
  assert.equal(bobsText, text)
  const edits = [['', first], ...bobsEdits, ...(await run('() => inputs'))]
  const lettersOnlyIn = (one, other) => [...one].filter((it) => !other.includes(it))
  const added = edits.flatMap(([before, after]) => lettersOnlyIn(after, before))
  const deleted = edits.flatMap(([before, after]) => lettersOnlyIn(before, after))
  const expected = lettersOnlyIn(added, deleted)
  const trace = `${edits.map((edit) => edit.join(' > ')).join('\n')}\nresult ${text}`
  assert.equal(lettersOnlyIn(expected, text).join(''), '', `lost letters\n${trace}`)
  assert.equal(text.length, expected.length, `extra letters\n${trace}`)
  const lettersAlsoIn = (one, other) => [...one].filter((it) => other.includes(it)).join('')
  for (const [, seen] of edits)
    assert.equal(lettersAlsoIn(text, seen), lettersAlsoIn(seen, text), `wrong order\n${trace}`)
  await page.waitForFunction('field.value === ann.get()')
}

const cases = [
  ...FRAMEWORKS.flatMap((framework) => STORES.map((store) => [framework, store, false])),
  ...Object.entries(OWN_VIEWS).flatMap(([name, stores]) => stores.map((it) => [name, it, true])),
  ['plain DOM', 'a store that notifies late', false],
]
for (const isComposing of [false, true]) {
  const name = `random typing ${isComposing ? 'with' : 'without'} an input method`
  describe(name, isComposing ? NEEDS_IME : {}, () => {
    for (const [i, [framework, store, isOwn]] of cases.entries()) {
      it(`${framework} and ${store}, ${isOwn ? 'with its own binding' : 'rendered late'}`, async () => {
        for (let seed = 1; seed <= SEEDS; seed++) {
          await typeAtRandom(new Random(seed * 1000 + i), cases[i], isComposing).catch((error) => {
            throw new Error(`seed ${seed}: ${error.message}`, { cause: error })
          })
        }
      })
    }
  })
}

it('Vue keeps the stored text that loads during a composition', NEEDS_IME, async () => {
  await run('connectLate', 'Plan')
  await run('show', 'Vue', 'document', true)
  await compose('h')
  await run('load')
  await page.waitForFunction("ann.get() === 'Plan'")
  await keyboard.insertText('hey ')
  assert.equal(await run('ann.get'), 'hey Plan')
})

describe('a field that is never rendered again', () => {
  /** `handler` is the code of the field's `input` listener. */
  const open = async (
    text,
    { tag = 'input', handler = 'ann.set(field.value)', value = text } = {},
  ) => {
    await run('connect', 'document', text)
    await addField({ tag, handler, value })
  }
  const addField = ({ tag = 'input', handler = 'ann.set(field.value)', value }) =>
    run(
      `(tag, value) => {
        // A shadow root hides the field from the event's \`target\`.
        const root = document.body.appendChild(document.createElement('div')).attachShadow({ mode: 'open' })
        const field = (globalThis.field = root.appendChild(document.createElement(tag)))
        field.value = value
        field.oninput = async () => { ${handler} }
        field.focus()
        field.setSelectionRange(value.length, value.length)
      }`,
      tag,
      value,
    )

  it('keeps each key in its place inside a word that Bob edits', async () => {
    await open('aa')
    await bobSets('1aa')
    await select(1)
    await keyboard.type('ab')
    await assertText('1aaba')
    await bobSets('1aaba2')
    await keyboard.type('cd')
    await keyboard.press('Backspace')
    await assertText('1aabca2')
  })

  it('merges with what Bob wrote before it had the focus', async () => {
    await run('connect', 'document', 'Plan')
    await bobSets('Our Plan')
    await addField({ value: 'Plan' })
    await keyboard.type('s')
    await assertText('Our Plans')
  })

  it('merges if both users start an empty text', async () => {
    await open('')
    await bobSets('Bob')
    await keyboard.type('Ann ')
    await assertText('Ann Bob')
  })

  it('deletes only what it shows', async () => {
    await open('one two')
    await bobSets('one and two')
    await select(0, 7)
    await keyboard.press('Backspace')
    await assertText('and ')
  })

  it('changes nothing by deleting what Bob has deleted', async () => {
    await open('abc')
    await bobSets('1abc')
    await bobSets('1ab')
    await keyboard.press('Backspace')
    await assertText('1ab')
  })

  it("is one undo step, which keeps Bob's characters", async () => {
    await open('Plan')
    await bobSets('Our Plan')
    await keyboard.insertText('s')
    await assertText('Our Plans')
    await run('ann.undo')
    await assertText('Our Plan')
  })

  it('merges offline, with what Bob wrote before and during the outage', async () => {
    await open('Plan')
    await bobSets('Our Plan')
    await run('() => ann.board.node.simulate({ isolated: true })')
    await run("() => bob.set('Our big Plan')")
    await keyboard.type('s for x')
    await keyboard.press('Backspace')
    await keyboard.type('May')
    assert.deepEqual(await run('() => [ann.get(), bob.get()]'), [
      'Our Plans for May',
      'Our big Plan',
    ])
    await run('() => ann.board.node.simulate({ isolated: false })')
    await assertText('Our big Plans for May')
  })

  it('merges a text with CRLF, and normalizes it as without Bob', async () => {
    await open('a\r\nb', { tag: 'textarea' })
    await bobSets('1a\r\nb')
    await keyboard.type('cd')
    await assertText('1a\nbcd')
  })

  it('merges the value that its handler has formatted', async () => {
    await open('AB', { handler: 'ann.set((field.value = field.value.toUpperCase()))' })
    await bobSets('1AB')
    await keyboard.type('cd')
    await assertText('1ABCD')
  })

  it('keeps both keys if the app puts the old value back between them', async () => {
    await open('Plan', { handler: "ann.set(field.value); field.value = 'Plan'" })
    await bobSets('Our Plan')
    await keyboard.type('ss')
    await assertText('Our Planss')
  })

  it('includes the inputs that its handler has skipped or trimmed', async () => {
    await open('ax', { handler: 'ann.set(field.value.trim())' })
    await keyboard.press('Backspace')
    await assertText('a')
    await keyboard.type(' bc')
    await assertText('a bc')
    await keyboard.press('Backspace')
    await keyboard.press('Backspace')
    await bobSets('1a')
    await keyboard.type('d')
    await assertText('1a d')
  })

  it('deletes what the user has deleted in a skipped input', async () => {
    await open('ab', { handler: 'if (field.value.length > 2) ann.set(field.value)' })
    await keyboard.type('c')
    await keyboard.press('Backspace')
    await keyboard.type('d')
    await assertText('abd')
  })

  it('does not repeat an input that the app has written late', async () => {
    await open('ab', { handler: "if (field.value.endsWith('.')) ann.set(field.value)" })
    await keyboard.type('c')
    await run('() => (ann.set(field.value), settle())')
    await bobSets('1abc')
    await keyboard.type('d.')
    await assertText('1abcd.')
  })

  it('does not repeat the input that has created its item', async () => {
    await open('', { handler: 'ann.board.set({ cell: { text: field.value } })' })
    await keyboard.type('a')
    await run('settle')
    await page.waitForFunction('bob.board.get().cell')
    await run("() => bob.board.set({ cell: { text: '1a' } })")
    await page.waitForFunction("ann.board.get().cell.text === '1a'")
    await keyboard.type('b')
    await page.waitForFunction("bob.board.get().cell.text !== '1a'")
    assert.equal(await run('() => bob.board.get().cell.text'), '1ab')
  })

  it('stays exact for more edits than the history keeps', async () => {
    await open('abc')
    await bobSets('1abc')
    await bobSets('1abc2')
    await select(1)
    await run(`async () => {
      const options = { inputType: 'insertText', bubbles: true, composed: true }
      for (let i = 0; i < 210; i++) {
        field.dispatchEvent(new InputEvent('beforeinput', options))
        field.setRangeText('x', i + 1, i + 1, 'end')
        field.dispatchEvent(new InputEvent('input', options))
        await Promise.resolve().then(ann.board.settled)
      }
    }`)
    await assertText(`1a${'x'.repeat(210)}bc2`)
  })

  it('inserts once if two listeners write the value', async () => {
    await open('Plan')
    await run("() => field.addEventListener('input', () => ann.set(field.value))")
    await bobSets('Our Plan')
    await keyboard.type('s')
    await assertText('Our Plans')
  })

  it('merges several inputs that a script dispatches at once', async () => {
    await open('Plan')
    await bobSets('Our Plan')
    await run(`() => {
      const options = { inputType: 'insertText', bubbles: true, composed: true }
      for (const key of 'ned') {
        field.dispatchEvent(new InputEvent('beforeinput', options))
        field.value += key
        field.dispatchEvent(new InputEvent('input', options))
      }
    }`)
    await assertText('Our Planned')
  })

  it('does not merge an edit again that a bound field has merged', NEEDS_IME, async () => {
    await open('Plan ', { handler: '' })
    await run(`() => {
      bindText(field, ann.board, 'text')
      field.addEventListener('input', () => ann.set(field.value))
    }`)
    await compose('h')
    await bobSets('Our Plan h')
    await compose('he')
    await keyboard.insertText('hey')
    await assertText('Our Plan hey')
  })

  describe('still replaces the text', () => {
    it('if it has never shown that text', async () => {
      await open('Plan', { handler: 'ann.board.set({ text: field.value, copy: field.value })' })
      await bobSets('Our Plan')
      await keyboard.type('s')
      await assertText('Our Plans')
      assert.equal(await run('() => bob.board.get().copy'), 'Plans')
    })

    it('once after a rejection, because it still has the rejected input', async () => {
      await open('Item ')
      await keyboard.type('#')
      await assertText('Item ')
      await keyboard.type('1')
      await assertText('Item #1')
      await bobSets('An Item #1')
      await keyboard.type('2')
      await assertText('An Item #12')
    })

    it('if it opens empty', async () => {
      await run('connect', 'document', '')
      await bobSets('Old name')
      await addField({ value: '' })
      await keyboard.type('New')
      await assertText('New')
    })

    it('after the app has emptied it', async () => {
      await open('')
      await keyboard.type('a')
      await run("() => (field.value = '')")
      await keyboard.type('b')
      await assertText('b')
    })

    it('with another string than its value', async () => {
      await open('Plan', { handler: 'ann.set(`${field.value}!`)' })
      await bobSets('Our Plan')
      await keyboard.type('s')
      await assertText('Plans!')
    })

    it('after its event', async () => {
      await open('Plan', { handler: '' })
      await bobSets('Our Plan')
      await keyboard.type('s')
      await run('() => ann.set(field.value)')
      await assertText('Plans')
    })

    it("after a script's `input` event, whose base is unknown", async () => {
      await open('Plan')
      // This key has a `beforeinput` event, but changes nothing.
      await keyboard.press('Delete')
      await bobSets('Our Plan')
      await run(`() => {
        field.value = 'Our Plan!'
        field.dispatchEvent(new Event('input', { bubbles: true, composed: true }))
      }`)
      await assertText('Our Plan!')
    })
  })
})
