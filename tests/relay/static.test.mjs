// The relay serves a project folder, as in the README.
import assert from 'node:assert/strict'
import { utimesSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { needs, needsUnix } from '../needs.mjs'
import { folderWith, relay, run, secret, visit } from './support.mjs'

const expectStatus = async (server, status, names) => {
  for (const name of names.trim().split(/\s+/))
    assert.equal(await server.status(name), status, name)
}

it(
  'serves the pages, and neither keys nor rooms under any name',
  { skip: needs('sqlite3', 'openssl') },
  async (t) => {
    const cwd = folderWith({
      'index.html': 'page',
      '.env': 'PASSWORD=1',
      '.git/config': '',
      '.well-known/security.txt': '',
      '.well-known/.env': '',
      'node_modules/.pnpm/conflux-wasm@1/browser.js': '',
      'signing.txt': secret,
      'Relay.KEY.old': 'an earlier secret',
      'other.key': secret.toUpperCase(),
      'conflux-data/notes.txt': '',
      'old/notes.txt': '',
    })
    const first = await relay(t, [], { cwd })
    await visit(t, first, [1])
    await first.command('backup', 'backup')
    await first.command('room', 'export', 'r', 'export.txt')
    await first.stop()
    await run(
      'sh',
      [
        '-ec',
        `
    ln -s .pnpm/conflux-wasm@1 node_modules/conflux-wasm; ln -s conflux-data linked
    ln -s signing.txt soft.txt; ln signing.txt hard.txt; cp signing.txt copy.txt
    mkdir page; ln -s ../signing.txt page/index.html
    cp backup/rooms.sqlite monday.db; cp conflux-data/rooms.sqlite-wal monday.log; tar czf conflux-data.tgz conflux-data
    sqlite3 monday.db .dump > dump.txt; sqlite3 app.sqlite 'CREATE TABLE cities (name)'
    openssl genpkey -algorithm ed25519 -out private.pem`,
      ],
      { cwd },
    )
    const args = [
      '--static-dir',
      '.',
      '--auth-key',
      'signing.txt',
      '--forget-after',
      '90',
      '--archive',
      'old',
    ]
    for (const dotfiles of [false, true]) {
      const server = await relay(t, dotfiles ? [...args, '--serve-dotfiles'] : args, { cwd })
      await expectStatus(
        server,
        200,
        '/ /index.html /.well-known/security.txt /node_modules/conflux-wasm/browser.js /app.sqlite',
      )
      await expectStatus(
        server,
        dotfiles ? 200 : 404,
        '/.env /%2eenv /.git/config /.git%2Fconfig /.well-known/.env',
      )
      await expectStatus(
        server,
        404,
        `
      /signing.txt //signing.txt /./signing.txt /%73igning.txt /signing.txt/ /page/../signing.txt /signing.txt?x
      /soft.txt /hard.txt /copy.txt /page/ /Relay.KEY.old /other.key /private.pem
      /conflux-data/rooms.sqlite /conflux-data/rooms.sqlite-wal /conflux-data%2fnotes.txt /linked/notes.txt /old/notes.txt
      /backup/rooms.sqlite /export.txt /monday.db /monday.log /dump.txt /conflux-data.tgz`,
      )
      await server.stop()
    }
  },
)

it('serves a site that shares its folder with the rooms', async (t) => {
  const server = await relay(t, ['--static-dir', '.', '--data', '.'], {
    cwd: folderWith({ 'index.html': '', 'relay.key': secret }),
  })
  await visit(t, server, [1])
  await expectStatus(server, 200, '/')
  await expectStatus(
    server,
    404,
    '/rooms.sqlite /rooms.sqlite-wal /rooms.sqlite-shm /relay.lock /relay.key',
  )
})

// On Windows the ETag has the creation time, which overwriting a file does not change.
it(
  'serves a new release whose files have the same size and time',
  { skip: needsUnix },
  async (t) => {
    const server = await relay(t, ['--static-dir', '.'])
    const release = (content) => {
      writeFileSync(path.join(server.cwd, 'app.js'), content)
      utimesSync(path.join(server.cwd, 'app.js'), 315532801, 315532801)
    }
    release('one')
    const { etag } = (await server.request('/app.js')).headers
    assert.equal(
      (await server.request('/app.js', { headers: { 'if-none-match': `W/${etag}` } })).status,
      304,
    )
    assert.equal(
      (await server.request('/app.js', { headers: { 'if-range': etag, range: 'bytes=1-' } })).text,
      'ne',
    )
    const next = await relay(t, ['--static-dir', '.'], { cwd: server.cwd })
    release('two')
    for (const headers of [
      { 'if-none-match': etag },
      { 'if-modified-since': new Date().toUTCString() },
      { 'if-range': etag, range: 'bytes=1-' },
    ]) {
      for (const each of [server, next])
        assert.equal((await each.request('/app.js', { headers })).text, 'two')
    }
  },
)
