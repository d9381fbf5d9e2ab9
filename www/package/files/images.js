// Shows a file in an `<img>`, and keeps the attributes that the app styles up to date.
import { fail } from '../common/errors.js'
import { toBlob, toImageUrl } from './content.js'

/** @import { FileReference } from '../types/files.js' */
/** @import { Wait } from './downloads.js' */
/**
 * @typedef {object} Source
 * @property {() => Promise<Uint8Array | undefined>} readCached
 * @property {(signal: AbortSignal) => Promise<boolean>} confirm Whether a cached copy may stay.
 * @property {(wait: Wait) => Promise<Uint8Array>} get
 */

/** The DOM of a test, such as jsdom or happy-dom, loads none. */
const loadsImages = () => String(globalThis.Image).includes('[native code]')

/**
 * Tries a URL in another element, because the app's own may be lazy or hidden. `decode()` would also
 * reject valid images when Chromium is short of memory.
 * @param {string} url
 */
const checkImage = (url) =>
  new Promise((resolve, reject) => {
    const onerror = () => reject(fail('INVALID_ARGUMENT', 'the image cannot be decoded'))
    Object.assign(new Image(), { onload: resolve, onerror, src: url })
  })

/**
 * Returns a function that releases the element.
 * @type {(image: HTMLImageElement, file: FileReference, source: Source) => () => void}
 */
export const showImage = (image, file, source) => {
  const release = new AbortController()
  const { signal } = release
  let withdraw = () => {}

  /** @type {(state: string, isMissing?: boolean) => void} */
  const mark = (state, isMissing) => {
    if (signal.aborted) return
    image.dataset.state = state
    if (isMissing) image.dataset.missing = ''
    else delete image.dataset.missing
  }
  /** @param {Uint8Array} bytes */
  const display = async (bytes) => {
    const url = await toImageUrl(file, toBlob(file, bytes))
    withdraw = () => URL.revokeObjectURL(url)
    if (image.localName === 'img' && loadsImages()) await checkImage(url)
    signal.throwIfAborted()
    image.src = url
    mark('ready')
    withdraw = () => {
      if (image.src === url) image.removeAttribute('src')
      URL.revokeObjectURL(url)
      // Another call may show the same `data:` URL next.
      withdraw = () => {}
    }
  }
  const load = async () => {
    const cached = await source.readCached()
    if (cached) {
      await display(cached)
      if (await source.confirm(signal)) return
      withdraw()
      mark('loading')
    }
    const onState = (/** @type {string} */ state) => mark('loading', state === 'missing')
    await display(await source.get({ signal, onState }))
  }

  mark('loading')
  load().catch(() => {
    withdraw()
    mark('failed')
  })
  return () => {
    if (!signal.aborted) delete image.dataset.missing
    release.abort()
    withdraw()
  }
}
