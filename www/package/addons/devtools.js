// A debugging panel: the members, pending performs, committed actions with their changes, and
// simulated network faults. It is a custom element. In development it can also start over.
import { isDevelopment } from '../common/development.js'
import { make } from '../common/dom.js'
import { hostOf } from '../common/host-of.js'
import { claimsOf } from '../common/login.js'
import { invalid } from '../common/options.js'
import { internalsOf, nodeOf, watchNode } from '../common/source.js'
import { canStartOver, followStartOver, startOver } from './start-over.js'

/** @import { Commit, Node as ConfluxNode } from '../types/index.js' */
/** @typedef {ConfluxNode<any, any>} AnyNode */
/** @import { Shared } from '../types/shared.js' */
/** @typedef {{ commit: Commit<any>, before: any, after: any }} Entry */

/** How many entries the panel keeps. */
const ENTRIES = 200
/** How many changes of the state it shows for one entry. */
const CHANGES = 50

const STYLE = `
  :host { display: block; min-width: 0; font: 13px/1.45 ui-sans-serif, system-ui, sans-serif; color: light-dark(#1c2226, #e9edef); color-scheme: inherit;
    --line: light-dark(#e2dccf, #2c363e); --soft: light-dark(#5d676c, #98a5ad); --accent: light-dark(#0f6e66, #4fc4b4); --warn: light-dark(#a8452c, #f0906f); }
  :host([popover]) { position: fixed; inset: 12px 12px auto auto; z-index: 2147483647; box-sizing: border-box; width: min(380px, 100vw - 24px); height: auto;
    max-height: calc(100dvh - 24px); margin: 0; padding: 14px 16px; overflow: auto; border: 1px solid var(--line); border-radius: 12px;
    background: light-dark(#fff, #161c20); box-shadow: 0 12px 40px #0004; text-align: start; }
  :host([hidden]), :host(:not([popover])) header { display: none; }
  header { display: flex; gap: 8px; align-items: center; margin-bottom: 10px; }
  header b { flex: 1; }
  kbd { font: inherit; color: var(--soft); }
  * { box-sizing: border-box; margin: 0; }
  section { padding: 10px 0; border-top: 1px solid var(--line); }
  section:first-of-type { border: 0; padding-top: 0; }
  h3 { font-size: 12px; font-weight: 600; color: var(--soft); margin-bottom: 6px; }
  ul { list-style: none; padding: 0; }
  code, pre { font: 12px/1.5 ui-monospace, "SF Mono", Menlo, monospace; }
  button { font: inherit; color: inherit; background: none; border: 1px solid var(--line); border-radius: 7px; padding: 4px 10px; cursor: pointer; }
  button:hover { border-color: var(--accent); }
  button:focus-visible, summary:focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
  button[aria-pressed=true] { border-color: var(--warn); color: var(--warn); }
  .row { display: flex; flex-wrap: wrap; gap: 6px; }
  .state::before { content: ""; display: inline-block; width: 8px; height: 8px; margin-right: 6px; border-radius: 50%; background: var(--accent); }
  .bad.state::before { background: var(--warn); }
  .who li { display: flex; gap: 6px; align-items: baseline; padding: 2px 0; }
  .who b { font-weight: 600; overflow-wrap: anywhere; }
  .who span { color: var(--soft); }
  .log { max-height: 340px; overflow: auto; }
  .log li { border-top: 1px solid var(--line); }
  .log li:first-child { border: 0; }
  summary { cursor: pointer; padding: 4px 0; display: flex; gap: 8px; list-style: none; }
  summary::-webkit-details-marker { display: none; }
  summary code { flex: 1; min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  summary span { color: var(--soft); font-variant-numeric: tabular-nums; }
  pre { white-space: pre-wrap; overflow-wrap: anywhere; padding: 0 0 8px 12px; }
  del { color: var(--warn); text-decoration: none; }
  ins { color: var(--accent); text-decoration: none; }
  p { color: var(--soft); }
`

/**
 * The users' names, by node: from the token, or else from presence, where a value may be anything.
 * @param {AnyNode} node
 * @returns {Map<string, string | undefined>}
 */
const namesIn = (node) => {
  const { token = '', claims = claimsOf(token) } = hostOf(node)?.admission ?? {}
  const own = { id: node.status().id, name: claims.name, value: undefined }
  return new Map(
    [own, ...node.presence.all()].map(({ id, name, value }) => [
      id,
      [name, value?.name].find((it) => typeof it === 'string'),
    ]),
  )
}

/**
 * What a document's change is called: its method, or how it came about, and the paths that it edits.
 * @type {(change: any) => [title: string, details: string]}
 */
const describeChange = ({ method, label, edits = [] }) => {
  // An item without an id has a generated key, which starts with `~`. A UUID would fill the row.
  /** @param {any} step */
  const nameOf = (step) =>
    Array.isArray(step) ? `${step[0]}`.replace(/^~.*/, '*').slice(0, 8) : step
  const all = /** @type {{ path: unknown[], isDefault?: true }[]} */ (edits)
  const shown = all.some(({ isDefault }) => !isDefault)
    ? all.filter(({ isDefault }) => !isDefault)
    : all
  const paths = shown.map(({ path }) =>
    path
      .slice(1)
      .map(nameOf)
      .filter((it) => typeof it === 'string')
      .join('.'),
  )
  const title = method ?? /^(?:@@conflux\/)?(undo|add|load)$/.exec(label)?.[1] ?? 'set'
  return [title, [...new Set(paths)].join(', ')]
}

/**
 * Whether `createShared` was called again for a document, as by hot reloading.
 * @type {(source: unknown, old: unknown) => boolean}
 */
const isNewHandle = (source, old) =>
  source !== old && internalsOf(source)?.document === (internalsOf(old)?.document ?? null)

/** @type {(value: unknown) => boolean} */
const isObject = (value) => typeof value === 'object' && value !== null
/** @param {unknown} value */
const write = (value) => (value === undefined ? 'nothing' : JSON.stringify(value))

/**
 * What differs between two states, as paths with the values before and after.
 * @param {any} before
 * @param {any} after
 * @param {string} [path]
 * @returns {Generator<[path: string, before: unknown, after: unknown]>}
 */
export const changes = function* (before, after, path = '') {
  if (Object.is(before, after)) return
  if (!isObject(before) || !isObject(after) || Array.isArray(before) !== Array.isArray(after)) {
    if (write(before) !== write(after)) yield [path || 'state', before, after]
    return
  }
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const name = Array.isArray(after) ? `[${key}]` : path ? `.${key}` : key
    yield* changes(before[key], after[key], path + name)
  }
}

/**
 * Arguments for `simulate`.
 * @type {Record<string, [on: object, off: object, title: string]>}
 */
const FAULTS = {
  'Slow network': [{ latency: 400 }, { latency: 0 }, 'Each message takes 400 ms longer'],
  Offline: [{ isolated: true }, { isolated: false }, 'No messages are sent or received'],
  Frozen: [{ paused: true }, { paused: false }, 'As if the browser had frozen this tab'],
}

/** @type {Record<string, string>} */
const ROLES = {
  leader: 'leader',
  judge: 'judge',
  candidate: 'candidate',
  learner: 'learner',
  follower: '',
  guest: '',
}

/**
 * The class of the element. It is made when it is needed, because there are no elements on a
 * server.
 */
const define = () => {
  class ConfluxDevtools extends HTMLElement {
    /** @type {AnyNode | Shared<any> | undefined} */
    #source
    /** @type {Entry[]} */
    #entries = []
    /** @type {(() => void) | undefined} */
    #stop
    #isDue = false
    /** The index of the newest entry in the list. */
    #newest = 0
    #hint = make('kbd')
    /** The key that toggles the overlay, with Alt and Shift. */
    shortcut = 'D'
    #state = make('p', { className: 'state' })
    #who = make('ul', { className: 'who' })
    #waits = make('p')
    #log = make('ul', { className: 'log' })
    #problem = make('p', { role: 'alert' })
    #data = make(
      'section',
      { hidden: true },
      make('h3', { textContent: 'Data' }),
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
        make('section', {}, this.#state, this.#waits),
        make('section', {}, make('h3', { textContent: 'Nodes' }), this.#who),
        make(
          'section',
          {},
          make('h3', { textContent: 'Simulate' }),
          make('div', { className: 'row' }, ...faults),
        ),
        this.#data,
        make('section', {}, make('h3', { textContent: 'Actions' }), this.#log),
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
      this.#clear()
      if (this.isConnected) this.#watch()
    }

    #clear() {
      this.#entries = []
      this.#log.replaceChildren()
      this.#newest = 0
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
      this.#stop ??= watchNode(
        this.#source,
        (node) => this.#watchNode(node),
        () => this.#clear(),
      )
      this.#drawSoon()
    }

    /** @param {AnyNode} node */
    #watchNode(node) {
      let before = node.getState()
      const draw = () => this.#drawSoon()
      const stops = [
        node.on('commit', (commit) => {
          const after = node.getState()
          this.#entries.push({ commit, before, after })
          if (this.#entries.length > ENTRIES) this.#entries.shift()
          before = after
          draw()
        }),
        node.on('status', draw),
        node.on('presence', draw),
        node.on('pending', draw),
      ]
      this.#data.hidden = !isDevelopment() || !canStartOver(node)
      if (!this.#data.hidden) stops.push(followStartOver(node))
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

    /** Draws once for all that happens before the next frame. */
    #drawSoon() {
      if (this.#isDue) return
      this.#isDue = true
      requestAnimationFrame(() => {
        this.#isDue = false
        if (this.#node) this.#draw(this.#node)
        else Object.assign(this.#state, { className: 'state bad', textContent: 'not open' })
      })
    }

    /** @param {AnyNode} node */
    #draw(node) {
      const status = node.status()
      const { phase, connected, reason, pending, isolated, paused } = status
      const isWell = phase === 'member' && connected && !paused
      this.#state.className = isWell ? 'state' : 'state bad'
      this.#state.textContent = paused
        ? 'frozen'
        : isolated
          ? 'offline'
          : connected
            ? phase
            : `not connected${reason ? `: ${reason}` : ''}`
      this.#waits.textContent = pending === 0 ? '' : `${pending} pending`
      this.#who.replaceChildren(...this.#members(node, status))
      const news = this.#entries.filter(({ commit }) => commit.index > this.#newest)
      if (this.#newest === 0) this.#log.replaceChildren()
      this.#newest = news.at(-1)?.commit.index ?? this.#newest
      const names = namesIn(node)
      this.#log.prepend(...news.reverse().map((entry) => this.#entry(entry, names)))
      while (this.#log.childElementCount > ENTRIES) this.#log.lastChild?.remove()
      if (this.#log.childElementCount === 0)
        this.#log.append(make('li', { textContent: 'No actions yet.' }))
    }

    /**
     * @param {AnyNode} node
     * @param {ReturnType<AnyNode['status']>} status
     */
    #members(node, status) {
      const names = namesIn(node)
      // A room has no members: who says something about itself is known.
      const ids =
        status.members.length > 0
          ? status.members
          : [...new Set([status.id, ...names.keys()])].filter(Boolean)
      return ids.map((id) => {
        const doing = [
          id === status.id && 'you',
          id === status.leaderId && (status.members.length > 0 ? 'leader' : 'judge'),
          id === status.id && id !== status.leaderId && ROLES[status.role],
          status.learners.includes(id) && id !== status.id && 'learner',
          status.adopted.includes(id) && 'adopted from a closed tab',
          status.hidden.includes(id) && 'hidden',
        ]
        return make(
          'li',
          {},
          make('b', { textContent: names.get(id) ?? id, title: id }),
          make('span', { textContent: doing.filter(Boolean).join(', ') }),
        )
      })
    }

    /**
     * @param {Entry} entry
     * @param {Map<string, string | undefined>} names
     */
    #entry({ commit, before, after }, names) {
      const { index, term, action, performer, isOwn } = commit
      const { type, ...rest } = isObject(action) ? action : { type: undefined }
      const { isDocument, mirror } = hostOf(this.#node)?.machine.hooks ?? {}
      const [title, more] = isDocument && type ? describeChange(action) : [type, write(rest)]
      // What an action is called comes first, as in Redux.
      const text =
        typeof title === 'string'
          ? [make('b', { textContent: title }), ` ${more}`]
          : [action === undefined ? 'a snapshot' : write(action)]
      const by = isOwn
        ? 'you'
        : String(performer?.name ?? names.get(performer?.id ?? '') ?? performer?.id ?? '')
      const summary = make(
        'summary',
        { title: `entry ${index}, term ${term}` },
        make('span', { textContent: `${index}` }),
        make('code', {}, ...text),
        make('span', { textContent: by }),
      )
      const details = make('details', {}, summary)
      // Large states take a moment to compare, so only what somebody looks at is compared.
      details.ontoggle = () => {
        if (details.childElementCount > 1) return
        const all = []
        const [old, now] = [before, after].map((state) => (isDocument ? mirror?.(state) : state))
        for (const change of changes(old, now)) {
          if (all.length === CHANGES) break
          // A shared text's history means nothing to a reader.
          if (
            !/(^|\.)history$/.test(change[0]) ||
            typeof change[2] !== 'string' ||
            change[2][0] !== '['
          )
            all.push(change)
        }
        const lines = all.flatMap(([path, old, now]) => [
          `${path}: `,
          ...(old === undefined ? [] : [make('del', { textContent: write(old) }), ' → ']),
          make('ins', { textContent: now === undefined ? 'deleted' : write(now) }),
          '\n',
        ])
        details.append(make('pre', {}, ...(lines.length > 0 ? lines : ['No change.'])))
      }
      return make('li', {}, details)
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
