// The registry of a cluster in this browser: which cluster it is, which nodes it has, whose it is,
// and what is still to be deleted of earlier ones.
import { Database } from './database.js'
import { compare } from './owner.js'

/** @import { App } from './owner.js' */
/** @typedef {{ incarnation: string, nodes: string[] }} Cluster */
/**
 * @typedef {{
 *   cluster?: Cluster,
 *   empty?: number,
 *   app?: App,
 *   left?: string[],
 *   destroyed?: true,
 * }} Stored
 */

const KEYS = /** @type {const} */ (['cluster', 'empty', 'app', 'left', 'destroyed'])

export class Registry {
  /**
   * The mark of the empty registry that this page has read: a random number.
   * @type {number | undefined}
   */
  #empty
  #database
  /** The page has let go of the registry. What it still does there leaves no connection behind. */
  #isClosed = false

  /**
   * @param {string} name
   * @param {() => void} blocked
   */
  constructor(name, blocked) {
    this.#database = new Database(name, 'strict', ['registry'], blocked)
  }

  /**
   * See `Database.edit`.
   * @type {<T>(edit: (stored: Stored) => T) => Promise<T>}
   */
  #run(edit) {
    return this.#database.update(KEYS, edit).finally(() => this.#isClosed && this.#database.close())
  }

  /**
   * The cluster that is there. If there is none, this page may found one next.
   * @returns {Promise<Cluster | undefined>}
   */
  async read() {
    // A mark tells this empty registry from one that is there after storage was deleted once more.
    const { cluster, empty } = await this.#run((stored) => {
      if (!stored.cluster) stored.empty ??= Math.random()
      return stored
    })
    this.#empty = empty
    return cluster
  }

  /** The nodes of the cluster, if there is one. Unlike `read`, this does not allow `found`. */
  nodes() {
    return this.#run(({ cluster }) => cluster?.nodes)
  }

  /**
   * The same, but none if the cluster is another application's.
   * @param {App | undefined} mine
   */
  nodesOf(mine) {
    return this.#run(({ cluster, app }) =>
      mine && compare(mine, app) === 'foreign' ? [] : (cluster?.nodes ?? []),
    )
  }

  /**
   * Whether the cluster that is there has this incarnation.
   * @param {string | undefined} incarnation
   */
  has(incarnation) {
    return this.#run(({ cluster }) => Boolean(cluster && cluster.incarnation === incarnation))
  }

  /**
   * Compares this application with that of the cluster. From then on the mark is this one's, unless
   * the cluster is another application's, and this page has not had a node of it before
   * (`isKnown`).
   * @param {App} app
   * @param {boolean} isKnown
   */
  claim(app, isKnown) {
    return this.#run((stored) => {
      const theirs = stored.cluster && stored.app
      const relation = isKnown ? 'same' : compare(app, theirs)
      if (['same', 'changed'].includes(relation) && !(theirs && theirs.version > app.version))
        stored.app = app
      return { relation, theirs }
    })
  }

  /**
   * Founds a cluster, if there is none. Returns the one that is there then; none if storage was
   * deleted since this page read the registry, because the node's record may be gone with it.
   * @param {string} incarnation
   * @param {string} node
   * @returns {Promise<Cluster | undefined>}
   */
  found(incarnation, node) {
    return this.#run((stored) => {
      if (!stored.cluster && stored.empty !== undefined && stored.empty === this.#empty) {
        stored.empty = undefined
        stored.cluster = { incarnation, nodes: [node] }
      }
      return stored.cluster
    })
  }

  /**
   * Adds a node of this incarnation. Returns the incarnation that is there.
   * @param {string} incarnation
   * @param {string} node
   * @returns {Promise<string | undefined>}
   */
  add(incarnation, node) {
    return this.#run((stored) => {
      const { cluster } = stored
      if (cluster?.incarnation === incarnation)
        stored.cluster = { ...cluster, nodes: [...new Set([...cluster.nodes, node])] }
      return cluster?.incarnation
    })
  }

  /**
   * Takes a node off.
   * @param {string} node
   */
  remove(node) {
    return this.#run((stored) => {
      stored.cluster &&= {
        ...stored.cluster,
        nodes: stored.cluster.nodes.filter((other) => other !== node),
      }
    })
  }

  /**
   * Ends the cluster, if it has this incarnation or none is given. Returns the nodes that are to be
   * deleted, which the registry remembers until that is done.
   * @param {string | undefined} incarnation
   * @returns {Promise<string[]>}
   */
  end(incarnation) {
    return this.#run((stored) => {
      // This page may have stood still since its cluster ended, and another one may be there by
      // now.
      if (incarnation && stored.cluster && stored.cluster.incarnation !== incarnation) return []
      const left = [...new Set([...(stored.left ?? []), ...(stored.cluster?.nodes ?? [])])]
      for (const key of KEYS) stored[key] = undefined
      if (left.length > 0) stored.left = left
      stored.destroyed = true
      return left
    })
  }

  /**
   * Why there is no cluster, or `undefined` if there is one. A paused tab can find its storage gone
   * before it hears of `destroy()`, and must still hide its state. Clearing the site's data also
   * deletes the `destroyed` flag.
   * @returns {Promise<'destroyed' | 'storageLost' | undefined>}
   */
  whyGone() {
    return this.#run(({ cluster, destroyed }) =>
      cluster ? undefined : destroyed ? 'destroyed' : 'storageLost',
    )
  }

  /**
   * The nodes of earlier clusters that are still to be deleted. `deleted` are not any more.
   * @param {string[]} deleted
   * @returns {Promise<string[]>}
   */
  left(deleted = []) {
    return this.#run((stored) => {
      const left = (stored.left ?? []).filter((node) => !deleted.includes(node))
      stored.left = left.length > 0 ? left : undefined
      return left
    })
  }

  close() {
    this.#isClosed = true
    this.#database.close()
  }
}
