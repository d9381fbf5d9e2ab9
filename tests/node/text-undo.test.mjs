// Undo puts text back where it was, in each of the three places that have an undo for text.
// CONFLUX_SEEDS says how many runs the random tests make.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { entry, openDocuments, pausesOf } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'
import { imported as conflux } from './support.mjs'
import { Field, app, fieldAt, text } from './text-field.mjs'

const { createUndo } = await entry('undo')
const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 2) }, (_, i) => FIRST + i)

const openDocument = async (t, title) => {
  const options = { initial: { title: '' }, merge: { title: { kind: 'text' } } }
  const { judge, ann, bob } = await openDocuments(t, options)
  judge.set({ title })
  await settle(judge, ann, bob)
  return [ann, bob].map((page) => {
    const { node, undo, redo, rejected: errors } = page
    return { node, undo, redo, errors, field: fieldAt(page, 'title') }
  })
}

let rooms = 0

const openNodes = async (t, initial) => {
  const room = `text-undo-${++rooms}`
  const join = (role) => conflux({ ...app, channel: { name: 'memory', room, role } })
  const [judge, ...nodes] = ['judge', 'write', 'write'].map(join)
  t.after(() => Promise.all([judge, ...nodes].map((node) => node.close())))
  await judge.perform('replace', [initial])
  await Promise.all(nodes.map((node) => node.read()))
  return nodes
}

const openWithInvert = async (t, initial) =>
  (await openNodes(t, initial)).map((node) => {
    const invert = ({ change }, before) => ['write', [text.invertChange(before, change)]]
    const history = createUndo(node, { invert, pause: 1000 })
    const field = new Field(node, { undo: history })
    return { node, field, errors: field.errors, undo: history.undo, redo: history.redo }
  })

const openFields = async (t, initial) =>
  (await openNodes(t, initial)).map((node) => {
    const field = new Field(node)
    const dispatch = field.dispatchEvent.bind(field)
    field.dispatchEvent = (event) => dispatch(Object.assign(event, { inputType: 'insertText' }))
    const command = (inputType) => () => dispatch(Object.assign(new Event('input'), { inputType }))
    const [undo, redo] = ['historyUndo', 'historyRedo'].map(command)
    return { node, field, errors: field.errors, undo, redo }
  })

const select = ({ field }, part) => {
  assert.ok(field.value.includes(part), `"${field.value}" lacks "${part}"`)
  const at = field.value.indexOf(part)
  return field.setSelectionRange(at, at + part.length)
}
const before = (user, part) => select(user, part).setSelectionRange(user.field.selectionStart)
const after = (user, part) => select(user, part).setSelectionRange(user.field.selectionEnd)

const sync = async (users) => {
  for (const { node } of users) node.simulate({ isolated: false })
  await settle(...users)
}

const expect = async (users, value) => {
  await sync(users)
  for (const { field, errors } of users) assert.deepEqual([field.value, errors], [value, []])
}

/** Commits each key on its own. */
const typeSlowly = async ({ field, node }, characters) => {
  for (const character of characters) {
    field.type(character)
    await node.settled()
  }
}

/** Deletes the selected characters one by one. */
const eraseSlowly = async ({ field, node }) => {
  for (let keys = field.selectionEnd - field.selectionStart; keys > 0; keys--) {
    field.backspace()
    await node.settled()
  }
}

/** Ways to replace the selection. Each returns the text between its undo steps, if it has two. */
const replacements = {
  pasting: ({ field }, word) => void field.paste(word),
  typing: typeSlowly,
  'deleting, a pause and typing': async (user, word, pause) => {
    await eraseSlowly(user)
    pause()
    await typeSlowly(user, word)
    return ['']
  },
}

/** Returns words whose characters occur only once. */
const wordsOf = (random) => {
  let code = 0x4e00
  return () => Array.from({ length: 1 + random(4) }, () => String.fromCharCode(code++)).join('')
}

/**
 * The text is a row of places. Ann changes the word in a place, and undoes and redoes that. Bob
 * writes directly before and after her words.
 */
const playPlaces = async (t, open, seed) => {
  const [pause, random] = [pausesOf(t), generator(seed)]
  const [choose, newWord] = [(list) => list[random(list.length)], wordsOf(random)]
  const places = Array.from({ length: 3 }, () => ({ left: '', word: newWord(), right: '' }))
  const model = () => places.map(({ left, word, right }) => left + word + right).join(' ')
  const users = await open(t, model())
  const [ann, bob] = users
  const steps = { undo: [], redo: [] }

  const write = async (place) => {
    const word = newWord()
    if (random(2)) {
      before(bob, place.word)
      place.left += word
    } else {
      after(bob, place.word)
      place.right = word + place.right
    }
    await typeSlowly(bob, word)
  }

  const replace = async (place) => {
    const word = newWord()
    select(ann, place.word)
    const between = await choose(Object.values(replacements))(ann, word, pause)
    for (const old of [place.word, ...(between ?? [])]) steps.undo.push([place, old])
    steps.redo.length = 0
    place.word = word
  }

  const reverse = (command, opposite) => {
    const [place, word] = steps[command].pop()
    steps[opposite].push([place, place.word])
    place.word = word
    return ann[command]()
  }

  for (let i = 0; i < 40; i++, pause()) {
    const [place, kind] = [choose(places), random(6)]
    if (kind < 2 && place.word) await write(place)
    else if (kind === 2 && place.word) await replace(place)
    else if (kind < 5 && steps.undo.length > 0) await reverse('undo', 'redo')
    else if (steps.redo.length > 0) await reverse('redo', 'undo')
    await expect(users, model())
  }
}

/**
 * Both users edit anywhere, also without having seen each other's edits. Two characters that a
 * user has seen in one order must never appear in the other.
 */
const playOrder = async (t, open, seed, undoers) => {
  const [pause, random] = [pausesOf(t), generator(seed)]
  const newWord = wordsOf(random)
  const users = await open(t, newWord() + newWord() + newWord() + newWord())
  const pairs = new Set()
  const look = ({ field: { value } }) => {
    for (let i = 0; i < value.length; i++)
      for (const later of value.slice(i + 1)) {
        assert.ok(!pairs.has(later + value[i]), `${later} was before ${value[i]}, in ${value}`)
        pairs.add(value[i] + later)
      }
  }

  const edit = async (user, isOnline) => {
    const { field } = user
    const start = random(field.value.length + 1)
    field.setSelectionRange(start, Math.min(field.value.length, start + random(4)))
    if (random(3) === 0) field.paste('')
    else if (isOnline) await typeSlowly(user, newWord())
    else field.type(newWord())
    look(user)
  }

  users.forEach(look)
  for (let i = 0; i < 40; i++, pause()) {
    const [user, kind] = [users[random(2)], random(6)]
    if (kind === 0) await edit(user, true)
    else if (kind === 1) {
      const other = users.find((it) => it !== user)
      user.node.simulate({ isolated: true })
      await edit(user, false)
      await edit(other, true)
      await other.node.settled()
    } else await Promise.allSettled([users[random(undoers)][kind < 5 ? 'undo' : 'redo']()])
    await sync(users)
    users.forEach(look)
  }
  assert.equal(users[0].field.value, users[1].field.value)
}

for (const [name, open] of [
  ["a document's undo", openDocument],
  ['`invertChange`', openWithInvert],
  ["a field's own undo", openFields],
])
  describe(name, () => {
    // A field's undo is an ordinary edit, so other pages cannot tell what it restores.
    const undoers = open === openFields ? 1 : 2

    for (const [how, replace] of Object.entries(replacements))
      it(`puts a word back between what another user has added, after ${how}`, async (t) => {
        const pause = pausesOf(t)
        const users = await open(t, 'We meet on Monday')
        const [ann, bob] = users
        select(ann, 'Monday')
        const between = (await replace(ann, 'the 5th', pause)) ?? []
        await expect(users, 'We meet on the 5th')
        after(bob, 'the 5th').type(' at noon')
        before(bob, 'the 5th').type('or before ')
        await sync(users)
        for (const [command, last] of [
          ['undo', 'Monday'],
          ['redo', 'the 5th'],
          ['undo', 'Monday'],
        ])
          for (const word of [...between, last]) {
            await ann[command]()
            await expect(users, `We meet on or before ${word} at noon`)
          }
      })

    for (const word of ['', 'Call me'])
      it(`puts ${word ? 'replaced' : 'deleted'} text around what another user has typed in it meanwhile`, async (t) => {
        pausesOf(t)
        const users = await open(t, 'We meet on Monday')
        const [ann, bob] = users
        bob.node.simulate({ isolated: true })
        after(bob, 'Monday').type(' at noon')
        after(bob, 'meet').type(' again')
        select(ann, 'We meet on Monday').paste(word.slice(0, 1))
        await ann.node.settled()
        await typeSlowly(ann, word.slice(1))
        await expect(users, `${word} again at noon`)
        await ann.undo()
        await expect(users, 'We meet again on Monday at noon')
      })

    it('does not split a word that another user is typing', async (t) => {
      const users = await open(t, 'Bring wine')
      const [ann, bob] = users
      select(ann, 'wine').paste('')
      await sync(users)
      for (const [index, key] of [...'more '].entries()) {
        bob.field.type(key)
        await sync(users)
        await ann[index % 2 ? 'redo' : 'undo']()
        await sync(users)
      }
      await expect(users, 'Bring more wine')
    })

    if (undoers === 2)
      it("keeps the order of two users' adjacent deletions, whoever undoes first", async (t) => {
        const pause = pausesOf(t)
        const users = await open(t, 'one two three')
        const orders = [users, users.toReversed()]
        for (const deleting of orders)
          for (const undoing of orders) {
            for (const user of deleting) {
              select(user, user === users[0] ? 'one ' : 'two ')
              await eraseSlowly(user)
              await sync(users)
            }
            pause()
            for (const user of undoing) {
              await user.undo()
              await sync(users)
            }
            await expect(users, 'one two three')
          }
      })

    for (const seed of seeds) {
      it(`gives each word its place again, seed ${seed}`, (t) => playPlaces(t, open, seed))
      it(`keeps the order of characters, seed ${seed}`, (t) => playOrder(t, open, seed, undoers))
    }
  })

it("a document's undo that is sent later keeps its place among what was typed meanwhile", async (t) => {
  const users = await openDocument(t, 'We meet')
  const [ann, bob] = users
  select(ann, 'meet').paste('talk')
  await sync(users)
  ann.node.simulate({ isolated: true })
  ann.undo()
  before(bob, 'talk').type('may ')
  after(bob, 'talk').type(' again')
  await bob.node.settled()
  await expect(users, 'We may meet again')
})

it('an inverse from an earlier release, which has compared two texts, is placed by its context', () => {
  const edited = text.applyChange('Buy one one car', {
    id: 'edit',
    steps: [{ revision: 0, seen: [], length: 15, at: 3, remove: ' one', insert: '' }],
  })
  const inverse = { ...text.createEdit('Buy one car', 'Buy one one car'), id: 'edit.1' }
  assert.equal(inverse.steps[0].insert, 'one ')
  const undone = text.applyChange(edited, text.transformEdit(edited, inverse))
  assert.equal(text.plainText(undone), 'Buy one one car')
})
