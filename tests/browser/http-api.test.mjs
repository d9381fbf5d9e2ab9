// A page calls the relay's HTTP API from another origin.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { judge, judgeToken, secured } from '../relay/backend.mjs'
import { openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()

it('a page of an allowed origin reads results and errors, and any other reads nothing', async (t) => {
  const page = await openPage(await browser.newContext(), `${site.origin}/blank.html`)
  const send = (server, method, path, body) =>
    page.evaluate(
      async ([url, method, body, token]) => {
        const headers = {
          authorization: `Bearer ${token}`,
          'content-type': 'application/json',
          'idempotency-key': 'one',
        }
        const response = await fetch(url, { method, headers, body: JSON.stringify(body) }).catch(
          () => undefined,
        )
        return (
          response && [
            response.status,
            await response.json().then((json) => json.error?.code ?? json),
          ]
        )
      },
      [`http://${server.address}/api/${path}`, method, body, judgeToken()],
    )

  const [allowed, other] = [await secured(t, ['--allow-origin', site.origin]), await secured(t)]
  await judge(t, allowed, 'doc-1')
  assert.deepEqual(
    await send(allowed, 'POST', 'rooms/doc-1/perform', { method: 'append', args: ['a'] }),
    [200, { action: 'a' }],
  )
  assert.deepEqual(await send(allowed, 'POST', 'rooms/doc-1/perform', {}), [
    400,
    'INVALID_ARGUMENT',
  ])
  assert.deepEqual(await send(allowed, 'POST', 'revocation', {}), [404, 'NOT_FOUND'])
  assert.equal((await send(allowed, 'DELETE', 'rooms/doc-1'))[0], 200)
  assert.equal(await send(other, 'GET', 'rooms'), undefined)
})
