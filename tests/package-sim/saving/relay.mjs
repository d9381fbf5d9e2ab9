// A relay with one room, which is the shipped room service, and the WebSockets that reach it.
import { createRequire } from 'node:module'
import path from 'node:path'
import { packageDir } from '../bundle.mjs'

const { CoreRoom } = createRequire(import.meta.url)(path.join(packageDir, 'conflux.cjs'))

const DELETED = 4404

export const tokenOf = (sub) =>
  `e30.${Buffer.from(JSON.stringify({ sub })).toString('base64url')}.x`
const subjectOf = (token) => token && JSON.parse(Buffer.from(token.split('.')[1], 'base64url')).sub

export class Relay {
  #room
  #name
  /** By number. */
  #sockets = new Map()
  #lastSocket = 0
  /** Guest ids, by secret and subject. */
  #guests = new Map()
  #due
  /** How often the room has been deleted and created again. */
  life = 0

  constructor(world) {
    this.world = world
  }

  /** Makes a page's class `WebSocket`. */
  of(page) {
    const relay = this
    return class WebSocket {
      readyState = 0
      bufferedAmount = 0

      constructor(address) {
        page.effect()
        this.link = relay.#connect(page, this, new URL(address).searchParams.get('room'))
      }

      send(data) {
        page.effect()
        relay.#toRelay(this.link, () =>
          relay.#receive(
            this.link,
            typeof data === 'string' ? JSON.parse(data) : Uint8Array.from(data),
          ),
        )
      }

      close() {
        this.readyState = 3
        relay.#toRelay(this.link, () => relay.#close(this.link))
      }
    }
  }

  #latency() {
    return this.world.random.between(100, this.world.conditions.network)
  }

  #toRelay(link, step) {
    const { world } = this
    link.sentUntil = Math.max(link.sentUntil, world.now + this.#latency())
    world.schedule(link.sentUntil - world.now, () => link.isOpen && !link.isMute && step())
  }

  #toPage({ page, socket }, step) {
    page.task('socket', this.#latency(), () => socket.readyState < 3 && step(socket))
  }

  #connect(page, socket, name) {
    const link = { page, socket, name, number: ++this.#lastSocket, sentUntil: 0, isOpen: true }
    this.#sockets.set(link.number, link)
    if (page.isOffline || (this.world.isOffline && !page.isRemote)) this.#close(link, 1006)
    else
      this.#toPage(link, () => {
        page.isCut = false
        Object.assign(socket, { readyState: 1 }).onopen?.()
      })
    return link
  }

  #send(link, data) {
    this.#toPage(link, (socket) =>
      socket.onmessage?.({ data: ArrayBuffer.isView(data) ? data : JSON.stringify(data) }),
    )
  }

  #receive(link, message) {
    if (link.pieces) {
      link.pieces.push(message)
      if (link.pieces.length < link.count) return
      message = Buffer.concat(link.pieces)
      link.pieces = undefined
    }
    if (ArrayBuffer.isView(message)) this.#room.receive(link.number, link.guest, message)
    else if (message.pieces) Object.assign(link, { pieces: [], count: message.pieces })
    else if (link.guest) this.#send(link, {})
    else this.#admit(link, message)
    this.#run()
  }

  #admit(link, { secret, token, epoch }) {
    const { conditions } = this.world
    const sub = subjectOf(token)
    if (conditions.users !== 'none' && !sub) return this.#close(link, 4401)
    if (conditions.isPrivate && sub === 'bob') return this.#close(link, 4403)
    this.#name = link.name
    this.#room ??= this.#seeded(() => new CoreRoom(link.name))
    const key = `${secret} ${sub}`
    if (!this.#guests.has(key)) this.#guests.set(key, this.#guests.size + 2)
    link.guest = this.#guests.get(key)
    this.world.note(`page ${link.page.name} connects as guest ${link.guest} (${sub})`)
    this.#send(link, { max: 4 << 20, access: 'write' })
    this.#room.connect(link.number, link.guest, 'judge', '', JSON.stringify({ sub }))
    this.#room.remember(link.number, epoch)
  }

  /** The service takes its seed from `Math.random`. */
  #seeded(create) {
    const original = Math.random
    Math.random = () => this.world.random.next() / 2 ** 32
    const room = create()
    Math.random = original
    return room
  }

  /** Deletes the room and creates it again. Returns whether there was one. */
  recreate() {
    const old = this.#room
    if (!old) return false
    this.#room = undefined
    for (const link of [...this.#sockets.values()].filter(({ guest }) => guest)) {
      link.page.hasLostRoom = true
      this.#close(Object.assign(link, { guest: undefined }), DELETED)
    }
    this.#room = this.#seeded(() => old.successor(this.#name))
    old.free()
    this.life += 1
    return true
  }

  #close(link, code = 1001) {
    if (!this.#sockets.delete(link.number)) return
    link.isOpen = false
    this.#toPage(link, (socket) => {
      link.page.isCut = true
      Object.assign(socket, { readyState: 3 }).onclose?.({ code, reason: '' })
    })
    if (link.guest) this.#room.disconnect(link.number)
    this.#run()
  }

  #run() {
    const { world } = this
    if (!this.#room) return
    for (const [number, frame, code] of this.#room.run(world.now / 1000)) {
      const link = this.#sockets.get(number)
      if (link && frame) this.#send(link, frame)
      else if (link) this.#close(link, code)
    }
    const due = this.#room.deadline() * 1000
    if (!due || (this.#due > world.now && this.#due <= due)) return
    this.#due = Math.max(due, world.now + 1000)
    world.schedule(this.#due - world.now, () => this.#run())
  }

  /**
   * Breaks the connections of some pages. With `delay`, they first carry nothing for so long, in
   * µs.
   */
  cut(isCut, delay = 0) {
    for (const link of [...this.#sockets.values()].filter(({ page }) => isCut(page))) {
      link.isMute = true
      this.world.schedule(delay, () => this.#close(link, 1006))
    }
  }

  /** A page is gone. What it has sent last may still arrive. */
  disconnect(page) {
    this.world.schedule(this.world.random.below(2 * this.world.conditions.network), () =>
      this.cut((other) => other === page),
    )
  }

  free() {
    this.#room?.free()
  }
}
