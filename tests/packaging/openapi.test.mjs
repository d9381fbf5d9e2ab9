// A TypeScript client, generated from the package's OpenAPI file as openapi-typescript's docs
// teach.
import assert from 'node:assert/strict'
import { mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { judge, judgeToken, secured } from '../relay/backend.mjs'
import { run } from '../relay/support.mjs'

const tools = path.join(process.env.CONFLUX_PACKAGING, 'node_modules')

const CLIENT = `
import createClient from 'openapi-fetch'
import type { paths } from './schema.js'

export const use = async (baseUrl: string, token: string) => {
  const client = createClient<paths>({ baseUrl, headers: { authorization: 'Bearer ' + token } })
  const params = { path: { room: 'team/doc 1' } }
  const performed = await client.POST('/api/rooms/{room}/perform', { params, body: { method: 'append', args: ['a'] } })
  const state = await client.GET('/api/rooms/{room}/state', { params })
  const missing = await client.GET('/api/rooms/{room}/info', { params: { path: { room: '-' }, query: { name: '..' } } })
  const list = await client.GET('/api/rooms')
  return [performed.data?.action, state.data?.state, missing.error?.error.message, list.data?.rooms.map(({ name }) => name)]
}`

it('a generated client compiles and runs', async (t) => {
  const cwd = path.join(process.env.CONFLUX_PACKAGING, 'openapi')
  await mkdir(cwd, { recursive: true })
  await writeFile(path.join(cwd, 'client.ts'), CLIENT)
  await run(
    path.join(tools, '.bin/openapi-typescript'),
    [path.join(tools, 'conflux-wasm/openapi.json'), '-o', 'schema.d.ts'],
    { cwd },
  )
  const options = [
    '--strict',
    '--skipLibCheck',
    '--module',
    'nodenext',
    '--target',
    'es2022',
    '--types',
    'react',
  ]
  await run(path.join(tools, '.bin/tsc'), [...options, 'client.ts'], { cwd }).catch(({ stdout }) =>
    assert.fail(stdout),
  )
  const server = await secured(t)
  await judge(t, server, 'team/doc 1')
  const { use } = await import(path.join(cwd, 'client.js'))
  assert.deepEqual(await use(`http://${server.address}`, judgeToken()), [
    'a',
    ['a'],
    'there is no room ".."',
    ['team/doc 1'],
  ])
})
