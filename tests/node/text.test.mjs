// Shared text fields in an in-memory room. tests/packaging/fields.test.mjs has real fields in each
// framework.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { imported as conflux, packageDir } from './support.mjs'
import { Field, app, text } from './text-field.mjs'

const { createUndo } = await import(pathToFileURL(path.join(packageDir, 'undo.js')).href)
const invert = ({ change }, before) => ['write', [text.invertChange(before, change)]]

/**
 * Ann's and Ben's fields with this text, a judge, and a function that reconnects everybody and
 * waits for them.
 */
const open = async (t, initial = '') => {
  const join = (role) => conflux({ ...app, channel: { name: 'memory', room: t.name, role } })
  const [judge, ...nodes] = ['judge', 'write', 'write'].map(join)
  t.after(() => Promise.all([judge, ...nodes].map((node) => node.close())))
  const sync = async () => {
    for (const node of nodes) node.simulate({ isolated: false })
    await Promise.all(nodes.map((node) => node.settled()))
    await Promise.all([judge, ...nodes].map((node) => node.read()))
  }
  await judge.perform('replace', [initial])
  await sync()
  const undo = createUndo(nodes[0], { invert, pause: t.name.includes('undo') ? 60_000 : 0 })
  return { ann: new Field(nodes[0], { undo }), ben: new Field(nodes[1]), judge, undo, sync }
}

describe('a shared text', () => {
  it('keeps concurrent edits and both carets', async (t) => {
    const { ann, ben, sync } = await open(t, 'Meeting on Monday')
    ann.setSelectionRange(0).type('Short ')
    ben.setSelectionRange(11, 17).type('Friday')
    await sync()
    assert.deepEqual([`${ann}`, `${ben}`], ['Short |Meeting on Friday', 'Short Meeting on Friday|'])
  })

  it('keeps Windows line breaks, which fields drop', async (t) => {
    const { ann, ben, judge, sync } = await open(t, 'one\r\ntwo\r\nthree')
    ann.type('A')
    ben.setSelectionRange(ben.value.indexOf('two')).type('B')
    await sync()
    assert.equal(text.plainText(judge.getState()), 'one\r\nBtwo\r\nthreeA')
  })

  it('does not interleave words typed at one place, and keeps a word inside a deleted range', async (t) => {
    const { ann, ben, judge, sync } = await open(t, 'aaa')
    for (const [i, character] of [...'xyz'].entries()) {
      ann.type(character)
      ben.type(`${i}`)
      await judge.read()
    }
    await sync()
    assert.match(ann.value, /^aaa(xyz012|012xyz)$/)
    ann.setSelectionRange(0, 9).paste('')
    ben.setSelectionRange(1).type('kept')
    await sync()
    assert.deepEqual([ann.value, `${ben}`], ['kept', 'kept|'])
  })

  it('sends a thousand offline keystrokes as one small edit, although one of them is rejected', async (t) => {
    const { ann, judge, sync } = await open(t, 'x'.repeat(100_000))
    const actions = []
    judge.on('commit', ({ action }) => actions.push(action))
    ann.node.simulate({ isolated: true })
    ann.backspace(3)
    ann.type('a'.repeat(1000))
    ann.backspace(100)
    assert.equal(ann.node.status().pending, 1)
    ann.type('!')
    assert.equal(ann.value, 'x'.repeat(99_997) + 'a'.repeat(900))
    await sync()
    assert.deepEqual(
      [text.plainText(judge.getState()), ann.errors, actions.length],
      [ann.value, ['METHOD_FAILED'], 1],
    )
    assert.ok(JSON.stringify(actions).length < 1100)
  })

  it('drops an edit that only the judge rejects, and keeps the typing after it in place', async (t) => {
    const { ann, sync } = await open(t, 'Dear Sir, hello')
    ann.setSelectionRange(8).paste('?')
    await null
    ann.paste(' and Madam'.padEnd(1001))
    await sync()
    assert.deepEqual(
      [`${ann}`.replace(/ +/g, ' '), ann.errors],
      ['Dear Sir and Madam |, hello', ['METHOD_FAILED']],
    )
  })

  it('takes pasted megabytes, and reports a paste over the limit', async (t) => {
    const { ann, ben, sync } = await open(t)
    t.mock.method(console, 'warn', () => {})
    for (const length of [1_000_000, 6_400_000, 1_000_000]) ann.paste('x'.repeat(length))
    ann.type('end')
    await sync()
    assert.deepEqual(
      [ben.value.length, ben.value.slice(-4), ann.errors],
      [2_000_003, 'xend', ['TOO_LARGE']],
    )
  })

  it('leaves the field alone during a composition, and merges afterwards', async (t) => {
    const { ann, ben, sync } = await open(t, 'one two')
    ann.dispatchEvent(new Event('compositionstart'))
    ann.type('k')
    ben.setSelectionRange(0).type('zero ')
    await sync()
    ann.setSelectionRange(7, 8).paste('か')
    assert.equal(`${ann}`, 'one twoか|')
    ann.dispatchEvent(new Event('compositionend'))
    await sync()
    assert.deepEqual([`${ann}`, ben.value], ['zero one twoか|', 'zero one twoか'])
  })

  it('places an edit by its surroundings once the history is gone, and says so', async (t) => {
    const { ann, ben, judge, sync } = await open(
      t,
      'Buy milk and bread. Call the dentist. Water the plants.',
    )
    const approximate = []
    judge.on('commit', ({ action }) => action.change.isApproximate && approximate.push(action))
    ann.node.simulate({ isolated: true })
    ann.setSelectionRange(48, 54).type('lawn')
    ann.setSelectionRange(29, 36).type('vet')
    ann.setSelectionRange(4, 8).type('tea')
    ben.setSelectionRange(29, 36).type('doctor')
    ben.setSelectionRange(0)
    for (let i = 0; i < 201; i++) {
      ben.type('.')
      await ben.node.settled()
    }
    await sync()
    assert.deepEqual(
      [`${ann}`.slice(201), approximate.length],
      ['Buy tea| and bread. Call the vetdoctor. Water the lawn.', 1],
    )
    assert.ok(judge.getState().history.length < 5000)
  })

  it('merges a long time offline by the whole text, also among equal lines and inside a replaced sentence', async (t) => {
    const line = '- [ ] one more thing that has to be done soon\n'
    const { ann, ben, sync } = await open(
      t,
      `Intro\n${line.repeat(5)}We need a venue and a caterer.`,
    )
    ann.node.simulate({ isolated: true })
    ann.setSelectionRange(ann.value.indexOf('We need'), ann.value.length).type('All is booked.')
    const box = 'Intro\n'.length + 3 * line.length + 3
    ann.setSelectionRange(box, box + 1).type('x')
    ben.setSelectionRange(ben.value.indexOf('venue')).type('BIG ')
    ben.setSelectionRange('Intro'.length)
    for (let i = 0; i < 210; i++) {
      ben.type(i % 7 ? 'y' : ' ')
      await ben.node.settled()
    }
    await sync()
    const expected = `Intro${' yyyyyy'.repeat(30)}\n${line.repeat(3)}${line.replace('[ ]', '[x]')}${line}All is booked.BIG `
    assert.deepEqual([ann.value, ben.value], [expected, expected])
  })

  it('does not delete from another text of the same length', async (t) => {
    const { ann, judge, sync } = await open(t, 'abc')
    ann.node.simulate({ isolated: true })
    ann.backspace()
    await judge.perform('replace', ['x😀'])
    await sync()
    assert.equal(ann.value, 'x😀')
  })

  it('replaces whole emoji, and takes edits from code', async (t) => {
    const { ann, ben, judge, sync } = await open(t, 'a 😀 b')
    ann.setSelectionRange(2, 4).paste('😁')
    ben.setSelectionRange(2, 4).paste('😂')
    await sync()
    assert.match(ann.value, /^a (😁😂|😂😁) b$/)
    await judge.perform('write', [text.createEdit('a 😀 b', 'a 😀 b, c')])
    assert.match(text.plainText(judge.getState()), / b, c$/)
  })

  it('rejects malformed edits', async (t) => {
    const { judge } = await open(t, 'abc')
    const {
      id,
      steps: [step],
    } = text.createEdit('abc', 'abd')
    const steps = [
      [null],
      [{ ...step, at: 0.5 }],
      [{ ...step, insert: 1 }],
      [{ ...step, view: { revision: 0 } }],
      Array(101).fill(step),
    ]
    for (const edit of [null, 'abd', { id }, ...steps.map((steps) => ({ id, steps }))]) {
      await assert.rejects(judge.perform('write', [edit]), { code: 'INVALID_ARGUMENT' })
    }
  })

  it("undo and redo keep other people's edits, also inside the undone text", async (t) => {
    const { ann, ben, undo, sync } = await open(t, 'Plan: ')
    for (const character of 'fly hmoe') {
      ann.type(character)
      await sync()
    }
    ann.backspace(3)
    await sync()
    ann.type('ome')
    await sync()
    ben.setSelectionRange(10).type('[soon]')
    await sync()
    await undo.undo()
    assert.equal(ann.value, 'Plan: [soon]')
    await undo.redo()
    await sync()
    assert.equal(ben.value, 'Plan: fly [soon]home')
  })

  it('an undo is rejected if others have replaced the text', async (t) => {
    const { ann, ben, undo, sync } = await open(t, 'I have a cat.')
    ann.setSelectionRange(9, 12).paste('dog')
    await sync()
    ben.setSelectionRange(9, 12).paste('fish')
    await sync()
    await assert.rejects(undo.undo(), { code: 'TEXT_CONFLICT' })
    assert.equal(ann.value, 'I have a fish.')
  })

  it("undo does not take another user's equal character for its own", async (t) => {
    const { ann, ben, undo, sync } = await open(t, 'It is late')
    ann.type('.')
    await sync()
    ben.setSelectionRange(0, 11).paste('')
    ben.type('Good night.')
    await sync()
    await undo.undo()
    assert.equal(ann.value, 'Good night.')
  })

  it('undo finds its text by the surroundings once the history is gone', async (t) => {
    const { ann, ben, undo, sync } = await open(t, 'Buy some ')
    ann.type('milk')
    await sync()
    ben.setSelectionRange(0)
    for (let i = 0; i < 201; i++) {
      ben.type('.')
      await ben.node.settled()
    }
    await sync()
    await undo.undo()
    assert.equal(ann.value.slice(201), 'Buy some ')
  })

  it('undo works offline, one group at a time', async (t) => {
    const { ann, ben, undo, sync } = await open(t)
    ann.node.simulate({ isolated: true })
    for (const word of ['one ', 'two ', 'three']) {
      const end = undo.group()
      ann.type(word)
      end()
    }
    assert.equal(ann.node.status().pending, 3)
    const undone = undo.undo()
    assert.equal(`${ann}`, 'one two |')
    ann.type('four')
    await Promise.all([sync(), undone])
    assert.deepEqual([ben.value, ann.errors], ['one two four', []])
  })
})
