// A database of the browser (IndexedDB) that may fail, or not answer. Everything that is asked of
// one goes through here.
import { backoff } from '../common/backoff.js'
import { commitsLate, unfinishedWrites, untilShown } from './late-commits.js'

/**
 * After so many seconds without an answer the user is told, and after so many the request has
 * failed.
 */
const BLOCKED_AFTER = 3
const LONGEST = 10

/** Names of errors that may be temporary: the transaction is tried again on a new connection. */
const TRANSIENT = ['InvalidStateError', 'UnknownError', 'AbortError', 'TransactionInactiveError']
const TRIES = 4
const RETRIES = { first: 40, factor: 4 }

/** @param {any} error */
export const describeError = (error) => [error?.name, error?.message].filter(Boolean).join(': ')

/**
 * The result of a request.
 * @template T
 * @param {IDBRequest<T>} request
 * @returns {Promise<T>}
 */
export const done = (request) =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })

/**
 * Waits for an answer of storage, but not for ever: some browsers forget a request. The seconds are
 * counted by a timer, because those in which the page stands still do not count.
 * @template T
 * @param {Promise<T>} answer
 * @param {() => void} [blocked] Called when it takes long: perhaps a page that stands still is in
 *   the way.
 * @returns {Promise<T>}
 */
export const within = (answer, blocked) =>
  new Promise((resolve, reject) => {
    let seconds = 0
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer
    answer.then(resolve, reject).finally(() => clearTimeout(timer))
    const tick = () => {
      seconds += 1
      if (seconds === BLOCKED_AFTER) blocked?.()
      if (seconds < LONGEST) timer = setTimeout(tick, 1000)
      else
        reject(new DOMException(`storage has not responded for ${LONGEST} seconds`, 'TimeoutError'))
    }
    timer = setTimeout(tick, 1000)
  })

/** Thrown by what was under way when this page let go of the database. Nobody waits for it. */
export const OVER = new Error('storage is closed')

/** Thrown by a conditional write if another page has written first. */
export const CONFLICT = new Error('another page has written first')

/**
 * The names of the databases that start with `prefix`, without that prefix.
 * @param {string} prefix
 */
export const databaseNames = async (prefix) =>
  ((await indexedDB.databases?.()) ?? []).flatMap(({ name }) =>
    name?.startsWith(prefix) ? [name.slice(prefix.length)] : [],
  )

/**
 * The database with the history of a cluster of tabs.
 * @param {string} cluster
 */
export const historyName = (cluster) => `conflux-history:${cluster}`

/** @param {string} name */
export const deleteDatabase = (name) => within(done(indexedDB.deleteDatabase(name)))

/**
 * The keys that begin with a group's name, or with several parts. With `last`, those of all groups
 * up to that one.
 * @param {string | IDBValidKey[]} group
 */
const range = (group, last = group) => IDBKeyRange.bound([group].flat(), [...[last].flat(), []])

/**
 * Deletes the groups from `clear` to `until` (everything if `true`), and stores a record. All parts
 * are optional.
 * @typedef {object} Change
 * @property {string | IDBValidKey[] | boolean} [clear]
 * @property {IDBValidKey[]} [until]
 * @property {IDBValidKey} [key]
 * @property {object} [value]
 */

/** @type {(store: IDBObjectStore, changes: Change[]) => void} */
const apply = (store, changes) => {
  for (const { clear, until, key, value } of changes) {
    if (clear === true) store.clear()
    else if (clear) store.delete(range(clear, until))
    if (value) store.put(value, key)
  }
}

/**
 * One database, opened on first use and after a lost connection. Only `run` reaches stores other
 * than the first.
 */
export class Database {
  #name
  #stores
  #durability
  #blocked
  /** @type {Promise<IDBDatabase> | undefined} */
  #db

  /** The page has let go of everything: nothing is opened any more. */
  isOver = false

  /** Called with each new connection, before anything else is done on it. */
  onConnect = () => {}

  /**
   * Called when a connection was closed, and not by this page. `deletes`: the database is being
   * deleted.
   * @param {boolean} _deletes
   */
  onLost = (_deletes) => {}

  /**
   * @param {string} name
   * @param {IDBTransactionDurability} durability
   * @param {() => void} [blocked] See `within`.
   */
  constructor(name, durability = 'strict', stores = ['records'], blocked = undefined) {
    this.#name = name
    this.#stores = stores
    this.#durability = durability
    this.#blocked = blocked
  }

  #open() {
    // What was under way when everything was released must not hold the database in a page that may
    // be frozen.
    if (this.isOver) throw OVER
    if (this.#db) return this.#db
    const request = indexedDB.open(this.#name, 1)
    request.onupgradeneeded = () =>
      this.#stores.forEach((store) => request.result.createObjectStore(store))
    const opened = done(request)
    const connection = within(opened, this.#blocked).then((db) => {
      // The database is being deleted, or the browser has lost the connection. The next transaction
      // opens a new connection and finds out what is left.
      /** @param {boolean} deletes */
      const forget = (deletes) => {
        if (this.#db === connection) this.#db = undefined
        this.onLost(deletes)
      }
      db.onversionchange = () => {
        db.close()
        forget(true)
      }
      db.onclose = () => forget(false)
      this.onConnect()
      return db
    })
    this.#db = connection
    connection.catch(() => {
      if (this.#db === connection) this.#db = undefined
      // One that comes late would be in the way of whoever deletes the database.
      opened.then(
        (db) => db.close(),
        () => {},
      )
    })
    return connection
  }

  /**
   * Runs one transaction, and retries it after a temporary error. Resolves with the results of the
   * requests that `body` returns.
   *
   * An uncommitted transaction waits for its page, so a frozen page would block all others, even by
   * reading. It is therefore committed as soon as `body` returns (but see late-commits.js).
   * `update` delays that: it gets the results, may write, and returns the final result.
   * @param {IDBTransactionMode} mode
   * @param {(stores: IDBObjectStore[]) => IDBRequest | IDBRequest[] | void} body
   * @param {{
   *   update?: (results: any[], stores: IDBObjectStore[]) => unknown,
   *   tries?: number,
   *   failsLast?: boolean,
   * }} options
   * @returns {Promise<any>}
   */
  run(mode, body, { update, tries, failsLast } = {}) {
    const commitsEarly = mode === 'readonly' || !commitsLate(failsLast)
    return this.retry(async () => {
      const db = await this.#open()
      if (!commitsEarly && untilShown) await untilShown
      const transaction = db.transaction(this.#stores, mode, { durability: this.#durability })
      const ended = new Promise((resolve, reject) => {
        const stores = this.#stores.map((store) => transaction.objectStore(store))
        const requests = [body(stores) ?? []].flat()
        transaction.onabort = () => reject(transaction.error ?? new DOMException('', 'AbortError'))
        /** @param {unknown} result */
        const commit = (result) => {
          transaction.oncomplete = () => resolve(result)
          if (commitsEarly) transaction.commit?.()
        }
        if (update)
          requests[requests.length - 1].onsuccess = () =>
            commit(
              update(
                requests.map(({ result }) => result),
                stores,
              ),
            )
        else commit(Promise.all(requests.map(done)).catch(reject))
      })
      if (commitsEarly) return within(ended, this.#blocked)
      unfinishedWrites.add(transaction)
      const forget = () => unfinishedWrites.delete(transaction)
      return within(ended.finally(forget), this.#blocked)
    }, tries)
  }

  /**
   * Lists each part of one group or all, in key order.
   * @type {(parts: ('keys' | 'values')[], group?: string | string[]) => Promise<any[][]>}
   */
  read(parts, group) {
    return this.run('readonly', ([store]) =>
      parts.map((part) => store[part === 'keys' ? 'getAllKeys' : 'getAll'](group && range(group))),
    )
  }

  /**
   * Makes changes atomically.
   * @param {Change[]} changes
   */
  write(...changes) {
    return this.run('readwrite', ([store]) => apply(store, changes))
  }

  /**
   * Like `write`, if the last change has the only large record. In Firefox too, it then ends
   * without its page.
   * @param {Change[]} changes
   */
  writeRecord(...changes) {
    return this.run('readwrite', ([store]) => apply(store, changes), { failsLast: true })
  }

  /**
   * Adds a record and makes changes, or throws `CONFLICT` if its key is taken. Resolves with whether
   * the key `previous` was there.
   * @param {{ key: IDBValidKey, value: Uint8Array, previous: IDBValidKey[] }} record
   * @param {Change[]} changes
   */
  async add({ key, value, previous }, ...changes) {
    try {
      const [count] = await this.run('readwrite', ([store]) => {
        const counting = store.count(previous)
        store.add(value, key)
        apply(store, changes)
        return counting
      })
      return count > 0
    } catch (/** @type {any} */ error) {
      if (error?.name !== 'ConstraintError') throw error
      // An attempt that seemed to fail may have added it.
      const [stored] = await this.run('readonly', ([store]) => store.get(key))
      if (stored?.length === value.length && value.every((byte, at) => byte === stored[at]))
        return true
      throw CONFLICT
    }
  }

  /**
   * Makes changes, or throws `CONFLICT` unless `accepts` the keys of a group. This transaction
   * waits for its page.
   * @param {string} group
   * @param {(keys: any[]) => boolean} accepts
   * @param {Change[]} changes
   */
  async writeIf(group, accepts, ...changes) {
    const isWritten = await this.run('readwrite', ([store]) => store.getAllKeys(range(group)), {
      update: ([keys], [store]) => accepts(keys) && (apply(store, changes), true),
    })
    if (!isWritten) throw CONFLICT
  }

  /**
   * Lets `edit` replace the values of `keys`, and returns its result. Most calls change nothing and
   * only read, which cannot block other pages. Otherwise `edit` runs again in a write transaction,
   * because the values may have changed in between.
   * @type {<T>(keys: readonly string[], edit: (stored: any) => T) => Promise<T>}
   */
  async update(keys, edit) {
    /** @param {IDBObjectStore[]} stores */
    const read = ([store]) => keys.map((key) => store.get(key))
    let isChanged = false
    /**
     * @param {any[]} values
     * @param {IDBObjectStore[]} stores
     */
    const update = (values, [store]) => {
      const stored = Object.fromEntries(keys.map((key, at) => [key, values[at]]))
      const result = edit(stored)
      for (const key of keys.filter(
        (key, at) => JSON.stringify(stored[key]) !== JSON.stringify(values[at]),
      )) {
        isChanged = true
        if (stored[key] === undefined) store?.delete(key)
        else store?.put(stored[key], key)
      }
      return result
    }
    const dryRun = update(await this.run('readonly', read), [])
    return isChanged ? this.run('readwrite', read, { update }) : dryRun
  }

  /**
   * Repeats `work` on a new connection after a temporary error.
   * @template T
   * @param {(isRetry: boolean) => Promise<T>} work
   */
  async retry(work, tries = TRIES) {
    for (let attempt = 1; ; attempt++) {
      try {
        return await work(attempt > 1)
      } catch (/** @type {any} */ error) {
        if (attempt >= tries || !TRANSIENT.includes(error?.name)) throw error
        this.close()
        await new Promise((resolve) => setTimeout(resolve, backoff(RETRIES, attempt - 1)))
      }
    }
  }

  close() {
    this.#db?.then((db) => db.close()).catch(() => {})
    this.#db = undefined
  }

  /** Nothing more is done with this database here. */
  end() {
    this.close()
    this.isOver = true
  }

  /** Deletes the database. The open connection of a page that stands still can delay that. */
  remove() {
    this.close()
    return indexedDB.deleteDatabase(this.#name)
  }
}
