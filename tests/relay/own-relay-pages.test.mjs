// The documents of docs/authentication.md and http-api.md, on a real relay.
// oidc.test.mjs runs the login with a provider.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import WebSocket from 'ws'
import { needs, needsUnix } from '../needs.mjs'
import { example, openBoard, optionsIn, when } from '../node/deploy-pages.mjs'
import { snippets } from '../node/support.mjs'
import { entry, project } from './app-server.mjs'
import { eventually, relay, run, start } from './support.mjs'

const { signToken } = await entry('server.js')
const nextRejection = () => {
  let onRejected
  const rejection = new Promise((resolve) => (onRejected = resolve))
  return { onRejected, rejection }
}

it(
  'authentication: only the service runs the rules, for the users of the tokens',
  { skip: needsUnix || needs('openssl') },
  async (t) => {
    const notes = `initial: { title: '', notes: [] },
      methods: { add(text) { return { notes: [{ text, author: this.performer.user }] } } }`
    const page = await example('authentication', 'Connect the page', [
      "initial: { title: '' }",
      notes,
    ])
    const [{ code: commands }] = await snippets('docs/authentication.md', 'sh')
    const [makeKey, startRelay] = commands.trim().split('\n')
    const signing = await example('authentication', 'Sign tokens')
    const cwd = project({
      'board.js': page,
      'session.js': "export const user = 'ann'",
      'sign.js': `${signing}console.log(token)`,
    })
    await run('sh', ['-c', makeKey], { cwd })
    const { address } = await relay(t, [...startRelay.split(' ').slice(1), '--memory'], { cwd })
    const key = readFileSync(path.join(cwd, 'relay.key'))
    const open = (token, changes) => {
      const options = optionsIn(page, { fetch: async () => new Response(token) })
      const channel = { ...options.channel, url: `ws://${address}/ws`, WebSocket }
      return openBoard(t, { ...options, channel, ...changes })
    }

    // This page has removed the rules. Its edit waits for the service, which rejects it.
    const { onRejected, rejection } = nextRejection()
    const tokenOf = (sub, role) => signToken({ key, room: 'board', sub, role })
    const eve = open(tokenOf('eve', 'write'), { validate: undefined, onRejected })
    await when(eve, ({ access }) => access === 'write')
    assert.equal(eve.node.status().role, 'guest')

    const code = await example('authentication', 'Run the judge', ['127.0.0.1:8080', address])
    const service = start(t, process.execPath, ['--input-type=module', '--eval', code], { cwd })
    await eve.ready()
    eve.set('title', 5)
    assert.equal((await rejection).code, 'REJECTED')

    const ann = open(await run(process.execPath, ['sign.js'], { cwd }))
    await ann.perform('add', ['hello'])
    assert.deepEqual(ann.getState().notes, [{ text: 'hello', author: 'ann' }])

    const reader = open(tokenOf('bob', 'read'))
    await when(reader, ({ access }) => access === 'read')
    await assert.rejects(reader.perform('add', ['me too']), { code: 'FORBIDDEN' })

    await fetch(`http://${address}/api/revocations`, {
      method: 'POST',
      headers: { authorization: `Bearer ${tokenOf('admin', 'judge')}` },
      body: JSON.stringify({ sub: 'bob' }),
    })
    await when(reader, ({ access }) => access === 'denied')

    await service.stop('SIGTERM')
    assert.equal(service.child.exitCode, 0, service.log)
  },
)

it('HTTP API: curl changes, reads and streams a document', { skip: needs('curl') }, async (t) => {
  const { address } = await relay(t, ['--memory'])
  const channel = { name: 'websocket', url: `ws://${address}/ws`, WebSocket }
  const board = openBoard(t, { ...optionsIn(await example('http-api', '# HTTP API')), channel })
  await board.ready()
  const [{ code }] = await snippets('docs/http-api.md', 'sh')
  const [perform, read, listen] = code.trim().replaceAll('localhost:8080', address).split('\n')
  const curl = async (command) => JSON.parse(await run('sh', ['-c', `${command} --silent`]))

  assert.equal((await curl(perform)).action.method, 'add')
  const documented = JSON.parse((await snippets('docs/http-api.md', 'json'))[0].code)
  const response = await curl(read)
  assert.deepEqual(response.state.doc, documented.state.doc)
  assert.deepEqual(Object.keys(response), Object.keys(documented))
  assert.deepEqual(Object.keys(response.state), Object.keys(documented.state))

  const stream = start(t, 'sh', ['-c', `exec ${listen} --silent`])
  await eventually(async () => (await curl(perform)) && stream.log.includes('"method":"add"'))
})
