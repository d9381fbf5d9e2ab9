// Photos reach the board by pasting, dropping or choosing them. The state has only their references.
import conflux from './conflux-wasm/browser.js'
import { openFiles } from './conflux-wasm/files.js'
import { $, make } from './dom.js'

/** @import { FileReference, Files } from '../package/types/files.js' */

/**
 * @param {object} options
 * @param {Files} options.files
 * @param {(image: FileReference, where?: MouseEvent) => void} options.put
 * @param {(error: Error) => void} options.fail
 */
export const acceptPhotos = ({ files, put, fail }) => {
  /** @type {(list: FileList | null | undefined, where?: MouseEvent) => void} */
  const add = (list, where) => {
    for (const file of $('board').inert ? [] : [...(list ?? [])]) {
      if (file.type.startsWith('image/')) files.add(file).then((image) => put(image, where), fail)
      else fail(new Error(`${file.name} is not an image.`))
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
