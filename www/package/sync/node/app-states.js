// Converts a node's document for the app's code: its methods, `validate`, `getState` and a history.
import { largeDifference } from '../../common/difference.js'
import { freeze } from '../../common/freeze.js'
import { forApp, originalOf } from '../../common/tables.js'
import { Converter } from '../data/converter.js'
import { withDefaults } from '../data/defaults.js'
import { withTables } from '../data/plain-values.js'
import { map, own } from '../data/values.js'

/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Model } from './node-options.js' */

export class AppStates {
  #converter
  /** @type {Slices | undefined} The last result. Only what differs from it is converted. */
  #last

  /** @param {Pick<Model, 'parts'>} model */
  constructor({ parts }) {
    this.#converter = new Converter(parts)
  }

  /**
   * The result is frozen, so all callers can share its parts.
   * @type {(json: Slices, defaults?: Defaults) => Slices}
   */
  read(json, defaults) {
    const { doc } = this.#converter.fromJson({ doc: json }, { doc: this.#last })
    this.#last = freeze(doc, this.#last, largeDifference)
    return forApp(freeze(withDefaults(doc, defaults)))
  }

  /** @type {(values: Slices) => Slices} */
  toJson(values) {
    const doc = map(originalOf(values), (value, key) => withTables(value, own(this.#last, key)))
    return this.#converter.toJson({ doc }, { doc: this.#last }).doc
  }
}
