// Runs in a page of the tests of files. `start` makes the globals `node`, `files` and `told`.
import { listUnsent, logout, pendingInBackground, sendUnsent } from '/conflux-wasm/background.js'
import conflux from '/conflux-wasm/browser.js'
import { openFiles } from '/conflux-wasm/files.js'

const app = {
  methods: { place: (image) => image },
  reduce: (images = [], image) => (image ? [...images, image] : images),
}
/** The user's token is in a cookie, which all tabs share. */
const token = async () => {
  await globalThis.tokenDelay
  return /token=([^;]+)/.exec(document.cookie)?.[1]
}

/** Without `url`, the node is one of a cluster of tabs. */
const start = ({ url, room, options, ...more }) => {
  const place = url
    ? { channel: { name: 'websocket', url, room, token } }
    : { cluster: room, channel: { name: 'broadcast' } }
  const node = conflux({ ...app, ...place, ...more })
  const told = (globalThis.told ??= [])
  node.on('rejected', ({ name, args, error }) => told.push([name, args[0].id, error.code]))
  node.on('error', () => {})
  return Object.assign(globalThis, { node, files: openFiles(node, options) }).node
}

/** A blob that differs for each seed. */
const photo = (seed, size) => {
  const words = new Uint32Array(Math.ceil(size / 4)).map((_, i) => Math.imul(i + 1, seed * 2 + 1))
  return new Blob([new Uint8Array(words.buffer, 0, size)], { type: 'image/jpeg' })
}

const png = (width, height) => {
  const canvas = Object.assign(document.createElement('canvas'), { width, height })
  canvas.getContext('2d').fillRect(0, 0, width, height)
  return new Promise((resolve) => canvas.toBlob(resolve))
}

/** The file's size, or the code or name of the error. */
const sizeOf = (file, timeout = 60_000) =>
  globalThis.files.get(file, { signal: AbortSignal.timeout(timeout) }).then(
    ({ size }) => size,
    ({ code, name }) => (typeof code === 'string' ? code : name),
  )

/** The kind of each file in IndexedDB, such as `cached`. */
const stored = () =>
  new Promise((resolve) => {
    const request = indexedDB.open('conflux-files', 1)
    request.onupgradeneeded = () => request.result.createObjectStore('records')
    request.onsuccess = ({ target: { result: database } }) => {
      const keys = database.transaction('records').objectStore('records').getAllKeys()
      keys.onsuccess = () => {
        database.close()
        resolve(keys.result.flatMap(([first, kind]) => (first === 'bytes' ? kind : [])))
      }
    }
  })

const showAll = (images) =>
  images.forEach((image) => globalThis.files.show(document.body.appendChild(new Image()), image))

/** The state of each element. Only one that is `ready` may have a picture. */
const looks = () =>
  [...document.images].map((image) => {
    const { state, missing } = image.dataset
    if (image.hasAttribute('src') !== (state === 'ready')) return `${state} with ${image.src}`
    return missing === undefined ? state : `${state} missing`
  })

/**
 * Holds the `matching` requests back until `releaseRequests()`. `requests` gets the last part of each path, and
 * `statuses` that of each response.
 */
const holdRequests = (matching = /./) => {
  const [{ fetch }, requests, statuses] = [globalThis, [], []]
  const released = new Promise((resolve) => (globalThis.releaseRequests = resolve))
  const held = async (url, init) => {
    if (!url.pathname?.includes('/files/')) return fetch(url, init)
    requests.push(url.pathname.split('/').at(-1))
    if (matching.test(requests.at(-1))) await released
    const response = await fetch(url, init)
    statuses.push(response.status)
    return response
  }
  Object.assign(globalThis, { fetch: held, requests, statuses })
}

Object.assign(globalThis, {
  conflux,
  holdRequests,
  looks,
  showAll,
  listUnsent,
  logout,
  pendingInBackground,
  photo,
  png,
  sendUnsent,
  sizeOf,
  start,
  stored,
})
