// Three clients type and delete in one text, with random latency and outages. Every character is
// unique, so its fate can be checked. The seed decides the keystrokes and how long messages are
// held. `CONFLUX_SEEDS=100` runs more.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { Random } from '../package-sim/random.mjs'
import { imported as conflux } from './support.mjs'
import { Field, app, text } from './text-field.mjs'

const CHARACTERS = 10_000
/** Every third is a surrogate pair, starting with the emoji. */
const character = (n) => String.fromCodePoint(n % 3 ? 0x4e00 + n : 0x1f300 + n / 3)

/** Asserts that the characters that are in both texts have the same order. */
const assertSameOrder = (earlier, later) => {
  const common = (one, other) => [...one].filter(Set.prototype.has, new Set(other)).join('')
  assert.equal(common(earlier, later), common(later, earlier))
}

/** Asserts that the caret has the same characters on each side, of those that are in both texts. */
const assertSameCaret = ([value, caret], field) => {
  const [left, right] = [
    field.value.slice(0, field.selectionEnd),
    field.value.slice(field.selectionEnd),
  ]
  assert.ok(left.isWellFormed(), 'the caret is inside an emoji')
  const crossed = (from, to) => [...from].filter(Set.prototype.has, new Set(to))
  assert.deepEqual(
    [...crossed(value.slice(0, caret), right), ...crossed(value.slice(caret), left)],
    [],
  )
}

const run = async (t, seed) => {
  const random = new Random(seed)
  const [judge, ...nodes] = ['judge', 'write', 'write', 'write'].map((role) =>
    conflux({ ...app, channel: { name: 'memory', room: t.name, role } }),
  )
  t.after(() => Promise.all([judge, ...nodes].map((node) => node.close())))
  await Promise.all(nodes.map((node) => node.ready))
  const clients = nodes.map((node) => ({ field: new Field(node), last: ['', 0], until: 0 }))
  const [typed, deleted, samples] = [new Set(), new Set(), []]
  let [edits, transformed] = [0, 0]
  judge.on('commit', ({ action: { change } }) => {
    const [{ revision, seen }] = change.steps
    transformed += revision + seen.length < edits++ ? 1 : 0
    assert.ok(!change.isApproximate, 'the outages fit into the history')
  })

  for (let step = 0; typed.size < CHARACTERS; step++) {
    const client = random.pick(clients)
    const { field } = client
    assertSameCaret(client.last, field)
    if (step >= client.until) {
      // A paused node receives its messages late, and an isolated one has lost its connection.
      const [fault, steps] = random.pick([
        [{}, 10],
        [{}, 20],
        [{ paused: true }, 3],
        [{ paused: true }, 15],
        [{ isolated: true }, 40],
      ])
      field.node.simulate({ paused: false, isolated: false, ...fault })
      if (!fault.paused && !fault.isolated) await field.node.read()
      client.until = step + random.between(1, steps)
      assertSameCaret(client.last, field)
    }
    const all = [...field.value]
    const offset = (index) => all.slice(0, Math.max(0, index)).join('').length
    let caret = [...field.value.slice(0, field.selectionEnd)].length
    if (random.chance(1, 8)) caret = random.between(0, all.length)
    // Deleting keeps the text short, so that the clients often meet.
    const count = random.chance(all.length, 400) ? random.pick([1, 1, 1, 2, 12]) : 0
    const inserted =
      count > 0 && random.chance(3, 4)
        ? []
        : Array.from({ length: random.pick([1, 1, 1, 5]) }, (_, i) => character(typed.size + i))
    for (const one of all.slice(Math.max(0, caret - count), caret)) deleted.add(one)
    for (const one of inserted) typed.add(one)
    field.setSelectionRange(offset(caret - count), offset(caret)).paste(inserted.join(''))
    assertSameOrder(client.last[0], field.value)
    client.last = [field.value, field.selectionEnd]
    if (step % 20 === 0) samples.push(field.value)
    if (random.chance(1, 2)) await nextTurn()
  }

  for (const node of nodes) node.simulate({ paused: false, isolated: false })
  await Promise.all(nodes.map((node) => node.settled()))
  await Promise.all([judge, ...nodes].map((node) => node.read()))
  const final = text.plainText(judge.getState())
  assert.deepEqual([...final].sort(), [...typed].filter((one) => !deleted.has(one)).sort())
  for (const { field, last } of clients) {
    assert.deepEqual([field.value, field.errors], [final, []])
    assertSameCaret(last, field)
  }
  for (const sample of samples) assertSameOrder(sample, final)
  assert.ok(transformed > edits / 4, `only ${transformed} of ${edits} edits were concurrent`)
  t.diagnostic(
    `${typed.size} typed, ${deleted.size} deleted, ${edits} edits, ${transformed} of them concurrent`,
  )
}

for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 1); seed++)
  it(`seed ${seed}`, (t) => run(t, seed))
