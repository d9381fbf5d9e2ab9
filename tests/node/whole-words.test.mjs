// Two users change a `text` at once with `set`, so the page has to find out what has changed.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { rangesBetween, stepsOf } from '../../www/package/addons/text/ranges.js'
import { concurrently, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { fieldAt } from './text-field.mjs'

const open = (t, text) => openDocuments(t, { initial: { text }, merge: { text: { kind: 'text' } } })

/** The text after both edits. Bob's is committed last. */
const merge = async (t, text, ofAnn, ofBob) => {
  const { ann, bob } = await open(t, text)
  await concurrently(ann, bob, () => [ann.set('text', ofAnn), bob.set('text', ofBob)])
  assert.deepEqual([bob.get(), bob.rejected], [ann.get(), []])
  return ann.get().text
}

/** What each step of a `set` removes and inserts. */
const stepsBetween = (from, to) =>
  stepsOf(from, to, rangesBetween(from, to)).map(({ remove, insert }) => [remove, insert])

describe('two users who replace a word get both words', () => {
  const cases = {
    English: ['meet on _ please', 'Monday', 'Tuesday', 'Friday'],
    'the same beginning': ['_', 'contact', 'context', 'content'],
    numbers: ['pay _ now', '1,250.00', '1,350.00', '1,290.00'],
    Hebrew: ['ניפגש ביום _ בבוקר', 'ראשון', 'שלישי', 'חמישי'],
    Arabic: ['نلتقي يوم _ صباحا', 'الاثنين', 'الخميس', 'الجمعة'],
    Hindi: ['हम _ को मिलेंगे', 'सोमवार', 'मंगलवार', 'शुक्रवार'],
    Korean: ['우리는 _ 만나요', '월요일에', '화요일에', '금요일에'],
    Chinese: ['我们_见面', '星期一', '星期二', '星期五'],
    Japanese: ['会議は_です', '月曜日', '火曜日', '金曜日'],
    Thai: ['ฉันชอบ_มาก', 'แมว', 'แมลง', 'แมงมุม'],
    'combining marks': ['a _ b', 'cafe\u0301', 'cafe\u0300', 'cafe\u0302'],
    'skin tones': ['ok_!', '👍🏻', '👍🏽', '👍🏿'],
    flags: ['🇫🇷_🇮🇹', '🇩🇪', '🇩🇰', '🇩🇿'],
    'joined emoji': ['a _', '👩‍🔬', '👩‍🚀', '👨‍🔬'],
  }
  for (const [name, [sentence, old, first, second]] of Object.entries(cases)) {
    it(name, async (t) => {
      const texts = [old, first, second].map((word) => sentence.replace('_', word))
      assert.equal(await merge(t, ...texts), sentence.replace('_', second + first))
    })
  }
})

it('a sentence without spaces is not one word', async (t) => {
  const merged = await merge(
    t,
    '我们星期一在北京见面',
    '我们星期二在北京见面',
    '我们星期一在南京见面',
  )
  assert.equal(merged, '我们星期二在南京见面')
})

it('a removal and an insertion in different parts of a word replace it', () => {
  assert.deepEqual(stepsBetween('会議は月曜日です', '会議は曜日付です'), [['月曜日', '曜日付']])
})

it('typing and deleting stay exact, also beside a replacement', async (t) => {
  assert.equal(await merge(t, 'Mondy', 'Monday', 'ondy'), 'onday')
  assert.deepEqual(stepsBetween('cat or Monday and dogs', 'cart or Friday and dog'), [
    ['', 'r'],
    ['Monday', 'Friday'],
    ['s', ''],
  ])
})

it('a bound field replaces exactly what was selected', async (t) => {
  const { ann, bob } = await open(t, 'Monday')
  const [mine, other] = [ann, bob].map((page) => fieldAt(page, 'text'))
  await concurrently(ann, bob, () => {
    mine.setSelectionRange(0, 1).paste('m')
    other.setSelectionRange(5, 6).paste('Y')
  })
  assert.equal(ann.get().text, 'mondaY')
})

it('a long run of letters is no word', () => {
  const half = 'x'.repeat(100)
  assert.deepEqual(stepsBetween(`${half}a${half}`, `${half}b${half}`), [['a', 'b']])
})

it('a browser without `Intl.Segmenter` finds the words of scripts with spaces', (t) => {
  const { Segmenter } = Intl
  t.after(() => (Intl.Segmenter = Segmenter))
  Intl.Segmenter = undefined
  assert.deepEqual(stepsBetween('हम सोमवार को', 'हम मंगलवार को'), [['सोमवार', 'मंगलवार']])
})

it('a Node.js with small ICU never calls `Intl.Segmenter`, which crashes there', (t) => {
  const config = Object.getOwnPropertyDescriptor(process, 'config')
  t.after(() => Object.defineProperty(process, 'config', config))
  Object.defineProperty(process, 'config', { value: { variables: { icu_small: true } } })
  t.mock.method(Intl.Segmenter.prototype, 'segment', () => assert.fail('a segmentation fault'))
  assert.deepEqual(stepsBetween('on Monday', 'on Tuesday'), [['Monday', 'Tuesday']])
})

describe('a Windows line break', () => {
  it('stays whole if it is created while somebody types at the end of the line', async (t) => {
    const texts = ['one\r\ntwo', 'one!\ntwo']
    for (const edits of [texts, texts.toReversed()])
      assert.match(await merge(t, 'one\ntwo', ...edits), /^one!?\r\n!?two$/)
  })

  it('is not doubled by two fields that drop its `\\r`', async (t) => {
    assert.equal(await merge(t, 'one\r\ntwo', 'ones\ntwo', 'one!\ntwo'), 'one!s\ntwo')
  })
})

it('random edits give their text, and never insert inside a line break', () => {
  const random = generator(1)
  const parts = ['\r\n', '\r\n', '\n', '\r', ' ', 'a', 'b', 'day', '星期', '一', '👍', '🏽']
  const some = (length) => Array.from({ length }, () => parts[random(parts.length)])
  for (let round = 0; round < 3000; round++) {
    const old = some(random(12))
    const from = old.join('')
    const to = old.flatMap((part) => (random(4) ? part : some(random(3)))).join('')
    const message = JSON.stringify([from, to])
    let text = from
    for (const { at, remove, insert } of stepsOf(from, to, rangesBetween(from, to))) {
      const start = at + from.length - text.length
      const isInside = [from[start - 1] + from[start], to[at - 1] + to[at]].includes('\r\n')
      assert.ok(!(insert && isInside), message)
      text = text.slice(0, at) + insert + text.slice(at + remove.length)
      assert.ok(text.isWellFormed(), message)
    }
    assert.equal(text, to, message)
  }
})
