// The registry of a cluster in this browser: which cluster it is, which nodes it has, whose it is, and what is still to be
// deleted of earlier ones.
import { Database } from './database.js'
import { compare } from './owner.js'

/** @import { App } from './owner.js' */
/** @typedef {{ incarnation: string, nodes: string[] }} Cluster */

export class Registry {
  /** The mark of the empty registry that this page has read: a random number. @type {number | undefined} */
  #empty
  #database
  /** The page has let go of the registry. What it still does there leaves no connection behind. */
  #isClosed = false

  /**
   * @param {string} name
   * @param {() => void} blocked
   */
  constructor(name, blocked) {
    this.#database = new Database(name, ['registry'], 'strict', blocked)
  }

  /**
   * One transaction, which begins with what the registry has.
   * @template [T=void]
   * @param {(now: Cluster | undefined, store: IDBObjectStore, result: (value: T) => void) => void} body
   * @returns {Promise<T>}
   */
  #run(body) {
    const done = this.#database.run('readwrite', ([store], /** @type {(value: T) => void} */ result) => {
      const request = store.get('cluster')
      request.onsuccess = () => body(request.result, store, result)
    })
    const leave = () => this.#isClosed && this.#database.close()
    done.then(leave, leave)
    return done
  }

  /**
   * The cluster that is there. With `founds`, this page may found one if there is none.
   * @param {boolean} founds
   * @returns {Promise<Cluster | undefined>}
   */
  async read(founds) {
    // A mark tells this empty registry from one that is there after storage was deleted once more.
    const [cluster, empty] = await this.#run((now, store, /** @type {(value: [Cluster?, number?]) => void} */ result) => {
      if (now !== undefined) return result([now])
      const request = store.get('empty')
      request.onsuccess = () => {
        const mark = request.result ?? Math.random()
        store.put(mark, 'empty')
        result([undefined, mark])
      }
      return undefined
    })
    // A cluster must not be founded on what was read to see whether a node is still there.
    if (founds) this.#empty = empty
    return cluster
  }

  /**
   * Compares this application with that of the cluster. From then on the mark is this one's, unless the cluster is
   * another application's, and this page has not had a node of it before (`isKnown`).
   * @param {App} app
   * @param {boolean} isKnown
   */
  claim(app, isKnown) {
    return this.#run((now, store, /** @type {(value: { relation: ReturnType<typeof compare>, theirs?: App }) => void} */ result) => {
      const request = store.get('app')
      request.onsuccess = () => {
        const theirs = now && request.result
        const relation = isKnown ? 'same' : compare(app, theirs)
        const renews = ['same', 'changed'].includes(relation) && !(theirs?.version > app.version)
        if (renews && JSON.stringify(theirs) !== JSON.stringify(app)) store.put(app, 'app')
        result({ relation, theirs })
      }
    })
  }

  /**
   * Founds a cluster, if there is none. Returns the one that is there then; none if storage was deleted since this page
   * read the registry, because the node's record may be gone with it.
   * @param {string} incarnation
   * @param {string} node
   * @returns {Promise<Cluster | undefined>}
   */
  found(incarnation, node) {
    return this.#run((now, store, /** @type {(value: Cluster) => void} */ result) => {
      if (now !== undefined) return result(now)
      const request = store.get('empty')
      request.onsuccess = () => {
        const mark = request.result
        if (mark === undefined || mark !== this.#empty) return
        const mine = { incarnation, nodes: [node] }
        store.delete('empty')
        store.put(mine, 'cluster')
        result(mine)
      }
      return undefined
    })
  }

  /**
   * Adds a node of this incarnation. Returns the incarnation that is there.
   * @param {string} incarnation
   * @param {string} node
   * @returns {Promise<string | undefined>}
   */
  add(incarnation, node) {
    return this.#run((now, store, /** @type {(value?: string) => void} */ result) => {
      if (now?.incarnation === incarnation) store.put({ ...now, nodes: [...new Set([...now.nodes, node])] }, 'cluster')
      result(now?.incarnation)
    })
  }

  /** Takes a node off. */
  remove(/** @type {string} */ node) {
    return this.#run((now, store) => {
      if (now) store.put({ ...now, nodes: now.nodes.filter((other) => other !== node) }, 'cluster')
    })
  }

  /**
   * Ends the cluster, if it has this incarnation or none is given. Returns the nodes that are to be deleted, which the
   * registry remembers until that is done.
   * @param {string | undefined} incarnation
   * @returns {Promise<string[]>}
   */
  end(incarnation) {
    return this.#run((now, store, /** @type {(value: string[]) => void} */ result) => {
      // This page may have stood still since its cluster ended, and another one may be there by now.
      if (incarnation && now && now.incarnation !== incarnation) return result([])
      const request = store.get('left')
      request.onsuccess = () => {
        const left = [...new Set([...(request.result ?? []), ...(now?.nodes ?? [])])]
        store.clear()
        if (left.length > 0) store.put(left, 'left')
        result(left)
      }
      return undefined
    })
  }

  /**
   * The nodes of earlier clusters that are still to be deleted. `deleted` are not any more.
   * @param {string[]} deleted
   * @returns {Promise<string[]>}
   */
  left(deleted = []) {
    return this.#run((_, store, /** @type {(value: string[]) => void} */ result) => {
      const request = store.get('left')
      request.onsuccess = () => {
        const before = request.result ?? []
        const left = before.filter((/** @type {string} */ node) => !deleted.includes(node))
        if (left.length < before.length) {
          if (left.length > 0) store.put(left, 'left')
          else store.delete('left')
        }
        result(left)
      }
    })
  }

  close() {
    this.#isClosed = true
    this.#database.close()
  }
}
