// Finds the moments whose states may not be what users saw, because the reducer has changed, or because
// this page lacks the `migrate` that the room's server has run.
//
// A saved state is exact, and so is a replay of an older version's changes. Other moments count as exact
// if their replay reaches the next saved state or, after the last one, the node's own.
import { fail } from '../common/errors.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { Place, Replay, Source } from './replay.js' */

/**
 * Compares two values of JSON, apart from the order of their keys.
 * @type {(a: any, b: any) => boolean}
 */
const isSame = (a, b) => {
  if (typeof a !== 'object' || typeof b !== 'object' || !a || !b) return a === b
  const keys = Object.keys(a)
  const isAlike = Array.isArray(a) === Array.isArray(b) && keys.length === Object.keys(b).length
  return isAlike && keys.every((key) => Object.hasOwn(b, key) && isSame(a[key], b[key]))
}

export class Exactness {
  #host
  #source
  #replay
  /**
   * Whether the replay from a saved state misses its goal, by that state's index.
   * @type {Map<number, Promise<boolean | undefined>>}
   */
  #misses = new Map()
  /**
   * Whether a release has changed the data, by the index of its first state.
   * @type {Map<number, boolean>}
   */
  #releases = new Map()

  /**
   * @param {NodeHost} host
   * @param {Source} source
   * @param {Replay} replay
   */
  constructor(host, source, replay) {
    this.#host = host
    this.#source = source
    this.#replay = replay
  }

  /**
   * Throws if this page has no `migrate`, and a release since the place has changed the data. In a
   * cluster of tabs, no server can have one.
   * @param {Place} place
   */
  async checkMigration(place) {
    const { machine, tabs, options } = this.#host
    const { unmigratedData } = machine.hooks
    if (!unmigratedData || tabs || !this.#replay.isOld(place)) return
    const { states } = this.#replay.outline
    for (const [i, { index, version, gapAfter }] of states.entries()) {
      if (index <= place.index || version <= states[i - 1]?.version || gapAfter > 0) continue
      if (version > (options.version ?? 1)) return
      if (!this.#releases.has(index))
        this.#releases.set(index, await this.#changesData(index, unmigratedData))
      if (this.#releases.get(index))
        throw fail(
          'MIGRATION_FAILED',
          `this moment needs the \`migrate\` of version ${version}, which this page lacks`,
        )
    }
  }

  /**
   * Compares the data before and after a release, if both can be computed.
   * @param {number} index The first state of the release.
   * @param {(state: unknown) => unknown} dataOf
   */
  async #changesData(index, dataOf) {
    const [before, after] = [await this.#replay.to(index - 1), await this.#replay.to(index)]
    if (!before || !after || before.isSubstitute) return false
    return !isSame(dataOf(this.#replay.migrated(before)), dataOf(this.#replay.migrated(after)))
  }

  /** @param {Place} place */
  async isInexact(place) {
    if (this.#replay.isOld(place)) return false
    const { index } = place
    const { states } = this.#replay.outline
    const at = states.findLastIndex((saved) => saved.index <= index)
    const [from, next] = [states[at]?.index ?? index, states.at(at + 1)]
    if (from === index || (next && next.version !== states[at].version)) return false
    const misses =
      this.#misses.get(from) ?? (next ? this.#missesSaved(next.index) : this.#missesLive())
    this.#misses.set(from, misses)
    // The moment stays viewable, and the next one tries again.
    const result = await misses.catch(() => undefined)
    if (result === undefined) this.#misses.delete(from)
    return result ?? false
  }

  /** @param {number} index */
  async #missesSaved(index) {
    const [place, json] = await Promise.all([this.#replay.into(index), this.#source.state(index)])
    return place && json !== undefined ? this.#differs(place, json) : undefined
  }

  async #missesLive() {
    const { node, machine } = this.#host
    const live = this.#host.committed()
    const place = await this.#replay.to(Infinity)
    if (!place || !this.#differs(place, machine.save(live))) return false
    // The history may only be ahead of the node.
    if (node.status().phase !== 'member' || node.status().paused) return undefined
    await this.#host.catchUp()
    return this.#host.committed() === live || undefined
  }

  /** @type {(place: Place, json: string) => boolean} */
  #differs({ state }, json) {
    const replayed = this.#host.machine.save(state)
    return replayed !== json && !isSame(JSON.parse(replayed), JSON.parse(json))
  }
}
