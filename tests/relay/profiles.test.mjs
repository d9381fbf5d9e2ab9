// Public profiles, from the server's option to presence, broadcasts, methods and the history.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import WebSocket from 'ws'
import { startConnection } from '../browser/connection.mjs'
import { block, entry, listening, requestToken, visitor } from './app-server.mjs'
import { secured } from './backend.mjs'
import { eventually, join, secret as key } from './support.mjs'

const [{ openHistory }, { signToken }] = await Promise.all(['history.js', 'server.js'].map(entry))
const recipe = await block('presence', 'export const profile')
const { profile } = await import(`data:text/javascript,${encodeURIComponent(recipe)}`)

const secret = { id: 'secret' }
const app = {
  relayArgs: ['--history', '1'],
  authorize: ({ headers }) => ({
    sub: headers.cookie,
    name: 'Alex',
    role: 'write',
    profile: secret,
    claims: { history: true, profile: secret, conflux_profile: secret },
  }),
  methods: {
    whoami() {
      const { claims, profile = null } = this.performer
      return { keys: Object.keys(claims).sort(), profile }
    },
  },
}
const keys = ['conflux_profile', 'history', 'iat', 'profile', 'sub']
const seenBy = (node, value) => node.presence.all().find((it) => it.value === value)
const authorsIn = async (node) =>
  (await (await openHistory(node)).entries()).map(({ performer }) => [
    performer.name,
    performer.profile,
  ])

for (const isOn of [true, false]) {
  it(
    isOn ? 'a profile tells namesakes apart' : 'by default, only the name is public',
    async (t) => {
      const { site } = await listening(t, { ...app, ...(isOn && { profile }) })
      const profileOf = (sub) => (isOn ? { id: sub, picture: `/pictures/${sub}.png` } : undefined)
      const nodes = []
      for (const sub of ['1', '2']) {
        const node = visitor(t, site, sub)
        nodes.push(node)
        node.presence.set(sub)
        assert.deepEqual(await node.perform('whoami'), { keys, profile: profileOf(sub) ?? null })
      }
      for (const node of nodes) {
        await eventually(() => node.presence.all().length === 2)
        for (const sub of ['1', '2']) assert.deepEqual(seenBy(node, sub).profile, profileOf(sub))
      }
      const heard = new Promise((resolve) => nodes[1].on('broadcast', resolve))
      nodes[0].broadcast({ profile: 'fake' })
      assert.deepEqual((await heard).profile, profileOf('1'))
      assert.deepEqual(
        await authorsIn(nodes[1]),
        ['1', '2'].map((id) => ['Alex', isOn ? { id } : undefined]),
      )
    },
  )
}

it('a profile without an id, or with too much, is reported to the server', async (t) => {
  const profiles = [{ picture: '/a.png' }, { id: 1, picture: 'x'.repeat(2000) }]
  const { site, errors } = await listening(t, { profile: async () => profiles.shift() })
  for (const message of [/`profile` must be an object whose `id`/, /at most 1024 bytes/]) {
    assert.equal((await requestToken(site, { cookie: 'ann' })).status, 500)
    assert.match(errors.pop().message, message)
  }
})

const tokenWith = (options) =>
  signToken({
    key,
    room: 'r',
    sub: 'a',
    name: 'Alex',
    role: 'judge',
    claims: { history: true },
    ...options,
  })

it('a renewed token changes or withdraws the profile', async (t) => {
  const server = await secured(t, ['--leeway', '0'])
  let profile = { id: '1' }
  const ann = join(t, server, { token: () => tokenWith({ profile, expiresIn: 2 }) })
  const bob = join(t, server, { token: tokenWith() })
  ann.presence.set('ann')
  for (profile of [{ id: '1' }, { id: '2' }, undefined])
    await eventually(() =>
      [ann, bob].every((node) => seenBy(node, 'ann')?.profile?.id === profile?.id),
    )
})

for (const isAway of [false, true]) {
  it(`a new connection withdraws the name and the profile${isAway ? ' from who was away' : ''}`, async (t) => {
    const server = await secured(t)
    const connection = await startConnection(t, `http://${server.address}`)
    let identity = { profile: { id: '1' } }
    const ann = join(t, server, { token: () => tokenWith(identity) })
    const bob = join(
      t,
      { url: `${connection.origin.replace('http', 'ws')}/ws` },
      { token: tokenWith() },
    )
    bob.on('error', () => {})
    ann.presence.set('before')
    await eventually(() => seenBy(bob, 'before')?.profile)
    if (isAway) connection.set('down')
    identity = { name: undefined }
    ann.reconnect()
    await eventually(() => !seenBy(ann, 'before').profile)
    ann.presence.set('after')
    await ann.read()
    connection.set('up')
    await eventually(() => seenBy(bob, 'after'))
    const { name, profile } = seenBy(bob, 'after')
    assert.deepEqual([name, profile], [undefined, undefined])
  })
}

it('a user learns the profile of one who arrives while it is still entering', async (t) => {
  const server = await secured(t)
  const held = []
  let isHolding = true
  class SlowSocket extends WebSocket {
    send(...message) {
      // The token is text, and lets it in.
      if (isHolding && typeof message[0] !== 'string') held.push(() => super.send(...message))
      else super.send(...message)
    }
  }
  const bob = join(t, server, { token: tokenWith(), WebSocket: SlowSocket })
  await eventually(() => bob.status().access && held.length > 0)
  const ann = join(t, server, { token: tokenWith({ profile: { id: '1' } }) })
  const cy = join(t, server, { token: tokenWith() })
  ann.presence.set('ann')
  await eventually(() => seenBy(cy, 'ann'))
  isHolding = false
  for (const send of held) send()
  await eventually(() => seenBy(bob, 'ann'))
  assert.deepEqual(seenBy(bob, 'ann').profile, { id: '1' })
})
