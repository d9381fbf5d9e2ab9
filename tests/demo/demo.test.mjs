// Runs `cargo xtask demo` as somebody does who has just heard of Conflux.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { describe, it } from 'node:test'
import { freePort } from '../node/support.mjs'

describe('cargo xtask demo', () => {
  for (const signal of ['SIGTERM', 'SIGHUP']) {
    it(`serves the page first, then rooms and the lab, and ends with all that it started: ${signal}`, async (t) => {
      const port = await freePort()
      const demo = spawn('cargo', ['xtask', 'demo', '--no-open', '--port', String(port)], {
        stdio: ['pipe', 'ignore', 'pipe'],
      })
      t.after(() => demo.kill())
      const lines = createInterface({ input: demo.stderr })[Symbol.asyncIterator]()
      const says = async (words) => {
        for (let line = await lines.next(); !line.done; line = await lines.next())
          if (line.value.includes(words)) return
        assert.fail(`it has never said: ${words}`)
      }
      const get = (page) => fetch(`http://127.0.0.1:${port}/${page}`)
      await says(`the demo is at http://localhost:${port}/`)
      assert.match(await (await get('')).text(), /<title>Conflux/)
      assert.equal(
        (await get('conflux-wasm/conflux_bg.wasm')).headers.get('content-type'),
        'application/wasm',
      )
      await says('the lab is ready')
      // The relay has taken the place of the file server by now.
      assert.match(await (await get('healthz')).text(), /^ok/)
      assert.equal((await get('lab/')).status, 200)
      demo.kill(signal)
      await once(demo, 'exit')
      // The relay says goodbye to its guests first.
      while (
        await get('').then(
          () => true,
          () => false,
        )
      )
        await new Promise((resolve) => setTimeout(resolve, 50))
    })
  }
})
