// What an operator runs behind a load balancer: one relay on SQLite, or two on PostgreSQL and
// Redis.
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { startPostgres } from '../node/postgres.mjs'
import { startRedis } from '../node/servers.mjs'
import { freePort } from '../node/support.mjs'
import { startBalancer } from './balancer.mjs'
import { Relay } from './relay.mjs'
import { run } from './support.mjs'

export const DISK_BYTES = 64 << 20

export class Deployment {
  #folder = mkdtempSync(path.join(os.tmpdir(), 'conflux-operations-'))
  #cleanups = [() => rmSync(this.#folder, { recursive: true })]
  #paths = 0
  #program
  /** The flags that say where the rooms are. */
  #storage
  #busPort
  #stopBus
  /** The folder of the disk that holds the rooms. */
  disk = path.join(this.#folder, 'disk')
  data = path.join(this.disk, 'data')
  relays = []
  balancer
  postgres

  /** `relay` is the program under test. The relays start as `upgradeFrom`, if that is given. */
  async start({ backend, relay, upgradeFrom, canMount, flags = [] }) {
    this.#program = relay
    // PostgreSQL may run as another user.
    chmodSync(this.#folder, 0o755)
    mkdirSync(this.disk)
    if (canMount) {
      await run('mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'none', this.disk])
      this.#cleanups.push(() => run('umount', ['--lazy', this.disk]))
    }
    if (backend === 'postgres') await this.#startServers()
    this.#storage = this.postgres ? ['--database', this.postgres.url] : ['--data', this.data]
    const args = this.postgres
      ? [...this.#storage, '--bus', `redis://127.0.0.1:${this.#busPort}`]
      : this.#storage
    while (this.relays.length < (this.postgres ? 2 : 1))
      this.relays.push(this.newRelay([...args, ...flags], upgradeFrom))
    await Promise.all(this.relays.map((one) => one.start()))
    this.balancer = await startBalancer(this.relays)
  }

  async #startServers() {
    this.postgres = await startPostgres({ tablespace: this.data })
    this.#cleanups.push(this.postgres.stop, () => this.#stopBus?.())
    this.#busPort = await freePort()
    await this.restartBus()
  }

  async restartBus() {
    const stop = this.#stopBus
    this.#stopBus = undefined
    await stop?.()
    this.#stopBus = await startRedis(this.#busPort)
  }

  newRelay(args, program = this.#program) {
    const relay = new Relay(program, args, this.newPath('clock'))
    this.#cleanups.push(() => relay.stop())
    return relay
  }

  /** An unused path, which is not on the rooms' disk. */
  newPath(name) {
    return path.join(this.#folder, `${name}-${++this.#paths}`)
  }

  /** Runs a subcommand of the relay under test, and returns its output. */
  async command(...words) {
    return (await run(this.#program, [...words, ...this.#storage])).stdout
  }

  async stop() {
    while (this.#cleanups.length > 0) await this.#cleanups.pop()()
  }
}
