// Runs the checker's seeds as tests, and shrinks a failure. docs/internals/verification.md lists the
// variables.
import assert from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'
import { format } from './board.mjs'
import { faultsOf } from './oracle.mjs'
import { play } from './play.mjs'
import { fatesOf } from './releases.mjs'
import { createSteps } from './steps.mjs'

const { CONFLUX_SEED = 1, CONFLUX_SEEDS = 1, CONFLUX_STEPS, CONFLUX_WITHOUT = '' } = process.env
/** Handing back an edit that cannot be converted keeps the rule, so it fails a run only on request. */
const ONLY = new RegExp(process.env.CONFLUX_ONLY ?? '^(?!unconverted)')
/** How long to shrink a failure, in seconds. */
const SHRINK = Number(process.env.CONFLUX_SHRINK ?? 120)

/**
 * The shortest run found that has this kind of fault. Leaves out the end, then all steps of one card,
 * user or kind, and then ever smaller parts of the list.
 */
const shrink = async (world, run, kind) => {
  const deadline = Date.now() + SHRINK * 1000
  const attempt = async (steps) => {
    if (Date.now() >= deadline || isDeepStrictEqual(steps, run.steps)) return
    const next = await play(world, () => steps)
    if (faultsOf(next).some((fault) => fault.kind === kind)) run = next
  }
  await attempt(run.steps.map(({ hurry: _, ...step }) => step))
  for (let size = run.steps.length >> 1; size > 0; size >>= 1)
    await attempt(run.steps.slice(0, -size))
  for (const groupOf of [(it) => it.card ?? it.id, (it) => it.user, (it) => it.do])
    for (const group of new Set(run.steps.flatMap((step) => groupOf(step) ?? [])))
      await attempt(run.steps.filter((step) => groupOf(step) !== group))
  for (let size = run.steps.length >> 1; size > 0;) {
    const { length } = run.steps
    for (let end = length; end > 0; end -= size) {
      const start = Math.max(0, end - size)
      await attempt(run.steps.toSpliced(start, end - start))
    }
    if (size > 1 || run.steps.length === length) size >>= 1
  }
  return run
}

const describe = (run) =>
  [
    ...faultsOf(run).map(({ kind, message }) => `${kind}: ${message}`),
    `CONFLUX_STEPS='[\n${run.steps.map((step) => JSON.stringify(step)).join(',\n')}]'`,
    ...(run.commits ?? []).map(
      ({ user = 'initial', version, state }) => `${user}, version ${version}: ${format(state)}`,
    ),
    ...run.events
      .filter(({ is }) => is === 'rejected')
      .map(({ user, code, parts }) => `${user} got ${code} with ${JSON.stringify(parts)}`),
  ].join('\n')

/** Plays steps, and fails with the shrunk run if the oracle finds a fault. */
export const check = async (world, source, title) => {
  const run = await play(world, source)
  const fault = faultsOf(run).find(({ kind }) => ONLY.test(kind))
  if (fault) assert.fail(`${title}\n${describe(await shrink(world, run, fault.kind))}`)
  return run
}

/**
 * @param {import('node:test').TestContext} t
 * @param {object} world The `server`, `openDevice` and `users` for play.mjs.
 * @param {{ turns: number, without?: string[], visitors?: boolean }} options A turn is one or a few
 *   steps of one user, or a whole visit.
 */
export const checkSeeds = async (t, world, { turns, without = [], visitors }) => {
  t.mock.method(console, 'warn', () => {})
  if (CONFLUX_STEPS) return void (await check(world, () => JSON.parse(CONFLUX_STEPS), 'replay'))
  const [totals, fates, seedsWithUnconverted] = [{}, {}, []]
  const count = (table, name) => (table[name] = (table[name] ?? 0) + 1)
  for (let i = 0; i < Number(CONFLUX_SEEDS); i++) {
    const seed = Number(CONFLUX_SEED) + i
    const next = createSteps(seed, {
      without: [...without, ...CONFLUX_WITHOUT.split(',')],
      users: world.users,
      visitors,
    })
    async function* source(viewOf) {
      for (let turn = 0; turn < turns; turn++) yield* next(viewOf)
    }
    await t.test(`seed ${seed}`, async () => {
      const run = await check(world, source, `CONFLUX_SEED=${seed}`)
      for (const step of run.steps) count(totals, step.do)
      for (const { is, code } of run.events) if (is === 'rejected') count(totals, code)
      for (const { stage } of run.events) if (stage) count(totals, `${stage} edits`)
      for (const fate of fatesOf(run)) count(fates, fate)
      if (faultsOf(run).some(({ kind }) => kind === 'unconverted')) seedsWithUnconverted.push(seed)
    })
  }
  t.diagnostic(JSON.stringify(totals))
  t.diagnostic(`edits that were pending at a release: ${JSON.stringify(fates)}`)
  t.diagnostic(`seeds with CONFLUX_ONLY=unconverted faults: [${seedsWithUnconverted}]`)
}
