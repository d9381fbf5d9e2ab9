// Photos reach the board by pasting, dropping or choosing them. The state has only their references.
import conflux from './conflux-wasm/browser.js'
import { openFiles } from './conflux-wasm/files.js'
import { $, make } from './dom.js'
import { fail, tell } from './messages.js'

/** @import { FileReference, Files } from '../package/types/files.js' */

/**
 * Whether this browser can show a file, whatever its name says.
 * @param {File} file
 */
const isImage = async (file) => {
  const image = make('img', { src: URL.createObjectURL(file) })
  const loads = await new Promise((resolve) => {
    image.onload = () => resolve(true)
    image.onerror = () => resolve(false)
  })
  URL.revokeObjectURL(image.src)
  return loads && file.type.startsWith('image/')
}

/** @type {(files: Files, put: (image: FileReference, where?: MouseEvent) => void) => void} */
export const acceptPhotos = (files, put) => {
  /** @type {(list: FileList | null | undefined, where?: MouseEvent) => Promise<void>} */
  const add = async (list, where) => {
    for (const file of $('board').inert ? [] : [...(list ?? [])]) {
      if (await isImage(file)) files.add(file).then((image) => put(image, where), fail)
      else tell(`${file.name} is not an image that this browser can show.`)
    }
  }
  addEventListener('paste', ({ clipboardData }) => add(clipboardData?.files))
  addEventListener('dragover', (event) => event.preventDefault())
  addEventListener('drop', (event) => {
    if (!event.dataTransfer?.files.length) return
    event.preventDefault()
    const isOnBoard = $('board').contains(/** @type {Node} */ (event.target))
    add(event.dataTransfer.files, isOnBoard ? event : undefined)
  })
  const chooser = /** @type {HTMLInputElement} */ ($('chooser'))
  $('add-photo').onclick = () => chooser.click()
  chooser.onchange = () => {
    add(chooser.files)
    chooser.value = ''
  }
}

/**
 * Returns a photo's elements, with a bar for its upload, and a function that releases them.
 * @param {Files} files
 * @param {FileReference} image
 */
export const makePhoto = (files, image) => {
  const picture = make('img', { alt: '', draggable: false })
  const bar = make('progress', { max: image.size, ariaLabel: 'Upload' })
  const showProgress = () => {
    const upload = files.uploads().find(({ id }) => id === image.id)
    bar.hidden = !upload
    bar.value = upload?.sent ?? 0
  }
  showProgress()
  const releases = [files.show(picture, image), files.subscribe(showProgress)]
  return { elements: [picture, bar], release: () => releases.forEach((release) => release()) }
}

/**
 * Copies the photos of the tabs' board into the room that begins with that board.
 * @param {Files} files The room's.
 * @param {import('./shared.js').Board} board
 * @param {any} tabOptions
 */
export const bringPhotos = async (files, board, tabOptions) => {
  const images = board.notes.flatMap(({ image }) => image ?? [])
  if (images.length === 0) return
  const tabs = conflux(tabOptions)
  try {
    for (const image of images) await files.add(await openFiles(tabs).get(image))
  } finally {
    await tabs.close()
  }
}
