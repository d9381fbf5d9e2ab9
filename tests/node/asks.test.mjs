// What the core asks of a browser, and the answers, are written down twice: in Rust and for
// JavaScript.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { it } from 'node:test'

const [rust, script] = await Promise.all(
  ['src/host/web/asks.rs', 'www/package/types/asks.d.ts'].map((file) => readFile(file, 'utf8')),
)

/** The names in an interface of the declarations. */
const declared = (name) => {
  const body = script.split(`interface ${name} {`)[1].split('\n}')[0]
  return [...body.matchAll(/^ {2}(\w+):/gm)].map(([, key]) => key).toSorted()
}

/** What a function of the core has in such places. */
const written = (name, place) => {
  const body = rust.split(`fn ${name}(`)[1].split('\n}')[0]
  return [...new Set([...body.matchAll(place)].map(([, key]) => key))].toSorted()
}

it('the core and the browser know the same questions', () => {
  assert.deepEqual(written('write_ask', /\("(\w+)", /g), declared('Asks'))
})

it('the core and the browser know the same answers', () => {
  // The core takes what is durable before it looks for the others.
  assert.deepEqual(
    [...written('read_answer', /^ {8}"(\w+)" =>/gm), 'persisted'].toSorted(),
    declared('Answers'),
  )
})
