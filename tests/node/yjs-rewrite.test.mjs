// Merging updates without a `Y.Doc`. Yjs itself is the oracle.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import * as Y from 'yjs'
import { toBase64 } from '../../www/package/addons/yjs/base64.js'
import { deletedIn, rewrite } from '../../www/package/addons/yjs/rewrite.js'
import { load } from '../../www/package/addons/yjs/stored.js'
import { Random } from '../package-sim/random.mjs'

const contentOf = (doc) => {
  const types = [doc.getArray('list'), doc.getMap('map'), doc.getXmlFragment('xml')]
  const json = JSON.stringify([doc.getText('text').toDelta(), ...types])
  // In Yjs, a position inside an emoji breaks it, and not for all users alike.
  return JSON.parse(json.replaceAll('😀', '\ufffd\ufffd'))
}

const edit = (random, doc) => {
  const [text, list, xml] = [doc.getText('text'), doc.getArray('list'), doc.getXmlFragment('xml')]
  const words = () => random.pick(['a', 'é😀', 'word ', '😀 some longer text '.repeat(6)])
  const place = ({ length }) => random.between(0, length)
  const remove = (type, most) => {
    const at = place(type)
    type.delete(at, Math.min(type.length - at, random.between(1, most)))
  }
  const line = () => xml.length > 0 && xml.get(random.below(xml.length)).firstChild
  const inner = line() || text
  random.pick([
    () => text.insert(place(text), words()),
    () => [...'keys'].forEach((key) => text.insert(text.length, key)),
    () => text.format(0, place(text), { bold: random.pick([true, null]) }),
    () => remove(text, 80),
    () => list.insert(place(list), [1.5, { words: words() }, Uint8Array.of(1, 2), null]),
    () => remove(list, 3),
    () => doc.getMap('map').set(random.pick([...'ab']), words()),
    () =>
      doc.getMap('map').set(random.pick([...'ab']), new Y.Map([['inner', new Y.Text(words())]])),
    () => {
      const paragraph = new Y.XmlElement('p')
      paragraph.insert(0, [new Y.XmlText(words())])
      xml.insert(place(xml), [paragraph])
    },
    () => inner.insert(place(inner), words()),
    () => remove(inner, 50),
    () => remove(xml, 1),
  ])()
}

/** The log of three users who are often behind, and sometimes send everything again. */
const randomLog = (random) => {
  const log = []
  const docs = [1, 2, 3].map((clientID) => Object.assign(new Y.Doc(), { clientID }))
  for (const doc of docs)
    doc.on('update', (update, _origin, _doc, { local }) => local && log.push(toBase64(update)))
  for (let step = 0; step < 150; step++) {
    const doc = random.pick(docs)
    if (random.chance(1, 4)) load(log, doc)
    if (random.chance(1, 50)) log.push(toBase64(Y.encodeStateAsUpdate(doc)))
    edit(random, doc)
  }
  // The users' documents go on to remove redundant formatting by themselves.
  return { log: [...log], docs }
}

const rewriteInGroups = (random, log, deleted) => {
  const groups = []
  for (let at = 0, end; at < log.length; at = end)
    groups.push(log.slice(at, (end = at + random.between(1, 40))))
  return groups.map((group) => toBase64(rewrite(group, deleted)))
}

it('rewritten groups give the same document in any order, also to users who are behind', () => {
  for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 20); seed++) {
    const random = new Random(seed)
    const { log, docs } = randomLog(random)
    const expected = load(log)
    let groups = log
    for (const deleted of [undefined, deletedIn(log)]) {
      groups = rewriteInGroups(random, seed % 2 ? log : groups, deleted)
      groups.push(...groups.splice(0, random.below(groups.length)))
      const [fresh, behind] = [load(groups), load(groups, docs.pop())]
      for (const doc of [fresh, behind])
        assert.deepEqual(contentOf(doc), contentOf(expected), `seed ${seed}`)
      assert.ok(Y.equalSnapshots(Y.snapshot(fresh), Y.snapshot(expected)), `seed ${seed}`)
    }
  }
})

it('keystrokes and deleted paragraphs take no more space than in a `Y.Doc`', () => {
  const [doc, log] = [new Y.Doc(), []]
  doc.on('update', (update) => log.push(toBase64(update)))
  const xml = doc.getXmlFragment()
  for (let i = 0; i < 20; i++) {
    const [paragraph, text] = [new Y.XmlElement('p'), new Y.XmlText()]
    paragraph.insert(0, [text])
    xml.push([paragraph])
    for (const key of 'typed key by key') text.insert(text.length, key)
  }
  xml.delete(5, 10)
  assert.equal(rewrite(log, deletedIn(log)).length, Y.encodeStateAsUpdate(doc).length)
})

it('drops a single deleted word', () => {
  const [doc, log] = [new Y.Doc(), []]
  doc.on('update', (update) => log.push(toBase64(update)))
  doc.getText().insert(0, 'The password is hunter2, as always.')
  doc.getText().delete(16, 7)
  assert.deepEqual(rewrite(log, deletedIn(log)), Y.encodeStateAsUpdate(doc))
})

it('loads a large log whose first update comes last', () => {
  const [doc, log] = [new Y.Doc(), []]
  doc.on('update', (update) => log.push(toBase64(update)))
  for (const letter of 'abcdef') doc.getText().insert(0, letter.repeat(8000))
  assert.equal(`${load([...log.slice(1), log[0]]).getText()}`, `${doc.getText()}`)
})
