// The users: guests and HTTP clients that add values without end.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Ledger, enter } from './ledger.mjs'
import { eventually, randomOf, request } from './support.mjs'

export const BUSY_ROOMS = ['red', 'blue']

const isRetryable = ({ status, text }) =>
  [undefined, 503, 504].includes(status) || (status === 409 && text.includes('"RUNNING"'))

export class Load {
  ledger = new Ledger()
  /** `{ room, node }` for every guest. */
  guests = []
  /** `{ room, value }` for every HTTP request that has succeeded. */
  requests = []
  /** The random bytes in each action of a guest. */
  padding = 1_000
  #port
  #seed
  #writers = []
  #isStopping = false

  constructor(port, seed) {
    this.#port = port
    this.#seed = seed
  }

  startGuests() {
    for (const room of [...BUSY_ROOMS, ...BUSY_ROOMS]) {
      const node = enter(this.#port, room)
      this.guests.push({ room, node })
      this.#startWriter('guest', async (value) => {
        await node.perform('add', [value, randomBytes(this.padding).toString('base64')])
        this.ledger.add(room, value)
      })
    }
  }

  startHttpClients() {
    for (const room of BUSY_ROOMS) this.#startWriter('http', (value) => this.request(room, value))
  }

  #startWriter(kind, write) {
    const name = `${kind}${this.#writers.length}`
    const random = randomOf(this.#seed, name)
    const loop = async () => {
      for (let count = 1; !this.#isStopping; count++) {
        await write(`${name}-${count}`)
        await sleep(random.below(100))
      }
    }
    this.#writers.push(loop())
  }

  /**
   * Sends one attempt, with the value as its Idempotency-Key. After a connection error, the answer
   * has no `status`.
   */
  #post(room, value, timeout) {
    return request(this.#port, `/api/rooms/${room}/perform`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': value },
      body: JSON.stringify({ method: 'add', args: [value], timeout }),
    }).catch((error) => ({ text: String(error) }))
  }

  /** Repeats a request until its answer is final. That answer must be the action. */
  async repeat({ room, value }, firstTimeout = 2_000) {
    let answer = await this.#post(room, value, firstTimeout)
    const describe = () =>
      `request ${value} in room ${room}, answered with ${answer.status} ${answer.text}`
    await eventually(describe, async () => {
      if (!isRetryable(answer)) return true
      await sleep(200)
      answer = await this.#post(room, value, 2_000)
    })
    assert.ok(answer.status === 200 && JSON.parse(answer.text).action?.value === value, describe())
  }

  /** Adds a new value over HTTP. */
  async request(room, value, firstTimeout) {
    await this.repeat({ room, value }, firstTimeout)
    this.requests.push({ room, value })
    this.ledger.add(room, value)
  }

  /** Uses a new room once and leaves it, which makes it a candidate for `--forget-after`. */
  async visitNewRoom() {
    const room = `quiet-${this.ledger.size}`
    const node = enter(this.#port, room)
    await node.perform('add', ['visit'])
    this.ledger.add(room, 'visit')
    await node.close()
  }

  /** Waits for more acknowledgements. */
  progress(count = 5) {
    const goal = this.ledger.size + count
    return eventually('performs to succeed', () => this.ledger.size >= goal)
  }

  /** Waits until every writer has the answer to its last perform. */
  async stop() {
    this.#isStopping = true
    await Promise.all(this.#writers)
  }
}
