// `serveRooms`: joins the rooms that the relay announces, and leaves those that are idle.
import { fail } from '../common/errors.js'
import { Announcements } from './announcements.js'
import { ServedRoom } from './servedroom.js'
import { readSettings } from './settings.js'

export class Service {
  #settings
  #announcements
  /** @type {Map<string, ServedRoom>} */
  #rooms = new Map()
  /** Settles `ready`; unset afterwards. @type {{ resolve(): void, reject(error: Error): void } | undefined} */
  #starting
  /** @type {Promise<void> | undefined} */ #closing
  /** The last connection error, which is not reported again during an outage. */
  #outage = ''

  /** @param {(options: any) => any} conflux @param {unknown} options */
  constructor(conflux, options) {
    this.#settings = readSettings(conflux, options)
    /** @type {Promise<void>} */
    this.ready = new Promise((resolve, reject) => (this.#starting = { resolve, reject }))
    this.#announcements = new Announcements(this.#settings, { message: (it) => this.#receive(it), lost: (error) => this.#lose(error) })
  }

  get rooms() {
    return [...this.#rooms.keys()]
  }

  close() {
    return (this.#closing ??= this.#drain())
  }

  async #drain() {
    if (this.#starting) this.ready.catch(() => {})
    this.#starting?.reject(fail('CLOSED', 'the service is closed'))
    this.#announcements.send({ draining: true })
    await Promise.allSettled([...this.#rooms.values()].map((room) => room.close()))
    this.#announcements.close()
  }

  /** @param {import('./announcements.js').Announcement} announcement */
  #receive({ join, leave }) {
    this.#starting = void this.#starting?.resolve()
    this.#outage = ''
    if (this.#closing) return
    if (leave) this.#rooms.get(leave.room)?.release()
    if (!join) return
    const open = this.#rooms.get(join.room)
    if (open) open.announcedAt = performance.now()
    // Rejects only after a crash of the core. That is left unhandled, because the process must restart.
    else this.#serve(join.room, join.isNew)
  }

  /** @param {string} name @param {boolean} isNew */
  async #serve(name, isNew) {
    const room = new ServedRoom(this.#settings, name, isNew)
    this.#rooms.set(name, room)
    try {
      const index = await room.closed
      if (index !== undefined) this.#announcements.send({ mirrored: [name, index] })
    } finally {
      this.#rooms.delete(name)
    }
  }

  /** @param {Error & { code: string }} error */
  #lose(error) {
    if (this.#starting && error.code !== 'RELAY') {
      this.#starting = void this.#starting.reject(error)
      this.close()
    } else if (error.message !== this.#outage) this.#settings.report(error)
    this.#outage = error.message
    // The relay now lets users judge, so their states must not reach the app's database.
    if (error.code === 'FORBIDDEN') this.#rooms.forEach((room) => room.close())
  }
}
