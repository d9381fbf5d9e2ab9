// A debugging panel for a document or a node: its state, committed actions, and simulated network
// faults. It is a custom element. In development it can also start over.
import { isDevelopment } from '../../common/development.js'
import { make } from '../../common/dom.js'
import { invalid } from '../../common/options.js'
import { internalsOf, isShared, nodeOf, subscribeTo, watchNode } from '../../common/source.js'
import { ChangeLog } from './change-log.js'
import { STYLE } from './devtools-style.js'
import { DocumentView } from './document-view.js'
import { NodeView, section } from './node-view.js'
import { canStartOver, followStartOver, startOver } from './start-over.js'

export { changes } from './change-log.js'

/** @import { Node as ConfluxNode } from '../../types/index.js' */
/** @typedef {ConfluxNode<any, any>} AnyNode */
/** @import { Shared } from '../../types/shared.js' */

/**
 * Whether `createShared` was called again for a document, as by hot reloading.
 * @type {(source: unknown, old: unknown) => boolean}
 */
const isNewHandle = (source, old) =>
  source !== old && internalsOf(source)?.document === (internalsOf(old)?.document ?? null)

/**
 * Arguments for `simulate`.
 * @type {Record<string, [on: object, off: object, title: string]>}
 */
const FAULTS = {
  'Slow network': [{ latency: 400 }, { latency: 0 }, 'Each message takes 400 ms longer'],
  Offline: [{ isolated: true }, { isolated: false }, 'No messages are sent or received'],
  Frozen: [{ paused: true }, { paused: false }, 'As if the browser had frozen this tab'],
}

/**
 * The class of the element. It is made when it is needed, because there are no elements on a
 * server.
 */
const define = () => {
  class ConfluxDevtools extends HTMLElement {
    static observedAttributes = ['hidden']
    /** @type {AnyNode | Shared<any> | undefined} */
    #source
    /** @type {NodeView | DocumentView} */
    #view = new NodeView()
    #log = new ChangeLog('')
    /** @type {(() => void) | undefined} */
    #stop
    #isDue = false
    #hint = make('kbd')
    /** The key that toggles the overlay, with Alt and Shift. */
    shortcut = 'D'
    #body = make('div')
    #faults = make('div', { className: 'row' })
    #problem = make('p', { role: 'alert' })
    #reset = make(
      'section',
      { hidden: true },
      make('button', {
        type: 'button',
        textContent: 'Start over',
        onclick: () => this.#startOver(),
      }),
      this.#problem,
    )

    constructor() {
      super()
      const faults = Object.entries(FAULTS).map(([name, [on, off, title]]) => {
        const button = make('button', {
          type: 'button',
          title,
          textContent: name,
          ariaPressed: 'false',
        })
        button.onclick = () => {
          const isOn = button.ariaPressed !== 'true'
          button.ariaPressed = String(isOn)
          this.#node?.simulate(isOn ? on : off)
        }
        return button
      })
      this.#faults.append(...faults)
      this.attachShadow({ mode: 'open' }).append(
        make('style', { textContent: STYLE }),
        make(
          'header',
          {},
          make('b', { textContent: 'Conflux' }),
          this.#hint,
          make('button', {
            type: 'button',
            textContent: 'Close',
            onclick: () => this.#show(false),
          }),
        ),
        this.#body,
      )
    }

    get #node() {
      return nodeOf(this.#source)
    }

    /**
     * The node that the panel shows.
     * @returns {AnyNode | undefined}
     */
    get node() {
      return this.#node
    }

    /** @param {AnyNode | Shared<any> | undefined} source */
    set node(source) {
      this.#leave()
      this.#source = source
      const isDocument = isShared(source)
      this.#view = isDocument ? new DocumentView(source) : new NodeView()
      this.#log = new ChangeLog(`No ${isDocument ? 'changes' : 'actions'} yet.`)
      this.#body.replaceChildren(
        ...this.#view.sections,
        section('Simulate', '', this.#faults),
        this.#reset,
        section(isDocument ? 'Saved changes' : 'Actions', '', this.#log.element),
      )
      if (this.isConnected) this.#watch()
    }

    /**
     * Directly in the body, the panel is an overlay in the top layer, which no layout or `z-index`
     * can cover.
     */
    connectedCallback() {
      this.#watch()
      if (this.parentNode !== document.body) return this.removeAttribute('popover')
      // Hot reloading runs the code again that adds the panel.
      for (const other of [...document.body.children]) {
        if (
          other !== this &&
          other instanceof ConfluxDevtools &&
          (other.#node?.status().phase.startsWith('clos') ||
            isNewHandle(this.#source, other.#source))
        )
          other.remove()
      }
      this.setAttribute('popover', 'manual')
      this.#hint.textContent = `Alt+Shift+${this.shortcut.toUpperCase()}`
      document.addEventListener('keydown', this.#onKey, true)
      this.#show(!this.hidden)
    }

    attributeChangedCallback() {
      this.#drawSoon()
    }

    disconnectedCallback() {
      this.#leave()
      document.removeEventListener('keydown', this.#onKey, true)
    }

    /**
     * On macOS, Alt changes `key`, so this compares `code`.
     * @param {KeyboardEvent} event
     */
    #onKey = (event) => {
      if (
        !event.altKey ||
        !event.shiftKey ||
        event.code.replace(/^(Key|Digit)/, '') !== this.shortcut.toUpperCase()
      )
        return
      event.preventDefault()
      this.#show(Boolean(this.hidden))
    }

    /** @param {boolean} isOpen */
    #show(isOpen) {
      this.hidden = !isOpen
      this.togglePopover?.(isOpen)
    }

    #leave() {
      this.#stop = void this.#stop?.()
    }

    #watch() {
      const source = this.#source
      this.#drawSoon()
      if (this.#stop) return
      const stops = [
        watchNode(
          source,
          (node) => this.#watchNode(node),
          () => this.#log.clear(),
        ),
        isShared(source) ? subscribeTo(source, () => this.#drawSoon()) : undefined,
      ]
      this.#stop = () => stops.forEach((stop) => stop?.())
    }

    /** @param {AnyNode} node */
    #watchNode(node) {
      let before = node.getState()
      const draw = () => this.#drawSoon()
      const stops = [
        node.on('commit', (commit) => {
          const after = node.getState()
          this.#log.add({ commit, before, after })
          before = after
          draw()
        }),
        node.on('status', draw),
        node.on('presence', draw),
        node.on('pending', draw),
      ]
      this.#reset.hidden = !isDevelopment() || !canStartOver(node)
      if (!this.#reset.hidden) stops.push(followStartOver(node))
      draw()
      return () => {
        for (const stop of stops) stop()
        draw()
      }
    }

    #startOver() {
      if (!this.#node || !confirm('Delete the shared state for everyone, and reload?')) return
      startOver(this.#node).catch(({ message }) => (this.#problem.textContent = message))
    }

    /** Draws once for all that happens before the next frame, and not while the panel is closed. */
    #drawSoon() {
      if (this.#isDue) return
      this.#isDue = true
      requestAnimationFrame(() => {
        this.#isDue = false
        if (this.hidden) return
        this.#view.draw(this.#node)
        if (this.#node) this.#log.draw(this.#node)
      })
    }
  }
  customElements.define('conflux-devtools', ConfluxDevtools)
  return ConfluxDevtools
}

/** @type {ReturnType<typeof define> | undefined} */
let Panel

/**
 * Creates the panel of a node or a document.
 * @param {AnyNode | Shared<any>} node
 * @param {{ open?: boolean, shortcut?: string }} [options]
 */
export const devtools = (node, { open = true, shortcut = 'D' } = {}) => {
  if (!/^[a-z\d]$/i.test(shortcut)) {
    throw invalid(`\`shortcut\` must be one letter or digit, and is ${JSON.stringify(shortcut)}`)
  }
  Panel ??= define()
  return Object.assign(new Panel(), { node, shortcut, hidden: !open })
}
