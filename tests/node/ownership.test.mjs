// Whose stored work a node shows and sends, after each sequence of logins and tokens.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'

const { authorOf, compareSubject, firstOwner, nextOwner, owns, stampOf } = await import(
  pathToFileURL(path.join(modulesDir, 'ownership.js'))
)

const URL = 'ws://relay'
/** A login whose users were these, the last one still. */
const login = (id, ...firsts) => ({
  id,
  users: { [URL]: firsts.at(-1) },
  firsts: firsts.length > 0 ? { [URL]: firsts } : undefined,
})
/** The browser's logins, newest first. The name `kim@example.com` is bound to `kim`. */
const logins = (first, ...earlier) => ({
  ...first,
  earlier,
  names: new Map([['kim@example.com', 'kim']]),
})
const [NOBODY, ANN] = [logins(login('1')), logins(login('1', 'ann'))]
const LOGGED_OUT = logins(login('2'), login('1', 'ann'))

const reads = (all, id = all.id) => ({ type: 'login', id, logins: all })
const token = (subject) => ({ type: 'token', subject })
const [LEAVE, FORGET, MISS, REFUSAL, EXPECT] = ['leave', 'forget', 'miss', 'refusal', 'expect'].map(
  (type) => ({ type }),
)
const after = ({ name, hasTokens = true, all = NOBODY }, ...events) =>
  events.reduce(nextOwner, firstOwner(URL, name, hasTokens, all))
const node = (...events) => after({}, ...events)
const userOf = (owner) => stampOf(owner).user

it("a node belongs to its token, its name's subject or the last user, in that order", () => {
  const owners = [
    after({ name: 'kim@example.com', all: ANN }, token('bob')),
    after({ name: 'kim@example.com', all: ANN }),
    after({ name: 'ann', all: LOGGED_OUT }),
    after({ name: 'new', all: ANN }, reads(ANN)),
    after({ all: ANN }),
    node(reads(ANN)),
    node(reads(NOBODY)),
    after({ hasTokens: false, all: ANN }),
    after({ hasTokens: false, name: 'kim@example.com' }),
  ]
  const expected = ['bob', 'kim', 'ann', null, 'ann', 'ann', null, '', 'kim@example.com']
  assert.deepEqual(owners.map(userOf), expected)
})

it('a logout ends the login of a node that has users, and an older id does not undo it', () => {
  const owners = [
    node(token('ann'), reads(LOGGED_OUT), reads(ANN)),
    node(token('ann'), reads(ANN, '2')),
    node(token('ann'), LEAVE),
    after({ hasTokens: false, name: 'kim' }, LEAVE),
    node(token('ann'), reads(LOGGED_OUT), FORGET),
    after({ hasTokens: false }, reads(LOGGED_OUT), reads(ANN)),
    after({ hasTokens: false }, LEAVE),
  ]
  assert.deepEqual(
    owners.map((owner) => `${userOf(owner)} ${stampOf(owner).login}`),
    ['ann ended', 'ann ended', 'ann ended', 'kim ended', 'null 2', ' 2', ' 1'],
  )
  assert.equal(stampOf(node(reads(NOBODY, '2'), reads(NOBODY, '3'), LEAVE)).ended, '1')
})

it("the last user's token is a leftover, until something shows a new login", () => {
  const compare = (subject, all, ...events) =>
    compareSubject(node(token('ann'), reads(LOGGED_OUT), FORGET, ...events), subject, all)
  assert.deepEqual(
    [
      compare('ann', LOGGED_OUT),
      compare('ann', ANN),
      compare('ann', LOGGED_OUT, MISS),
      compare('bob', LOGGED_OUT),
      compare('ann', logins(login('2', 'ann'), login('1', 'ann'))),
      compare('ann', LOGGED_OUT, REFUSAL),
      compare('ann', LOGGED_OUT, EXPECT),
    ],
    [...Array(3).fill('leftover'), ...Array(4).fill('same')],
  )
})

it('tells what a token of Bob is to each node', () => {
  const owners = {
    same: [node(), node(MISS), node(REFUSAL), node(token('bob')), after({ name: 'new' }, MISS)],
    first: [after({ all: ANN }), after({ name: 'kim@example.com' })],
    other: [
      node(token('ann')),
      after({ all: ANN }, MISS),
      after({ all: ANN }, REFUSAL),
      after({ name: 'kim@example.com' }, MISS),
      after({ name: 'ann', all: ANN }, MISS),
    ],
  }
  for (const [expected, all] of Object.entries(owners))
    for (const owner of all) assert.equal(compareSubject(owner, 'bob', ANN), expected)
})

it('work without a user belongs to the next one who had a token during its login', () => {
  const all = logins(login('2', 'bob', 'cat'), { id: '1', users: { [URL]: 'ann' } })
  const stamps = [
    { login: '2', turn: 0 },
    { login: '2', turn: 1 },
    { login: '2', turn: 2 },
    { login: '1' },
    { login: 'ended', ended: '1' },
    { login: 'ended' },
  ]
  assert.deepEqual(
    stamps.map((stamp) => authorOf(URL, { user: null, ...stamp }, all)),
    ['bob', 'cat', null, 'ann', 'ann', null],
  )
})

it('tells which stored work a node owns', () => {
  const stamps = {
    ann: { user: 'ann', name: null, login: '0' },
    kim: { user: 'kim', name: 'kim@example.com', login: '1' },
    earlierKim: { user: 'kim@example.com', login: 'ended' },
    namesake: { user: 'kim@example.com', name: null, login: '1' },
    named: { user: '17', name: 'new', login: '1' },
    guest: { user: '', name: null, login: '1' },
    unknown: { user: null, name: null, login: '1', turn: 0 },
    orphan: { user: null, name: null, login: 'ended' },
    unlabelled: {},
  }
  const owned = (owner) =>
    Object.keys(stamps)
      .filter((name) => owns(owner, stamps[name], NOBODY))
      .join(' ')
  assert.deepEqual(
    [
      node(token('ann')),
      node(token('kim')),
      after({ name: 'new' }),
      after({ hasTokens: false }),
      node(token('ann'), reads(LOGGED_OUT), FORGET),
    ].map(owned),
    [
      'ann unknown unlabelled',
      'kim earlierKim unknown unlabelled',
      'named unknown unlabelled',
      'guest unknown orphan unlabelled',
      '',
    ],
  )
})
