// The board: shows what everybody has drawn and written, and performs what this user does.
import { size, values } from './conflux-wasm/collection.js'
import { cursors } from './conflux-wasm/shared.js'
import { $ } from './dom.js'
import { createInk, dark } from './ink.js'
import { arrange, emptiestPlace, freeBox } from './layout.js'
import { fail, tell } from './messages.js'
import { createNotes } from './notes.js'
import { acceptPhotos } from './photos.js'
import { followPointers } from './pointers.js'
import { createView } from './view.js'

/** @import { Me } from './me.js' */
/** @import { Gesture } from './pointers.js' */
/** @import { Board, Note } from './shared.js' */
/** @typedef {import('../package/types/index.js').Node<Board, any>} Source A node or its history. */
/** @typedef {[method: string, args: unknown[]]} Call */
/** @typedef {{ id: string, x: number, y: number }} Held A note that is being dragged. */
/**
 * @typedef {object} App
 * @property {Source} node
 * @property {import('../package/types/undo.js').Undo<any>} undo
 * @property {import('../package/types/files.js').Files} files
 * @property {Me} me
 * @property {(change: object) => void} say Changes this user's presence.
 * @property {(...calls: Call[]) => Promise<unknown>} act Performs one step to undo, and shows its
 *   errors.
 */

/** So much of an unfinished stroke is shown to others: a message has a limit. */
const SHOWN = 1200
/** How far the pen moves between two points of a stroke, in units of the board. */
const STEP = 3

/**
 * Returns a function that makes the board show a history, or the node again.
 * @param {App} app
 */
export const showBoard = (app) => {
  const { node, undo, files, me, say, act } = app
  let source = node
  /**
   * The stroke that is being drawn here.
   * @type {number[] | null}
   */
  let line = null
  let isDue = false

  const draw = () => {
    isDue = false
    const { strokes, notes: all } = source.getProvisionalState()
    const others = source.presence.all().flatMap(({ isOwn, value }) => (isOwn ? [] : [value]))
    const unfinished = [{ line, hue: me.hue }, ...others]
      .filter((it) => it?.line)
      .map(({ line, hue }) => ({ points: line, hue }))
    const held = others.map((other) => other?.held)
    ink.paint(strokes, unfinished)
    notes.show(all, source, held)
    const isEmpty = size(strokes) + all.length + unfinished.length === 0
    $('empty').hidden = !isEmpty || source !== node || !node.status().hasState
  }
  const drawSoon = () => {
    if (!isDue) requestAnimationFrame(draw)
    isDue = true
  }

  const [view, ink] = [createView(), createInk()]
  const notes = createNotes(app, view, drawSoon)
  cursors($('board'), { of: node, view: () => ({ zoom: view.scale() }) })

  /** @type {(at?: number[], image?: Note['image']) => void} */
  const put = (at, image) => {
    const board = node.getProvisionalState()
    const taken = [...arrange(board.notes).values()]
    const [x, y] = at ?? emptiestPlace(image, view.visible(), taken, values(board.strokes))
    const box = freeBox({ x, y, image }, taken)
    if (!box)
      return tell(`There is no space for a ${image ? 'photo' : 'note'}. Move or remove one.`)
    act(['put', [{ x: box.x, y: box.y, hue: me.hue, text: '', ...(image && { image }) }]])
    view.reveal(box)
    // At once: a phone opens its keyboard only during the tap, and the next key may be close.
    draw()
    const added = node.getProvisionalState().notes.at(board.notes.length)
    if (added && !image) notes.focus(added.id)
  }

  /** @type {(start: number[]) => Gesture} */
  const beginStroke = (start) => {
    const points = [...start, ...start]
    /** @param {number[] | null} next */
    const show = (next) => {
      line = next
      say({ line: next?.slice(-SHOWN) ?? null })
      drawSoon()
    }
    show(points)
    return {
      move(place) {
        const [x, y] = points.slice(-2)
        if (Math.hypot(place[0] - x, place[1] - y) < STEP) return
        points.push(...place)
        show(points)
      },
      cancel: () => show(null),
      end(taps) {
        if (taps === 2) {
          show(null)
          // The first tap has drawn a dot.
          undo.undo().catch(fail)
          return put(start)
        }
        line = null
        // Others see the unfinished stroke until they have the real one.
        act(['draw', [points, me.hue]]).then(() => line || say({ line: null }))
        drawSoon()
      },
    }
  }
  followPointers(view, (place, { dataset }) =>
    dataset.note ? notes.beginDrag(dataset.note, place) : beginStroke(place),
  )
  $('add-note').onclick = () => put()
  acceptPhotos(files, (image, where) => put(where && view.place(where), image))

  const resize = () => {
    ink.resize(view.largestScale() * devicePixelRatio)
    draw()
  }
  new ResizeObserver(resize).observe($('frame'))
  // A phone shows only a part of the board, which must not look empty to a guest.
  node.ready.then(() => {
    const board = node.getProvisionalState()
    const [x, y] = values(board.strokes).at(-1)?.points ?? []
    const stroke = x === undefined ? undefined : { x: x - 100, y: y - 100, width: 200, height: 200 }
    const newest = [...arrange(board.notes).values()].at(-1) ?? stroke
    if (newest && !line) view.reveal(newest)
  }, fail)
  dark.onchange = resize
  node.on('provisional', drawSoon)
  node.on('presence', drawSoon)
  node.on('status', drawSoon)
  return (/** @type {Source} */ next) => {
    source = next
    $('board').inert = next !== node
    if (next !== node) next.subscribe(drawSoon)
    notes.show([], source)
    drawSoon()
  }
}
