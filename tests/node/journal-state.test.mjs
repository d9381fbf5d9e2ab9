// The transition function of journals, for every state and event.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'

const { transition } = await import(pathToFileURL(path.join(modulesDir, 'journal-state.js')))

const OWN = ['own', 'suspended']
const LOADED = ['followed', 'assisted', 'taken']
const STATES = [...OWN, ...LOADED, 'elsewhere', 'skipped']
const FLAGS = ['isLocked', 'comesFirst', 'hasPassed', 'hasStalled']
const SIGHTS = ['missing', 'empty', 'foreign', 'newer', 'work'].flatMap((content) =>
  Array.from({ length: 2 ** FLAGS.length }, (_, bits) => ({
    type: 'scan',
    content,
    ...Object.fromEntries(FLAGS.map((flag, at) => [flag, Boolean((bits >> at) & 1)])),
  })),
)
const EVENTS = [
  ...['suspend', 'verify', 'conflict', 'release', 'finish'].map((type) => ({ type })),
  ...SIGHTS,
]
/** A page never finds the lock of a journal that it has taken in other hands. */
const STEPS = STATES.flatMap((from) =>
  EVENTS.filter((event) => from !== 'taken' || !event.isLocked).map((event) => {
    const [to, effect] = transition(from, event)
    return { from, ...event, to, effect }
  }),
)

/** Checks a rule for the steps that `selects`, of which there must be some. */
const rule = (name, selects, holds) =>
  it(name, () => {
    const steps = STEPS.filter(selects)
    assert.ok(steps.length > 0)
    assert.deepEqual(
      steps.filter((step) => !holds(step)),
      [],
    )
  })
const isOther = ({ from }) => !OWN.includes(from) && from !== 'skipped'
const isWaiting = ({ from, isLocked, comesFirst }) => from === 'followed' && isLocked && !comesFirst

rule(
  'the own journal is written only once it is verified, and is lost for good',
  ({ from }) => OWN.includes(from),
  ({ from, type, to, effect }) => {
    const next = {
      suspend: 'suspended',
      verify: 'own',
      conflict: 'elsewhere',
      release: 'elsewhere',
    }
    return to === (next[type] ?? from) && !effect
  },
)
rule(
  'no other journal becomes the own one',
  ({ from }) => !OWN.includes(from),
  ({ to }) => STATES.includes(to) && !OWN.includes(to),
)
rule(
  'the core gets a journal exactly when it is work that the page takes, assists or must follow',
  (step) => isOther(step) && step.type === 'scan',
  ({ from, to, effect, content, isLocked, comesFirst }) => {
    const follows = comesFirst && from !== 'assisted'
    const begins = !isLocked || follows || (to === 'assisted' && from !== to)
    return (effect === 'load') === (content === 'work' && begins)
  },
)
rule(
  'the core loses a journal only with an effect, and has none that is not loaded',
  ({ from }) => !OWN.includes(from),
  ({ from, to, effect }) =>
    LOADED.includes(to)
      ? effect === 'load' || (LOADED.includes(from) && [undefined, 'follow'].includes(effect))
      : !['load', 'follow'].includes(effect) && (Boolean(effect) || !LOADED.includes(from)),
)
rule(
  'a journal whose lock is free is taken, deleted, forgotten or kept for its owner',
  (step) => isOther(step) && step.isLocked === false,
  ({ content, to, effect }) =>
    `${to} ${effect}` ===
    {
      work: 'taken load',
      empty: 'elsewhere delete',
      missing: 'elsewhere watch',
      foreign: 'skipped keepForOwner',
      newer: 'skipped unload',
    }[content],
)
rule(
  'nothing is taken, deleted or withheld without its lock',
  ({ isLocked }) => isLocked,
  ({ to, effect }) => to !== 'taken' && !['delete', 'keepForOwner'].includes(effect),
)
rule(
  'work that comes first is loaded, whoever holds it',
  (step) => isOther(step) && step.content === 'work' && step.comesFirst,
  ({ to }) => LOADED.includes(to),
)
rule(
  "an open page's other work is left to it",
  ({ from, isLocked, comesFirst }) => from === 'elsewhere' && isLocked && !comesFirst,
  ({ to, effect }) => to === 'elsewhere' && !effect,
)
rule(
  'a page waits for a holder until that has passed it or has stalled, and then assists a stalled one',
  (step) => isWaiting(step) && step.content === 'work',
  ({ to, hasPassed, hasStalled }) => {
    if (hasPassed) return to === 'elsewhere'
    return to === (hasStalled ? 'assisted' : 'followed')
  },
)
rule(
  'it also waits for a journal that it cannot see while its lock is held, but for no other content',
  (step) => isWaiting(step) && step.content !== 'work',
  ({ to, content, hasStalled }) =>
    to === (content === 'missing' && !hasStalled ? 'followed' : 'elsewhere'),
)
rule(
  'a journal that a page stops waiting for stays visible until the log has it',
  (step) => isWaiting(step) && step.to === 'elsewhere',
  ({ effect }) => effect === 'watch',
)
rule(
  'after a conflict, a journal keeps its place in the order and is not sent',
  ({ from, type }) => !OWN.includes(from) && type === 'conflict',
  ({ from, to, effect }) =>
    ['taken', 'assisted'].includes(from)
      ? to === 'followed' && effect === 'follow'
      : to === from && !effect,
)
rule(
  'a page that releases or finishes a journal keeps nothing of it',
  ({ from, type }) => !OWN.includes(from) && ['release', 'finish'].includes(type),
  ({ from, to, effect }) =>
    to === 'elsewhere' && effect === (LOADED.includes(from) ? 'unload' : undefined),
)
rule(
  'a scan changes neither a skipped journal nor one that is assisted while its lock is held',
  ({ from, type, isLocked }) =>
    type === 'scan' && (from === 'skipped' || (from === 'assisted' && isLocked)),
  ({ from, to, effect }) => to === from && !effect,
)
