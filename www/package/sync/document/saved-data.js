// Decides when a document needs the code that imports a device's earlier data, and downloads it then.
// Most pages have no such data.
import { importPart } from '../../common/import-part.js'
import { DeviceRecord } from '../replica/device-record.js'
import { valuesAside } from './persisted-stores.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Replica } from '../replica/replica.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @import { DocumentLoad } from './sharedload.js' */

export class SavedData {
  #document
  #replica
  #record
  /** @type {DocumentLoad | undefined} */ #importer

  /**
   * @param {SharedDocument} document
   * @param {Replica} replica
   */
  constructor(document, replica) {
    this.#document = document
    this.#replica = replica
    this.#record = new DeviceRecord(/** @type {AnyNode} */ (replica.node), replica.model)
    // After a failure, the copies stay for the next visit.
    this.#record.reading
      ?.then(() => (this.#record.stored.copies.length > 0 ? this.#loadImporter() : undefined))
      .catch(() => {})
  }

  /** A new importer first reviews the copies of earlier visits. */
  async #loadImporter() {
    const { DocumentLoad } = await importPart(import('./sharedload.js'))
    return (this.#importer ??= new DocumentLoad(this.#document, this.#replica, this.#record))
  }

  /**
   * Resolves with whether this device has nothing left to offer.
   * @param {Slices} values
   */
  async load(values) {
    // Apps go on calling this after they have deleted their own copy.
    if (Object.keys(values).length === 0) {
      await Promise.all([this.#record.reading, this.#replica.node?.ready])
      if (this.#record.stored.copies.length === 0) return true
    }
    return (await this.#loadImporter()).load(values)
  }

  /** Takes over the values that attached stores had saved on this device. */
  async offerAttached() {
    const { attachments, options } = this.#document
    for (const [name, { keys }] of attachments) {
      const [values, remove] = valuesAside(options, name, keys)
      if (Object.keys(values).length === 0) continue
      const importer = await this.#loadImporter()
      if (await importer.offer({ [name]: values })) remove()
    }
  }

  close() {
    this.#record.close()
  }
}
