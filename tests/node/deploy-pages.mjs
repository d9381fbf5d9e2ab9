// Loads the examples of the guides about deployment into the test's process.
import assert from 'node:assert/strict'
import { createShared } from './documents.mjs'
import { imported as conflux, snippets } from './support.mjs'

/** A guide's code block, with one change for each pair of texts. */
export const example = async (page, name, ...changes) => {
  let { code } = (await snippets(`docs/${page}.md`)).find((block) => block.name === name)
  for (const [from, to] of changes) {
    assert.ok(code.includes(from), `${name} has ${from}`)
    code = code.replace(from, to)
  }
  return code
}

/** The options that a block passes to `createShared`, or that it consists of. */
export const optionsIn = (code, scope = {}) => {
  const [, body = code] = /createShared\(\{([^]*)\}\)/.exec(code) ?? []
  return new Function(...Object.keys(scope), `return {${body}}`)(...Object.values(scope))
}

/** Opens a document until the end of the test. */
export const openBoard = (t, options) => {
  const board = createShared({ conflux, ...options })
  t.after(board.close)
  return board
}

/** Resolves when `check` is true of a document's status and state. */
export const when = (board, check) =>
  new Promise((resolve) => {
    const look = () => check(board.status(), board.get()) && resolve()
    board.subscribe(look)
    look()
  })
