// One seed: two users edit two documents, and the oracle checks the result.
import assert from 'node:assert/strict'
import { engine, launch } from '../browser/support.mjs'
import { Random } from '../package-sim/random.mjs'
import { ACTIONS } from './actions.mjs'
import { violations, wasReported } from './oracle.mjs'
import { startSite } from './site.mjs'
import { User, eventually } from './user.mjs'

const KINDS = ['tabs', 'offline-room', 'room']
const FRAMEWORKS = ['svelte', 'react', 'vue', 'solid']

/** Any twelve consecutive seeds cover every combination. */
export const setupOf = (seed) => ({
  kind: KINDS[seed % KINDS.length],
  framework: FRAMEWORKS[seed % FRAMEWORKS.length],
})

/** Runs in the page: the rendered list and the committed state. */
const readPage = () => {
  const { fields, ...lists } = window.app.node.getState()
  const abbreviate = ([name, text]) => [
    name,
    name.endsWith('body') ? `${parseInt(text)}:${text.length}` : text,
  ]
  return {
    shown: document.querySelector('p').textContent,
    items: Object.values(lists)[0],
    fields: Object.fromEntries(Object.entries(fields).map(abbreviate)),
  }
}

const noticesOf = async (users) => (await Promise.all(users.map((user) => user.notices()))).flat()

const verify = async (users, works, name) => {
  for (const user of users) {
    await user.reconnect()
    if (user.document !== name) await user.switchDocument()
    await user.waitForEditor()
    // Only what was stored or replicated counts. The new page also sends what closed pages have
    // left.
    await user.reload()
  }
  await eventually(async () => {
    const [first, second] = await Promise.all(users.map((user) => user.page.evaluate(readPage)))
    const found = violations(
      works.filter((work) => work.document === name),
      await noticesOf(users),
      first,
    )
    assert.ok(found.length === 0, `${found.join('\n')}\ndocument ${name}: ${JSON.stringify(first)}`)
    assert.deepEqual(second, first)
    assert.equal(first.shown, first.items.join(' '))
  })
}

/** Plays every action `rounds` times, in random order. Returns the work that was done. */
const play = async (users, random, { rounds = 1, without = [] }, trace) => {
  const deck = Object.keys(ACTIONS).flatMap((name) => Array(rounds).fill(name))
  const works = []
  let user = users[0]
  for (let step = 1; deck.length > 0; step++) {
    const [name] = deck.splice(random.below(deck.length), 1)
    if (random.chance(1, 2)) user = random.pick(users)
    // A step has its own generator, so that leaving it out changes no other step.
    const own = new Random(random.next())
    // Under WebKit's driver, `window.open` returns null.
    if (without.includes(name) || (name === 'popup' && engine === 'webkit')) continue
    trace.push(`${step} ${user.name} ${name} (${user.document})`)
    await user.page.bringToFront()
    await user.page.evaluate(`app.step = ${step}`)
    const expect = (work) =>
      works.push({ ...work, step, user: user.name, document: user.document, visit: user.visit })
    await ACTIONS[name]({ user, step, expect, random: own })
    await user.waitForEditor()
  }
  return works
}

/** Resolves with a summary, or rejects with the violations and the steps that led to them. */
export const runSeed = async (seed, options = {}) => {
  const { kind, framework } = setupOf(seed)
  const site = await startSite(kind, framework)
  const users = ['ann', 'bob'].map((name) => new User(name, kind, site))
  const [browsers, contexts, trace] = [[], [], []]
  try {
    for (const user of users) {
      if (contexts.length === 0 || kind !== 'tabs') {
        // WebKit's driver has one session at a time.
        if (browsers.length === 0 || engine === 'webkit') browsers.push(await launch())
        contexts.push(await browsers.at(-1).newContext())
      }
      await user.start(contexts.at(-1))
    }
    const works = await play(users, new Random(seed), options, trace)
    for (const name of ['a', 'b']) await verify(users, works, name)
    const notices = await noticesOf(users)
    const valid = works.filter((work) => !work.mustFail)
    const reported = valid.filter((work) => wasReported(work, notices))
    assert.ok(reported.length <= valid.length / 2, 'most of the valid work was refused')
    return `${trace.length} steps, ${valid.length} valid edits, ${reported.length} of them reported as failed`
  } catch (cause) {
    const notices = (await noticesOf(users).catch(() => [])).map(
      ({ user, code, steps }) => `${user} ${code} ${steps}`,
    )
    const statuses = await Promise.all(
      users.map((user) =>
        user.page
          ?.evaluate(
            "JSON.stringify(app.node.status(), ['phase', 'role', 'connected', 'pending', 'hasState'])",
          )
          .catch(String),
      ),
    )
    throw new Error(
      `${cause.message}\n${statuses.join('\n')}\nsteps: ${trace.join(', ')}\nnotices: ${[...new Set(notices)].join(', ')}`,
      { cause },
    )
  } finally {
    await Promise.allSettled(contexts.map((context) => context.close()))
    await Promise.allSettled(browsers.map((browser) => browser.close()))
    for (const user of users) user.stop()
    await site.stop()
  }
}
