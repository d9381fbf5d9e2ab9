// The picture of the cluster, and the button that crashes its leader. Each tab reports its own
// status on a channel of this page, so the picture is also right for a node that is cut off.
import { $, make, tint } from './dom.js'
import { me, remember } from './me.js'
import { tell } from './messages.js'

/** @import { Status } from '../package/types/index.js' */
/** @import { Source } from './board.js' */
/**
 * @typedef {Pick<Status, 'role' | 'term' | 'lastIndex' | 'commitIndex'> & {
 *   key: string, name: string, hue: number, since: number, leads: boolean, trouble?: string
 * }} Tab `key` is the name of a lock that the tab holds until it ends.
 */

/** How many of the newest log entries are shown. */
const CELLS = 12
const EVENTS = 3
/** How long a crashed tab stays in the picture, in ms. */
const AFTERGLOW = 8_000
const REFRESH = 250

/** Ends this page as a crash does: Conflux gets no event, so it cannot hand leadership over. */
const crash = () => {
  remember()
  for (const name of ['pagehide', 'freeze', 'visibilitychange'])
    addEventListener(name, (event) => event.stopImmediatePropagation(), { capture: true })
  // The page is replaced, so that the browser does not keep it in the back/forward cache.
  location.replace(`crashed.html${location.search}`)
}

/** @type {(tab: Tab, role: string, newest: number, isOwn: boolean) => HTMLElement} */
const rowOf = ({ name, hue, lastIndex, commitIndex }, role, newest, isOwn) => {
  const cells = Array.from({ length: CELLS }, (_, i) => {
    const index = Math.max(newest - CELLS, 0) + i + 1
    const state = index > commitIndex ? 'stored' : 'committed'
    return make('i', { className: index > lastIndex ? '' : state })
  })
  const row = make(
    'li',
    {},
    make('b', {}, name, isOwn ? make('small', {}, ' (you)') : ''),
    make('em', {}, role),
    make('span', { className: 'cells', ariaHidden: 'true' }, ...cells),
    make(
      'small',
      { className: 'entries' },
      ['no log yet', '1 entry'][lastIndex] ?? `${lastIndex} entries`,
    ),
  )
  row.dataset.role = role
  return tint(row, hue)
}

/**
 * Adds an event. It replaces the last one if that differs only in its end.
 * @type {(text: string, end?: string) => void}
 */
const log = (text, end = '') => {
  const previous = $('events').lastElementChild
  if (previous?.textContent?.startsWith(text)) previous.remove()
  $('events').append(make('li', {}, text + end))
  if ($('events').children.length > EVENTS) $('events').firstElementChild?.remove()
}

/** @type {(node: Source, board: string) => void} */
export const showTabs = (node, board) => {
  const channel = new BroadcastChannel(`conflux-demo-tabs:${board}`)
  const key = `conflux-demo-tab:${crypto.randomUUID()}`
  const button = /** @type {HTMLButtonElement} */ ($('crash'))
  /** @type {Map<string, Tab>} */
  const tabs = new Map()
  /** @type {Tab | undefined} */
  let leader
  let announced = 0
  let hasCrashed = false

  const draw = () => {
    const all = [...tabs.values()].sort((a, b) => a.since - b.since)
    const term = Math.max(...all.map(({ term }) => term))
    const newest = Math.max(...all.map(({ lastIndex }) => lastIndex))
    leader = all.find((tab) => tab.leads && tab.term === term && tab.trouble !== 'crashed')
    if (leader && !leader.trouble && term > announced) {
      log(`${leader.name}’s tab was elected for term `, `${term}.`)
      announced = term
    }
    /** @param {Tab} tab */
    const roleOf = (tab) =>
      tab.trouble ?? (tab === leader ? 'leader' : tab.role === 'candidate' ? tab.role : 'follower')
    $('term').textContent = leader ? `Term ${term}` : 'No leader'
    $('tabs').replaceChildren(...all.map((tab) => rowOf(tab, roleOf(tab), newest, tab.key === key)))
    $('open').classList.toggle('primary', all.length < 2)
    button.disabled = !leader
  }

  /** @param {Tab} tab */
  const update = (tab) => {
    const trouble = tab.trouble !== tabs.get(tab.key)?.trouble && tab.trouble
    if (trouble === 'crashed') {
      log(`${tab.name}’s tab crashed.`)
      tell(`${tab.name}’s tab has crashed. Keep drawing: another tab takes over.`)
    } else if (trouble)
      log(`${tab.name}’s tab is ${trouble}. The others notice at the next change.`)
    tabs.set(tab.key, tab)
    draw()
  }

  const report = () => {
    const { id, leaderId, running, role, term, lastIndex, commitIndex, isolated, paused } =
      node.status()
    // For a moment, a tab also runs the nodes of tabs that have gone.
    const leads = [id, ...running].includes(`${leaderId}`)
    const troubles = { crashed: hasCrashed, frozen: paused, offline: isolated }
    const trouble = Object.entries(troubles).find(([, applies]) => applies)?.[0]
    const tab = { ...me, key, role, term, lastIndex, commitIndex, leads, trouble }
    if (JSON.stringify(tab) === JSON.stringify(tabs.get(key))) return
    channel.postMessage(tab)
    update(tab)
  }

  /** @param {string} gone */
  const forget = (gone) => {
    const remove = () => tabs.delete(gone) && draw()
    if (tabs.get(gone)?.trouble === 'crashed') setTimeout(remove, AFTERGLOW)
    else remove()
  }

  /** @param {Tab} tab */
  const receive = (tab) => {
    if (!tabs.has(tab.key)) {
      channel.postMessage(tabs.get(key))
      navigator.locks.request(tab.key, () => forget(tab.key))
    }
    update(tab)
  }

  const crashNow = () => {
    hasCrashed = true
    report()
    crash()
  }
  button.onclick = () => {
    const alive = [...tabs.values()].filter(({ trouble }) => trouble !== 'crashed')
    if (alive.length < 2) tell('Open a second tab first, so that one can take over.')
    else if (leader?.key === key) crashNow()
    else channel.postMessage({ victim: leader?.key })
  }

  navigator.locks.request(key, () => {
    channel.onmessage = ({ data }) => (data.key ? receive(data) : data.victim === key && crashNow())
    node.on('status', report)
    node.subscribe(report)
    // Raft's own entries move a log without an event.
    setInterval(report, REFRESH)
    report()
    return new Promise(() => {})
  })
}
