// Tells the app that a replay may have changed its state, after the relay has copied the room
// (src/store/recovery.rs).
import { notice } from './events.js'

/** @import { Greeting } from '../common/channel.js' */
/** @import { Context } from './context.js' */
/** @typedef {'unverified' | 'mismatch' | 'version'} Doubt */

const ADVICE = 'check the data, and increase `version` when an action gets another result'

export class Replays {
  #context
  /**
   * Takes the relay's answer. If the connection ends first, the next judge asks again.
   * @type {((copy: NonNullable<Greeting['copy']>) => void) | undefined}
   */
  #onCopy

  /** @param {Context} context */
  constructor(context) {
    this.#context = context
  }

  /** @param {Greeting} greeting */
  greeted({ copy }) {
    if (!copy) return
    this.#onCopy?.(copy)
    this.#onCopy = undefined
  }

  /**
   * @param {Doubt} doubt
   * @param {number} from The older version.
   */
  handle(doubt, from) {
    const { node, options, channel, machine, mayJudge } = this.#context
    const name = node.room ?? options.cluster
    const label = name === undefined ? '' : ` ${JSON.stringify(name)}`
    const subject = `the ${node.room ? 'room' : 'app'}${label} stopped without saving its state`
    if (doubt === 'unverified') {
      // All its actions are changes, which have the same result in every build.
      if (machine.hooks.isDocument) return
      // This follows most crashes, and is harmless unless the reducer has changed.
      const log = globalThis.document ? console.info : console.warn
      return log(
        `conflux: ${subject}, so its last actions were replayed. If the reducer has changed since, check the data`,
      )
    }
    const message =
      doubt === 'version'
        ? `${subject}, so actions of version ${from} were replayed with this version's code, and \`migrate\` has not seen them: check the data`
        : `${subject}, and this build replays its actions to another state: ${ADVICE}`
    if (!node.room) return notice(this.#context, 'error', 'REPLAYED', message)
    this.#onCopy = (copy) => this.#resume(doubt, message, copy)
    if (mayJudge) channel?.askForCopy?.()
    else this.greeted({ copy: { failure: 'this relay keeps no copies' } })
  }

  /** @type {(doubt: Doubt, message: string, copy: NonNullable<Greeting['copy']>) => void} */
  #resume(doubt, message, { number, failure }) {
    const context = this.#context
    const { cannotCopy } = context.machine.hooks
    if (failure && doubt === 'mismatch' && cannotCopy) return cannotCopy(failure)
    const where = failure
      ? `The earlier data was not kept: ${failure}`
      : `The earlier data is kept as copy ${number}: conflux-relay room export ROOM FILE --copy ${number}`
    notice(context, 'error', 'REPLAYED', `${message}. ${where}`)
    context.core.approveReplay(!failure)
  }
}
