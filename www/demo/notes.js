// The elements of the notes and photos, with typing and dragging.
import { bindText } from './conflux-wasm/text.js'
import { $, make, tint } from './dom.js'
import { arrange, boxOf } from './layout.js'
import { fail, tell } from './messages.js'
import { makePhoto } from './photos.js'

/** @import { App, Held, Source } from './board.js' */
/** @import { Box } from './layout.js' */
/** @import { Gesture } from './pointers.js' */
/** @import { Board, Note } from './shared.js' */
/** @import { View } from './view.js' */
/**
 * @typedef {object} Shown
 * @property {HTMLElement} element
 * @property {HTMLTextAreaElement} text
 * @property {string} [fitted] The text for which the font size was chosen.
 * @property {() => void} release
 */

/** A text gets the largest of these sizes at which it fits. At the smallest, it scrolls. */
const FONT_SIZES = [20, 17, 14, 12]
/** @type {Record<string, number[] | undefined>} */
const ARROWS = { ArrowLeft: [-40, 0], ArrowRight: [40, 0], ArrowUp: [0, -40], ArrowDown: [0, 40] }

/** @param {HTMLTextAreaElement} text */
const fitText = (text) => {
  const fits = FONT_SIZES.some((size) => {
    text.style.fontSize = `${size}px`
    return text.scrollHeight <= text.clientHeight
  })
  text.classList.toggle('scrolls', !fits)
}

/**
 * @param {App} app
 * @param {View} view
 * @param {() => void} redraw
 */
export const createNotes = ({ undo, act, files, say }, view, redraw) => {
  /** @type {Map<string, Shown>} */
  const shown = new Map()
  let boxes = arrange([])
  /**
   * The note that this user is dragging.
   * @type {Held | null}
   */
  let held = null

  /**
   * The others watch a drag through presence. Only the drop is an action.
   * @type {(id: string, start: number[]) => Gesture}
   */
  const beginDrag = (id, [startX, startY]) => {
    const box = /** @type {Box} */ (boxes.get(id))
    /** @param {Held | null} next */
    const hold = (next) => {
      say({ held: (held = next) })
      redraw()
    }
    return {
      move: ([x, y]) => hold({ id, x: box.x + x - startX, y: box.y + y - startY }),
      cancel: () => hold(null),
      end() {
        if (!held || (held.x === box.x && held.y === box.y)) return hold(null)
        act(['move', [id, held.x, held.y]]).then(() => say({ held }))
        held = null
        redraw()
      },
    }
  }

  /** @type {(id: string, event: KeyboardEvent) => void} */
  const nudge = (id, event) => {
    const [arrow, box] = [ARROWS[event.key], boxes.get(id)]
    if (!arrow || !box) return
    event.preventDefault()
    act(['move', [id, box.x + arrow[0], box.y + arrow[1]]])
  }

  /** @type {(note: Note, source: Source) => Shown} */
  const makeNote = (note, source) => {
    const { id, image } = note
    const photo = image && makePhoto(files, image)
    const text = make('textarea', {
      maxLength: 500,
      ariaLabel: 'Text of the note',
      spellcheck: false,
      placeholder: photo ? 'Caption…' : 'Write…',
      onkeydown: (/** @type {KeyboardEvent} */ { key }) =>
        void (key === 'Escape' && handle.focus()),
      onfocus: () => view.reveal(boxes.get(id) ?? boxOf(note)),
    })
    const remove = make('button', {
      type: 'button',
      textContent: '×',
      ariaLabel: 'Remove the note',
      onclick: () => act(['remove', [id]]),
    })
    const handle = make('div', {
      className: 'handle',
      tabIndex: 0,
      role: 'group',
      ariaLabel: 'Arrow keys move the note',
      onkeydown: (/** @type {KeyboardEvent} */ event) => nudge(id, event),
    })
    handle.dataset.note = id
    handle.append(remove, ...(photo?.elements ?? []))
    const element = make('div', { className: photo ? 'note photo' : 'note' }, handle, text)
    const unbind = bindText(text, {
      node: source,
      undo,
      select: (/** @type {Board} */ { notes }) => notes.find((note) => note.id === id)?.text,
      method: 'write',
      args: [id],
      onError: fail,
    })
    const release = () => {
      if (document.activeElement === text && made.fitted && !$('board').inert)
        tell('The note that you were writing in was removed. The history still has it.')
      unbind()
      photo?.release()
      element.remove()
    }
    $('notes').append(tint(element, note.hue))
    /** @type {Shown} */
    const made = { element, text, release }
    return made
  }

  return {
    beginDrag,
    /** @param {string} id */
    focus: (id) => shown.get(id)?.text.focus(),

    /** @type {(notes: Note[], source: Source, heldByOthers?: Held[]) => void} */
    show(notes, source, heldByOthers = []) {
      boxes = arrange(notes)
      for (const note of notes) {
        const made = shown.get(note.id) ?? makeNote(note, source)
        shown.set(note.id, made)
        const { element, text } = made
        const dragged = [held, ...heldByOthers].find((it) => it?.id === note.id)
        const { x, y, width, height } = boxOf({ ...note, ...boxes.get(note.id), ...dragged })
        Object.assign(element.style, {
          translate: `${x}px ${y}px`,
          width: `${width}px`,
          height: `${height}px`,
        })
        element.classList.toggle('held', Boolean(dragged))
        if (made.fitted !== text.value) fitText(text)
        made.fitted = text.value
      }
      for (const [id, { release }] of shown) {
        if (boxes.has(id)) continue
        release()
        shown.delete(id)
      }
    },
  }
}
