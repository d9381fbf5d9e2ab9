// A key in a long text: what it costs, counted with V8's coverage counters, and that the shortcuts
// give the results of plain loops. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { count } from './block-count.mjs'

const { align, splitsPair } = await import('../../www/package/addons/text/align.js')
const { diff, stepIn } = await import('../../www/package/addons/text/edits.js')
const { fingerprint } = await import('../../www/package/sync/merge/identity.js')
const { openDocuments } = await import('./documents.mjs')
const { generator } = await import('./random-edits.mjs')
const { fieldAt } = await import('./text-field.mjs')

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 1)

const TYPISTS = {
  'a bound field'(page, at) {
    const field = fieldAt(page, 'text').setSelectionRange(at)
    return () => field.type('x')
  },
  '`set`': (page, at) => () => page.set('text', (text) => `${text.slice(0, at)}x${text.slice(at)}`),
}

for (const [name, createTypist] of Object.entries(TYPISTS)) {
  it(`a key through ${name} visits each character once, to hash the new text`, async (t) => {
    const workOf = async (length) => {
      const rules = { initial: { text: '' }, merge: { text: { kind: 'text' } } }
      const { ann } = await openDocuments(t, rules)
      ann.set('text', 'some words'.repeat(length / 10))
      const type = createTypist(ann, length / 2)
      const works = []
      for (let i = 0; i < 5; i++) {
        await ann.settled()
        await count()
        type()
        await ann.settled()
        works.push(await count())
      }
      assert.equal(ann.getState().text.length, length + 5)
      return Math.min(...works.slice(1))
    }
    const visits = ((await workOf(101_000)) - (await workOf(1000))) / 100_000
    assert.ok(visits < 1.2, `${visits} blocks for each character`)
  })
}

const PIECES = [
  'a',
  'a',
  'a',
  ' ',
  '\r\n',
  '\r',
  '\n',
  '"',
  '😀',
  '😁',
  '🨀',
  '\ud83d',
  'e\u0301',
  '👩‍👧',
]

/** Pairs of similar texts, short and long. */
function* pairs() {
  for (let seed = 1; seed <= SEEDS; seed++) {
    const random = generator(seed)
    const pieces = (most, kinds) =>
      Array.from({ length: random(most) }, () => PIECES[random(kinds)]).join('')
    for (let i = 0; i < 2000; i++) {
      const kinds = random(4) ? PIECES.length : 4
      const from = pieces(random(2) ? 8 : 400, kinds)
      const at = random(from.length + 1)
      const to = from.slice(0, at) + pieces(3, kinds) + from.slice(at + random(2) * random(4))
      yield [from, to, random(to.length + 2)]
    }
  }
}

const countWhile = (max, passes) => {
  let n = 0
  while (n < max && passes(n)) n++
  return n
}

it('`diff` and `align` find what a comparison of each character finds', () => {
  for (const [from, to, caret] of pairs()) {
    const shorter = Math.min(from.length, to.length)
    const prefix = (max) => countWhile(max, (n) => from[n] === to[n])
    const suffix = (max) => countWhile(max, (n) => from.at(-1 - n) === to.at(-1 - n))
    let start = prefix(shorter - suffix(Math.min(shorter, to.length - caret)))
    if (splitsPair(from, start)) start--
    let tail = suffix(shorter - start)
    if (splitsPair(from, from.length - tail)) tail--
    const step = stepIn(from, start, from.length - tail, to.slice(start, to.length - tail))
    assert.deepEqual(diff(from, to, caret), step, JSON.stringify([from, to, caret]))

    const [short, long] = from.length < to.length ? [from, to] : [to, from]
    const same = prefix(shorter) - Number(splitsPair(long, prefix(shorter)))
    if (!long.endsWith(short.slice(same))) continue
    const lengths = align(from, to).map(({ length }) => length)
    assert.deepEqual(lengths, [same, long.length - shorter, shorter - same])
  }
})

it('a text has the same fingerprint whatever was hashed before', () => {
  const reference = (value) => {
    const json = JSON.stringify(value)
    let [low, high] = [0x811c9dc5, json.length]
    for (let i = 0; i < json.length; i++) {
      low = Math.imul(low ^ json.charCodeAt(i), 0x01000193)
      high = Math.imul(high ^ json.charCodeAt(i), 0x5bd1e995)
      high ^= high >>> 15
    }
    return ((high >>> 11) * 2 ** 32 + (low >>> 0)).toString(36)
  }
  for (const [from, to] of pairs())
    for (const value of [from, to, from, [to], to])
      assert.equal(fingerprint(value), reference(value))
})
