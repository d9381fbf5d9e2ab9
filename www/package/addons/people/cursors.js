// Shares the pointer's place in an element, and shows the pointers of the others there.
//
// A point is in CSS pixels from the top left of the element's content, so it does not depend on
// where the element is, or on how far it has scrolled. With `view`, it is a point of the canvas.
//
// Over a scrolling child, a point means the same only to those who have scrolled that child equally.
// It is then sent as `[scroll, x, y]`, which releases that know only `[x, y]` do not show.
import { listen } from '../../common/listen.js'
import { PresenceLayer, createPart, personOf, publish, setText } from './people.js'

/** @import { Present } from '../../types/index.js' */
/** @import * as api from '../../types/shared.js' */

const STYLE = `
  :host {
    position: absolute; left: 0; top: 0; width: 100%; height: 100%; margin: 0 !important; z-index: 5;
    overflow: clip; pointer-events: none; user-select: none; font: 600 12px/20px system-ui, sans-serif;
  }
  [part] { position: absolute; left: 0; top: 0; }
  [part=cursor] { filter: drop-shadow(0 0 0.5px white) drop-shadow(0 0 0.5px white); }
  [part=arrow] {
    width: 15px; height: 18px; background-color: var(--color);
    clip-path: polygon(0 0, 100% 55%, 52% 63%, 22% 100%);
  }
  [part=name] {
    max-width: 14em; padding: 0 8px; border-radius: 10px; background-color: var(--color); color: white;
    white-space: nowrap; overflow: hidden; text-overflow: ellipsis;
  }
  @media (prefers-reduced-motion: no-preference) {
    [part=cursor] { transition: translate 80ms linear; }
  }`

/** Where a name is, from the tip of its arrow, in px. */
const [NAME_X, NAME_Y] = [11, 15]
const CURSOR_HEIGHT = 40

/** @param {api.CursorsOptions} options */
const fieldOf = ({ area }) => (area ? `conflux:cursor:${area}` : 'conflux:cursor')

/** @param {api.CursorsOptions} options */
const transformOf = ({ view }) => {
  const { x = 0, y = 0, zoom = 1 } = (typeof view === 'function' ? view() : view) ?? {}
  return { x, y, zoom }
}

/**
 * The offsets of the scrolling descendants at a point of the viewport, or `''` if there are none.
 * @type {(parent: Node, x: number, y: number) => string}
 */
const scrollAt = (parent, x, y) => {
  const root = /** @type {Partial<Document>} */ (parent.getRootNode())
  let offsets = ''
  // `elementsFromPoint` throws unless the numbers are finite.
  for (const child of root.elementsFromPoint?.(x | 0, y | 0) ?? []) {
    if (child === parent || !parent.contains(child)) continue
    const overflows =
      child.scrollHeight > child.clientHeight || child.scrollWidth > child.clientWidth
    const mayScroll = overflows && /auto|scroll/.test(getComputedStyle(child).overflow)
    if (mayScroll || child.scrollLeft || child.scrollTop)
      offsets += `${child.scrollLeft | 0} ${child.scrollTop | 0};`
    if (child.shadowRoot) offsets += scrollAt(child.shadowRoot, x, y)
  }
  return offsets
}

/** @type {(element: HTMLElement, pointer: PointerEvent, options: api.CursorsOptions) => unknown[] | null} */
const pointIn = (element, { clientX, clientY }, options) => {
  const { left, top, right, bottom, width } = element.getBoundingClientRect()
  // A captured pointer does not leave.
  if (clientX < left || clientX > right || clientY < top || clientY > bottom) return null
  const [scale, { x, y, zoom }] = [width / element.offsetWidth, transformOf(options)]
  const point = [
    (clientX - left) / scale - element.clientLeft + element.scrollLeft - x,
    (clientY - top) / scale - element.clientTop + element.scrollTop - y,
  ].map((length) => Math.round((length / zoom) * 100) / 100)
  if (!point.every(Number.isFinite)) return null
  // A canvas may pan by scrolling a child, which its `view` accounts for.
  const scroll = !options.view && scrollAt(element, clientX, clientY)
  return scroll ? [scroll, ...point] : point
}

/**
 * Whether another user's point can be shown here.
 * @type {(element: HTMLElement, point: unknown, options: api.CursorsOptions) => boolean}
 */
const isShown = (element, point, options) => {
  if (!Array.isArray(point)) return false
  const [y, x, scroll = ''] = [...point].reverse()
  if (![x, y].every(Number.isFinite)) return false
  const { left, top, width } = element.getBoundingClientRect()
  const scale = width / element.offsetWidth
  const clientX = left + (x + element.clientLeft - element.scrollLeft) * scale
  const clientY = top + (y + element.clientTop - element.scrollTop) * scale
  return scroll === (options.view ? '' : scrollAt(element, clientX, clientY))
}

/**
 * How far a cursor can reach below an element without making anything scroll further, in px.
 * @param {HTMLElement} element
 */
const roomBelow = (element) => {
  let outer = element
  while (outer.parentElement && getComputedStyle(outer).overflowY === 'visible')
    outer = outer.parentElement
  const top = outer.getBoundingClientRect().top - (outer.parentElement ? outer.scrollTop : 0)
  const bottom = element.getBoundingClientRect().top + element.clientTop + element.scrollHeight
  return Math.max(0, Math.min(CURSOR_HEIGHT, Math.floor(top + outer.scrollHeight - bottom)))
}

const createCursor = () =>
  createPart('div', 'cursor', createPart('div', 'arrow'), createPart('div', 'name'))

/** @type {(layer: PresenceLayer, element: HTMLElement, everybody: readonly Present[], options: api.CursorsOptions) => void} */
const draw = (layer, element, everybody, options) => {
  const [field, transform] = [fieldOf(options), transformOf(options)]
  const others = everybody.filter(
    ({ isOwn, value }) => !isOwn && isShown(element, value?.[field], options),
  )
  const items = layer.itemsFor(
    others.map(({ id }) => id),
    createCursor,
  )
  if (getComputedStyle(element).position === 'static') element.style.position = 'relative'
  Object.assign(layer.element.style, { width: '', height: '' })
  const labels = others.map((other, i) => {
    const { name, color } = personOf(other)
    const point = other.value[field].slice(-2)
    const [x, y] = [
      point[0] * transform.zoom + transform.x,
      point[1] * transform.zoom + transform.y,
    ]
    const label = /** @type {HTMLElement} */ (items[i].lastChild)
    items[i].style.translate = `${x}px ${y}px`
    items[i].style.setProperty('--color', color)
    setText(label, name)
    return { label, x, y }
  })
  if (labels.length === 0) return

  // The layer covers the content and clips, so that no cursor causes a scrollbar.
  const [width, height] = [element.scrollWidth, element.scrollHeight + roomBelow(element)]
  const offsets = labels.map(({ label, x, y }) => [
    x > width ? NAME_X : Math.min(NAME_X, width - x - label.offsetWidth),
    y > height ? NAME_Y : Math.min(NAME_Y, height - y - label.offsetHeight),
  ])
  for (const [i, [x, y]] of offsets.entries()) labels[i].label.style.translate = `${x}px ${y}px`
  if (width > element.clientWidth) layer.element.style.width = `${width}px`
  if (height > element.clientHeight) layer.element.style.height = `${height}px`
}

/** @param {PointerEvent} event */
const isExtraFinger = ({ pointerType, isPrimary }) => pointerType === 'touch' && !isPrimary

/** @type {typeof api.cursors} */
export const cursors = (element, options) => {
  /** @type {PointerEvent | undefined} */
  let pointer
  let sent = 'null'
  /** @type {PresenceLayer} */
  const layer = new PresenceLayer('cursors', element, STYLE, (everybody) =>
    draw(layer, element, everybody, options),
  )
  layer.element.ariaHidden = 'true'
  layer.follow(options)

  /** @param {PointerEvent} [latest] */
  const send = (latest) => {
    pointer = latest
    const point = pointer ? pointIn(element, pointer, options) : null
    if (!layer.node || `${point}` === sent) return
    sent = `${point}`
    publish(layer.node, { [fieldOf(options)]: point })
  }
  /** @param {PointerEvent} event */
  const follow = (event) => isExtraFinger(event) || send(event)
  const unlisten = listen(
    [
      [element, 'pointermove', follow],
      [element, 'pointerdown', follow],
      [element, 'pointerleave', (it) => it.target === element && !isExtraFinger(it) && send()],
      [document, 'visibilitychange', () => send()],
      // Other content is now under the pointer.
      [document, 'scroll', () => send(pointer)],
      [document, 'scroll', layer.redraw],
      [window, 'resize', layer.redraw],
    ],
    // Canvas libraries stop the propagation of their events, and `scroll` does not bubble.
    { capture: true },
  )
  return {
    update(next) {
      const last = pointer
      if (next.of !== options.of || next.area !== options.area) send()
      options = next
      layer.follow(next)
      send(last)
    },
    destroy() {
      send()
      unlisten()
      layer.destroy()
    },
  }
}
