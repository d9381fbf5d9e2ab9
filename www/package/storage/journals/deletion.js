// Keeps work that was meant for a deleted room out of a new room with the same name. Each journal
// names an epoch of its room, and the relay refuses a connection that sends one from before.
import { HEAD_START } from '../../common/channel.js'

/** @import { JournalHost } from '../../api/host.js' */
/** @import { Journals } from './journals.js' */

export class Deletion {
  #host
  #journals
  /** The relay has let this node into the room, so its state is more than the cached copy. */
  #hasEntered = false

  /**
   * @param {JournalHost} host
   * @param {Journals} journals
   */
  constructor(host, journals) {
    this.#host = host
    this.#journals = journals
  }

  /** Any epoch will do, because a journal ends when its room is deleted. */
  noteEpoch() {
    const { own } = this.#journals.set
    if (!this.#host.isRoom || (this.#hasEntered && own.epoch > 0)) return
    const { term, phase } = this.#host.core().status()
    this.#hasEntered ||= phase === 'member' && term > 0
    // Edits of a first view are meant for its room. A later journal no longer has such edits.
    const head = Object(this.#host.channelOptions)[HEAD_START] ?? {}
    const epoch = head.epoch ?? term
    delete head.epoch
    if (own.epoch > 0 || epoch === 0) return
    own.epoch = epoch
    if (own.database && this.#host.tickets.performs.size > 0)
      own.write((log) => log.restamp()).catch(() => {})
  }

  /**
   * The relay refuses the connection, because its work was meant for a room that has been deleted.
   * Resolves with whether the node can go on: it can if that was only an earlier page's work, or if
   * it knows the deleted room only from the cached copy.
   * @param {Error} error
   * @param {boolean} isReplaced The room has been created again, so journals with a later epoch may
   *   be for the new one.
   * @param {() => void} dropCopy
   */
  async handle(error, isReplaced, dropCopy) {
    const journals = this.#journals
    const { set } = journals
    const { guest } = set
    this.#host.tickets.sentBefore = this.#host.core().sentBefore()
    // The relay also refuses a connection for the state that it starts from.
    const mayBeCopy = !this.#hasEntered && set.own.epoch > 0 && set.next.epoch > set.own.epoch
    if (isReplaced && guest !== set.own.id && !mayBeCopy) {
      await set.recovery?.reject(error, (id) => id === guest)
      set.switchGuest()
      return true
    }
    await journals.opened
    await set.recovery?.reject(error, (_, epoch) => !isReplaced || epoch <= set.own.epoch)
    const { own } = set
    if (!isReplaced || this.#hasEntered) journals.stop()
    // Storage first, because the app may close the node as soon as a perform is rejected.
    own.handle('suspend')
    await own.written()
    if (own.database) await set.recovery?.queues?.remove(own.secret).catch(() => {})
    own.saveTail()
    dropCopy()
    if (journals.isClosed) return false
    journals.clearShown()
    set.rejectPending(() => error)
    journals.reopen()
    return true
  }
}
