// Whose stored work a node shows and sends, after each sequence of logins and tokens.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'

const { authorOf, compareSubject, firstOwner, isLoggedIn, nextOwner, owns, stampOf } = await import(
  pathToFileURL(path.join(modulesDir, 'ownership.js'))
)

const URL = 'ws://relay'
const login = (id, user) => ({ id, users: user ? { [URL]: user } : {} })
/** The browser's logins, newest first. */
const logins = (first, ...earlier) => ({ ...first, earlier })
const [NOBODY, ANN] = [logins(login('1')), logins(login('1', 'ann'))]
const LOGGED_OUT = logins(login('2'), login('1', 'ann'))

const reads = (all, id = all.id) => ({ type: 'login', id, logins: all })
const token = (subject, all = ANN) => ({ type: 'token', subject, logins: all })
const [LEAVE, FORGET, MISS] = ['leave', 'forget', 'miss'].map((type) => ({ type }))
const after = (offline, tokens, ...events) =>
  events.reduce(nextOwner, firstOwner(URL, offline, tokens, '1'))
const node = (offline, ...events) => after(offline, () => {}, ...events)
const anonymous = (...events) => after(false, undefined, ...events)

it('a node belongs to its name, its token or the last user, in that order', () => {
  assert.deepEqual(
    [
      node('kim', token('bob')),
      node(true, token('bob'), reads(ANN)),
      node(true, reads(ANN)),
      node(true, reads(NOBODY)),
      node(true, reads(logins(login('0', 'bob'), login('1', 'ann')))),
      anonymous(reads(ANN)),
    ].map(stampOf),
    ['kim', 'bob', 'ann', null, 'ann', ''].map((user) => ({ user, login: '1' })),
  )
})

it('a logout ends the login of a node that has users, and an older id does not undo it', () => {
  assert.deepEqual(
    [
      node(true, token('ann'), reads(LOGGED_OUT), reads(ANN)),
      node(true, token('ann'), reads(ANN, '2')),
      node(true, token('ann'), LEAVE),
      after('kim', undefined, LEAVE),
      node(true, reads(NOBODY, '2'), reads(NOBODY, '3'), LEAVE),
      anonymous(reads(LOGGED_OUT), reads(ANN)),
      anonymous(LEAVE),
    ].map(stampOf),
    [
      ...['ann', 'ann', 'ann', 'kim'].map((user) => ({ user, login: 'ended' })),
      { user: null, login: 'ended', ended: '1' },
      { user: '', login: '2' },
      { user: '', login: '1' },
    ],
  )
})

it('only a node without a name and with a token function goes on as the next user', () => {
  const events = [token('ann'), reads(LOGGED_OUT), FORGET]
  assert.deepEqual(
    [node(true, ...events), node('ann', ...events), after(true, 'fixed', ...events)].map(stampOf),
    [{ user: null, login: '2' }, ...Array(2).fill({ user: 'ann', login: 'ended' })],
  )
})

it("the last user's token does not begin the next login, unless a newer node has seen it", () => {
  const loginAfter = (subject, all, ...before) =>
    stampOf(node(true, ...before, reads(LOGGED_OUT), FORGET, token(subject, all))).login
  const isBack = logins(login('2', 'ann'), login('1', 'ann'))
  const cleared = logins(login(''))
  const unseen = logins(login('2'), login('1'))
  assert.deepEqual(
    [
      loginAfter('ann', LOGGED_OUT),
      loginAfter('ann', LOGGED_OUT, token('kim')),
      loginAfter('kim', LOGGED_OUT, token('kim')),
      loginAfter('bob', ANN),
      loginAfter('ann', ANN),
      stampOf(node(true, reads(NOBODY, '2'), FORGET, token('bob', cleared))).login,
      stampOf(node(true, reads(unseen), token('ann', unseen))).login,
      loginAfter('bob', LOGGED_OUT),
      loginAfter('ann', isBack),
      loginAfter('bob', cleared),
    ],
    [...Array(7).fill('ended'), '2', '2', '2'],
  )
})

it('tells what a token of Bob is to each node', () => {
  const cases = [
    ['same', node(false, token('bob'))],
    ['same', node(false, reads(NOBODY), MISS)],
    ['same', node(true, token('ann'))],
    ['same', node('bob', reads(ANN), MISS)],
    ['first', node(false, reads(ANN))],
    ['first', node(false, MISS, reads(ANN))],
    ['first', node(false, token('kim'), LEAVE, FORGET, reads(ANN))],
    ['other', node(false, reads(ANN), MISS)],
    ['other', node(false, token('ann'))],
    ['other', node(true, token('ann'), LEAVE)],
    ['other', node(true, token('bob'), reads(LOGGED_OUT), FORGET, token('kim', LOGGED_OUT))],
    ['other', node(true, token('ann'), { type: 'pin' })],
    ['other', node(true, { type: 'pin', subject: 'ann' })],
    ['wrong', node('ann', token('ann'), MISS)],
    ['wrong', node('ann', reads(ANN), LEAVE)],
  ]
  for (const [expected, owner] of cases)
    assert.equal(compareSubject(owner, 'bob'), expected, JSON.stringify(owner))
})

it('a node is logged in until a logout, and again with a token of the next login', () => {
  const loggedOut = [token('ann'), reads(LOGGED_OUT)]
  assert.deepEqual(
    [
      node(true),
      node(true, ...loggedOut, FORGET, token('bob', LOGGED_OUT)),
      node(true, ...loggedOut),
      node(true, ...loggedOut, FORGET),
      anonymous(LEAVE),
      anonymous(reads(LOGGED_OUT)),
    ].map(isLoggedIn),
    [true, true, false, false, false, false],
  )
})

it('pinning gives a subject only to a node with a token function', () => {
  const pin = { type: 'pin', subject: 'ann' }
  assert.deepEqual(
    [node(true, pin), anonymous(pin), node(true, token('bob'), { type: 'pin' })].map(
      (owner) => stampOf(owner).user,
    ),
    ['ann', '', 'bob'],
  )
})

it('work without a user belongs to whoever had a token during its login', () => {
  const stamps = [
    { user: 'kim', login: '1' },
    { user: null, login: '1' },
    { user: null, login: 'ended', ended: '1' },
    { user: null, login: '2' },
    { user: null, login: '0' },
  ]
  assert.deepEqual(
    stamps.map((stamp) => authorOf(node(true), stamp, LOGGED_OUT)),
    ['kim', 'ann', 'ann', null, null],
  )
})

it('tells which stored work a node owns', () => {
  const [bob, shared] = [node(false, token('bob')), node(true, token('bob'))]
  const [byAnn, byGuest] = ['ann', null].map((user) => ({ user, login: '1' }))
  const cases = [
    [true, bob, {}],
    [true, bob, { user: 'bob', login: 'ended' }],
    [true, bob, byGuest],
    [true, anonymous(), { user: null, login: '0' }],
    [true, shared, byAnn, true],
    [true, bob, { user: '', login: '1' }, true],
    [false, bob, { user: '', login: '1' }, false],
    [false, node('bob', token('bob')), { user: '', login: '1' }, true],
    [false, shared, byAnn, false],
    [false, bob, byAnn, true],
    [false, bob, { user: null, login: '0' }],
    [false, anonymous(), byAnn],
    [false, shared, { user: 'ann', login: 'ended' }, true],
    [false, nextOwner(shared, { type: 'pin' }), byAnn, true],
    [false, nextOwner(shared, LEAVE), { user: 'ann', login: 'ended' }, true],
  ]
  for (const [expected, owner, stamp, isOffline = false] of cases)
    assert.equal(owns(owner, stamp, NOBODY, isOffline), expected, JSON.stringify([owner, stamp]))
})
