// The board: what everybody has drawn and written, who points where, and what this user draws,
// writes and moves.
import { changes, empty, size, values } from './conflux-wasm/collection.js'
import { cursors } from './conflux-wasm/shared.js'
import { bindText } from './conflux-wasm/text.js'
import { $, make, tint } from './dom.js'
import { acceptPhotos, makePhoto } from './photos.js'
import { HEIGHT, WIDTH } from './shared.js'

/** @import { Board, Note } from './shared.js' */
/**
 * What somebody says about themselves: who they are, and the stroke that they are drawing.
 * @typedef {{ name: string, hue: number, line: number[] | null }} Me
 */

/** How far the pen moves between two points of a stroke. */
const STEP = 3
/** So much of a stroke that is being drawn is shown to others: a message has a limit. */
const SHOWN = 1200

/** About how much of the board a photo takes. */
const PHOTO = 340

const contextOf = (/** @type {string} */ id) => {
  const canvas = /** @type {HTMLCanvasElement} */ ($(id))
  return /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'))
}

/** The colour of a person, as the page's style has it. */
const colours = new Map()
const colourOf = (/** @type {number} */ hue) => {
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches
  const key = `${hue} ${isDark}`
  if (!colours.has(key))
    colours.set(key, isDark ? `oklch(0.8 0.13 ${hue})` : `oklch(0.55 0.16 ${hue})`)
  return colours.get(key)
}

/**
 * @param {CanvasRenderingContext2D} context
 * @param {number[]} points
 * @param {number} hue
 */
const stroke = (context, points, hue) => {
  context.strokeStyle = colourOf(hue)
  context.beginPath()
  context.moveTo(points[0], points[1])
  // Curves through the middles between points are smooth.
  for (let i = 2; i < points.length - 2; i += 2) {
    context.quadraticCurveTo(
      points[i],
      points[i + 1],
      (points[i] + points[i + 2]) / 2,
      (points[i + 1] + points[i + 3]) / 2,
    )
  }
  context.lineTo(points[points.length - 2], points[points.length - 1])
  context.stroke()
}

/**
 * Returns a function that makes the board show a history, or the node again.
 * @param {{
 *   node: import('../package/types/index.js').Node<Board, any>,
 *   undo: import('../package/types/undo.js').Undo<any>,
 *   files: import('../package/types/files.js').Files,
 *   me: Me,
 *   say: (change: Partial<Me>) => void,
 *   fail: (error: Error) => void,
 * }} options
 */
export const showBoard = ({ node, undo, files, me, say, fail }) => {
  const board = $('board')
  const [ink, live] = [contextOf('ink'), contextOf('live')]
  /**
   * The strokes that are on the canvas.
   * @type {Board['strokes']}
   */
  let drawn = empty
  /**
   * The stroke that is being drawn here.
   * @type {number[] | null}
   */
  let line = null
  let isDue = false
  /** What is shown: the node, or its history. */
  let source = node

  /** How many pixels of the page a unit of the board has. */
  let scale = 1
  const resize = () => {
    scale = board.clientWidth / WIDTH
    for (const { canvas } of [ink, live]) {
      canvas.width = Math.round(board.clientWidth * devicePixelRatio)
      canvas.height = Math.round((board.clientWidth * HEIGHT * devicePixelRatio) / WIDTH)
    }
    for (const context of [ink, live]) {
      context.scale(scale * devicePixelRatio, scale * devicePixelRatio)
      context.lineWidth = Math.max(4, 2 / scale)
      context.lineCap = context.lineJoin = 'round'
    }
    drawn = empty
    draw()
  }

  const drawInk = (/** @type {Board['strokes']} */ strokes) => {
    /** @type {import('../package/types/collection.js').Change<any, number>[]} */
    const changed = changes(drawn, strokes)
    // Only when something has gone, everything is drawn again.
    const isAdded = changed.every(({ before }) => !before)
    if (!isAdded) ink.clearRect(0, 0, WIDTH, HEIGHT)
    for (const { points, hue } of isAdded ? changed.map(({ after }) => after) : values(strokes))
      stroke(ink, points, hue)
    drawn = strokes
  }

  // ── Notes
  // ────────────────────────────────────────────────────────────────────────────────────────
  /**
   * @type {Map<string, { element: HTMLElement, text: HTMLTextAreaElement, unbind: () => void }>}
   */
  const notes = new Map()
  /** A note that this user has just put there, to write into. */
  let fresh = false

  const drag = (/** @type {PointerEvent} */ event, /** @type {string} */ id) => {
    const handle = /** @type {HTMLElement} */ (event.currentTarget)
    const [startX, startY] = place(event)
    const before = node.getProvisionalState().notes.find((note) => note.id === id)
    if (!before) return
    const { x, y } = before
    handle.setPointerCapture(event.pointerId)
    // All moves together are one step to undo.
    const end = undo.group()
    handle.onpointermove = (move) => {
      const [nowX, nowY] = place(move)
      undo
        .perform('move', [id, Math.round(x + nowX - startX), Math.round(y + nowY - startY)])
        .catch(fail)
    }
    handle.onpointerup = handle.onpointercancel = () => {
      handle.onpointermove = handle.onpointerup = handle.onpointercancel = null
      end()
    }
  }

  const addNote = (/** @type {Note} */ { id, image }) => {
    const photo = image && makePhoto(files, image)
    const text = make('textarea', {
      rows: 1,
      maxLength: 500,
      ariaLabel: 'Text of the note',
      spellcheck: false,
      placeholder: photo ? 'Caption…' : 'Write…',
    })
    const remove = make('button', {
      type: 'button',
      textContent: '×',
      ariaLabel: 'Remove the note',
    })
    const handle = make('div', { className: 'handle' }, remove, ...(photo?.elements ?? []))
    const element = make('div', { className: photo ? 'note photo' : 'note' }, handle, text)
    handle.onpointerdown = (event) => event.target !== remove && drag(event, id)
    remove.onclick = () => undo.perform('remove', [id]).catch(fail)
    // What is typed in one go is one step to undo.
    let end = () => {}
    text.onfocus = () => (end = undo.group())
    text.onblur = () => end()
    const select = (/** @type {Board} */ state) => state.notes.find((note) => note.id === id)?.text
    const stop = bindText(text, {
      node: source,
      undo,
      select,
      method: 'write',
      args: [id],
      onError: fail,
    })
    // A field that is removed while it has the focus may not fire `blur`.
    const unbind = () => [stop, end, photo?.release].forEach((call) => call?.())
    $('notes').append(element)
    if (fresh) {
      fresh = false
      text.focus()
    }
    const made = { element, text, unbind }
    notes.set(id, made)
    return made
  }

  const drawNotes = (/** @type {Note[]} */ all) => {
    for (const note of all) {
      const { element, text } = notes.get(note.id) ?? addNote(note)
      tint(element, note.hue).style.translate = `${note.x * scale}px ${note.y * scale}px`
      text.style.height = '0'
      text.style.height = `${text.scrollHeight}px`
    }
    const there = new Set(all.map(({ id }) => id))
    for (const [id, { element, unbind }] of notes) {
      if (there.has(id)) continue
      unbind()
      element.remove()
      notes.delete(id)
    }
  }

  // ── People
  // ───────────────────────────────────────────────────────────────────────────────────────
  cursors(board, { of: node, view: () => ({ zoom: scale }) })
  const drawPeople = () => {
    live.clearRect(0, 0, WIDTH, HEIGHT)
    if (line) stroke(live, line, me.hue)
    for (const { isOwn, value } of source.presence.all())
      if (!isOwn && value?.line) stroke(live, value.line, value.hue)
  }

  /** Draws once for all that happens before the next frame. */
  const draw = () => {
    if (isDue) return
    isDue = true
    requestAnimationFrame(() => {
      isDue = false
      const state = source.getProvisionalState()
      drawInk(state.strokes)
      drawNotes(state.notes)
      drawPeople()
      const isDrawn = node.presence.all().some(({ value }) => value?.line)
      $('empty').hidden =
        size(state.strokes) + state.notes.length > 0 || isDrawn || line !== null || source !== node
    })
  }

  // ── The pen
  // ──────────────────────────────────────────────────────────────────────────────────────
  /**
   * Where on the board an event is.
   * @param {MouseEvent} event
   * @returns {[number, number]}
   */
  const place = ({ clientX, clientY }) => {
    const { left, top } = board.getBoundingClientRect()
    return [Math.round((clientX - left) / scale), Math.round((clientY - top) / scale)]
  }
  const isBoard = (/** @type {Event} */ { target }) =>
    target === board || target instanceof HTMLCanvasElement

  board.onpointerdown = (event) => {
    if (!isBoard(event) || event.button !== 0) return
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
    board.setPointerCapture(event.pointerId)
    line = [...place(event), ...place(event)]
    draw()
  }
  board.onpointermove = (event) => {
    if (!line) return
    const [at, [x, y]] = [place(event), line.slice(-2)]
    if (Math.hypot(at[0] - x, at[1] - y) < STEP) return
    line.push(...at)
    say({ line: line.slice(-SHOWN) })
    draw()
  }
  board.onpointerup = board.onpointercancel = () => {
    if (!line) return
    const points = line
    line = null
    // Others see the stroke that is being drawn until they have the real one.
    const done = () => {
      if (!line) say({ line: null })
    }
    undo.perform('draw', [points, me.hue, me.name]).then(done, fail)
    draw()
  }

  /** @type {(at: number[], image?: Note['image']) => void} */
  const put = ([x, y], image) => {
    fresh = !image
    const note = { x, y, hue: me.hue, text: '', ...(image && { image }) }
    undo.perform('put', [note, { name: me.name, hue: me.hue }]).catch(fail)
  }
  const nextPlace = () => {
    const { length } = node.getProvisionalState().notes
    return [80 + ((length * 230) % 900), 90 + ((length * 130) % 500)]
  }
  board.ondblclick = (event) => isBoard(event) && put(place(event))
  $('add-note').onclick = () => put(nextPlace())
  acceptPhotos({
    files,
    fail,
    put(image, where) {
      const [x, y] = where ? place(where) : nextPlace()
      put([Math.min(x, WIDTH - PHOTO), Math.min(y, HEIGHT - PHOTO)], image)
    },
  })

  new ResizeObserver(resize).observe(board)
  matchMedia('(prefers-color-scheme: dark)').onchange = resize
  node.on('provisional', draw)
  node.on('presence', draw)
  return (/** @type {typeof node} */ next) => {
    source = next
    board.inert = next !== node
    if (next !== node) next.subscribe(draw)
    drawNotes([])
    draw()
  }
}
