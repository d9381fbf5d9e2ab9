// Helpers that the parts of the operations test share.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import http from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'

/** How long a step may take before it counts as stuck, in ms. */
export const STUCK = 90_000

export const run = (program, args) => promisify(execFile)(program, args, { timeout: STUCK })

/** An HTTP request to a local port. `fetch` would cost each seed noticeably more processor time. */
export const request = async (port, path, { body, ...options } = {}) => {
  const response = await new Promise((resolve, reject) => {
    http
      .request({ host: '127.0.0.1', port, path, ...options }, resolve)
      .on('error', reject)
      .end(body)
  })
  return { status: response.statusCode, headers: response.headers, text: await text(response) }
}

/**
 * Polls until `check` returns something truthy. `what` is a text, or a function that returns one.
 */
export const eventually = async (what, check) => {
  const deadline = performance.now() + STUCK
  while (!(await check())) {
    if (performance.now() > deadline)
      throw new Error(`stuck waiting for ${typeof what === 'function' ? what() : what}`)
    await sleep(20)
  }
}

/**
 * Random choices. Each concurrent part has a stream of its own, so that timing does not change
 * them.
 */
export const randomOf = (seed, stream) => {
  let draws = 0
  const below = (limit) =>
    createHash('sha256').update(`${seed} ${stream} ${draws++}`).digest().readUInt32LE() % limit
  return {
    below,
    pick: (list) => list[below(list.length)],
    shuffle: (list) =>
      list
        .map((item) => [below(2 ** 32), item])
        .sort(([a], [b]) => a - b)
        .map(([, item]) => item),
  }
}
