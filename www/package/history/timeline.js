// An element that moves through a history. It uses only the public API.
import { make } from '../common/dom.js'

/** @import { Entry, History, Range, TimelineOptions } from '../types/history.js' */
/**
 * @typedef {{
 *   name: string,
 *   color: string,
 *   first: Entry,
 *   last: Entry,
 *   count: number,
 *   runs: number[][],
 * }} Group
 *   `runs` are the ranges of indexes in which nobody else has changed anything.
 */

/** A person's changes are one group until they pause for this long, in ms. */
const PAUSE = 120_000
/** How many entries are listed at a time. */
const PAGE = 1000
/** Playing takes at most this long, in ms, and passes at least so many indexes per second. */
const [LONGEST_PLAY, MIN_RATE] = [15_000, 6]

const STYLE = `
  :host { display: block; min-width: 0; font: 14px/1.45 ui-sans-serif, system-ui, sans-serif; color: light-dark(#1c2226, #e9edef); color-scheme: inherit;
    --line: light-dark(#e2dccf, #2c363e); --soft: light-dark(#5d676c, #98a5ad); --accent: light-dark(#0f6e66, #4fc4b4); --on: light-dark(#fff, #06211e); }
  :host([hidden]), [hidden] { display: none !important; }
  * { box-sizing: border-box; margin: 0; }
  button { font: inherit; color: inherit; background: none; border: 1px solid var(--line); border-radius: 9px; padding: 6px 12px; min-height: 36px; cursor: pointer; }
  button:enabled:hover { border-color: var(--accent); }
  button:disabled { opacity: 0.45; cursor: default; }
  :focus-visible { outline: 2px solid var(--accent); outline-offset: 1px; }
  .row { display: flex; gap: 12px; align-items: center; }
  .play { flex: none; width: 44px; height: 44px; padding: 12px; border: 0; border-radius: 50%; background: var(--accent); color: var(--on); }
  .play::before { content: ""; display: block; height: 100%; background: currentColor; clip-path: polygon(18% 5%, 95% 50%, 18% 95%); }
  .playing::before { clip-path: polygon(15% 8%, 40% 8%, 40% 92%, 60% 92%, 60% 8%, 85% 8%, 85% 92%, 15% 92%); }
  .track { flex: 1; min-width: 0; }
  input { display: block; width: 100%; height: 28px; accent-color: var(--accent); cursor: pointer; border-radius: 14px; }
  input:focus-visible { outline-offset: 0; }
  .bands { position: relative; height: 6px; margin: 5px 8px 0; }
  .bands i { position: absolute; height: 100%; min-width: 3px; border-radius: 3px; background: var(--color); }
  .bands .gap { background: repeating-linear-gradient(90deg, var(--soft) 0 2px, transparent 0 5px); }
  .now { margin: 8px 0; justify-content: space-between; font-variant-numeric: tabular-nums; }
  p, small { color: var(--soft); }
  ol { list-style: none; padding: 3px; max-height: var(--list-height, 260px); overflow: auto; }
  li button { display: flex; gap: 8px; align-items: center; width: 100%; border-color: transparent; text-align: start; padding-inline: 8px; }
  li button[aria-current=true] { background: color-mix(in oklab, var(--accent) 12%, transparent); }
  li b { min-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; font-weight: 600; }
  li i { flex: none; width: 10px; height: 10px; border-radius: 50%; background: var(--color); }
  li small { white-space: nowrap; }
  li small:last-child { margin-inline-start: auto; }
  li p { padding: 4px 8px; font-style: italic; }
`

/** @type {(time: number, timeStyle: 'short' | 'medium') => string} */
const format = (time, timeStyle) => {
  const isToday = new Date(time).toDateString() === new Date().toDateString()
  return new Date(time).toLocaleString(undefined, {
    timeStyle,
    dateStyle: isToday ? undefined : 'medium',
  })
}

/** @param {string} name */
const colorFor = (name) =>
  `oklch(0.65 0.15 ${[...name].reduce((hue, letter) => (31 * hue + letter.charCodeAt(0)) % 360, 0)})`

/**
 * People who work at the same time each keep one group.
 * @type {(entries: Entry[], options: TimelineOptions) => Group[]}
 */
const groupsOf = (entries, { nameOf, colorOf }) => {
  /** @type {[Group[], Map<unknown, Group>]} */
  const [groups, open] = [[], new Map()]
  for (const [i, entry] of entries.entries()) {
    const name = nameOf?.(entry) ?? entry.performer?.name
    const person = (!nameOf && entry.performer?.profile?.id) || (name ?? entry.performer?.id)
    let group = open.get(person)
    if (!group || entry.time - group.last.time > PAUSE) {
      groups.push(
        (group = {
          name: name ?? 'Someone',
          color: colorOf?.(entry) ?? colorFor(person ?? ''),
          first: entry,
          last: entry,
          count: 0,
          runs: [],
        }),
      )
      open.set(person, group)
    }
    const previous = entries[i - 1]
    group.runs.push([
      (group.last === previous ? group.runs.pop()?.[0] : previous?.index) ?? entry.index - 1,
      entry.index,
    ])
    Object.assign(group, { last: entry, count: group.count + 1 })
  }
  return groups.sort((a, b) => b.last.index - a.last.index)
}

/**
 * @param {History<any, any> | Promise<History<any, any>>} opening
 * @param {TimelineOptions} [options]
 */
export const createTimeline = (opening, options = {}) => {
  const element = Object.assign(document.createElement('conflux-timeline'), {
    history: Promise.resolve(opening),
  })
  /** @type {History<any, any>} Set before the controls are shown. */
  let history
  const play = make('button', { className: 'play', ariaLabel: 'Play' })
  const slider = make('input', { type: 'range', ariaLabel: 'Moment' })
  const bands = make('div', { className: 'bands', ariaHidden: 'true' })
  const [now, problem, list] = [
    make('span'),
    make('p', { role: 'alert' }),
    make('ol', { ariaLabel: 'Changes' }),
  ]
  const restore = make('button', { hidden: !options.onRestore }, 'Restore this version')
  const more = make('button', { hidden: true }, 'Show earlier changes')
  const controls = make(
    'div',
    { hidden: true },
    make('div', { className: 'row' }, play, make('div', { className: 'track' }, slider, bands)),
    make('div', { className: 'row now' }, now, restore),
    list,
    more,
  )
  // A Content-Security-Policy blocks a <style> element, but not a constructed style sheet.
  const [root, sheet] = [element.attachShadow({ mode: 'open' }), new CSSStyleSheet()]
  sheet.replaceSync(STYLE)
  root.adoptedStyleSheets = [sheet]
  root.append(controls, problem)

  /** @type {Range | null} */
  let range = null
  /** @type {Entry[]} */
  let entries = []
  /** @type {{ group: Group, button: HTMLElement }[]} */
  let rows = []
  /**
   * Identifies the playback that is running.
   * @type {object | undefined}
   */
  let playing
  /** How many of the timeline's own jumps are under way. The slider is ahead of those. */
  let jumps = 0
  /** The slider's moment cannot be shown, so the history has stayed at another. */
  let hasFailed = false
  /** The user has asked to restore the slider's moment while that is loading. */
  let restoresOnArrival = false

  /** @param {() => unknown} work */
  const attempt = async (work) => {
    problem.textContent = ''
    try {
      await work()
    } catch (/** @type {any} */ error) {
      setPlaying(undefined)
      problem.textContent = error.message
    }
  }
  /** @param {object | undefined} run */
  const setPlaying = (run) => {
    playing = run
    play.ariaLabel = run ? 'Pause' : 'Play'
    play.classList.toggle('playing', Boolean(run))
  }
  /** @param {number} index */
  const moveTo = async (index) => {
    slider.valueAsNumber = index
    const position = slider.value
    restoresOnArrival = false
    restore.ariaBusy = null
    jumps++
    const error = await history.goTo(index).catch((error) => error)
    jumps--
    // A later jump has replaced this one.
    if (slider.value !== position) return
    hasFailed = Boolean(error)
    showMoment()
    if (restoresOnArrival) restoreShown()
    if (error) throw error
  }
  const restoreShown = () => {
    restoresOnArrival = false
    restore.ariaBusy = null
    if (!restore.disabled) attempt(() => options.onRestore?.())
  }
  /** @param {number} index */
  const jump = (index) => {
    setPlaying(undefined)
    attempt(() => moveTo(index))
  }

  const showMoment = () => {
    const { moment } = history
    if (!moment) return
    restore.disabled = hasFailed || Boolean(moment.isSubstitute)
    now.textContent = slider.ariaValueText =
      (restore.disabled ? 'This version cannot be shown. Showing the one from ' : '') +
      format(moment.time, 'medium') +
      (moment.isMigrated ? ', saved by an older version of the app' : '') +
      (moment.isInexact ? ', may differ from what users saw' : '')
    const current = rows.findLast(
      ({ group }) => group.first.index <= moment.index && moment.index <= group.last.index,
    )
    for (const row of rows) row.button.ariaCurrent = String(row === current)
  }

  /** @param {Range} range */
  const showGroups = ({ first, last, gaps }) => {
    /**
     * @param {number} from
     * @param {number} to
     * @param {object} properties
     */
    const band = (from, to, properties) => {
      /** @param {number} count */
      const share = (count) => `${(100 * count) / (last.index - first.index || 1)}%`
      const mark = make('i', { ...properties })
      Object.assign(mark.style, {
        left: share(Math.max(0, from - first.index)),
        width: share(to - Math.max(from, first.index)),
      })
      return mark
    }
    /** @type {<T extends HTMLElement>(part: T, group: Group) => T} */
    const tint = (part, { color }) => {
      part.style.setProperty('--color', color)
      return part
    }
    rows = groupsOf(entries, options).map((group) => {
      const parts = [
        make('b', {}, group.name),
        make('small', {}, group.count === 1 ? '1 change' : `${group.count} changes`),
        make('small', {}, format(group.last.time, 'short')),
      ]
      return {
        group,
        button: make(
          'button',
          { onclick: () => jump(group.last.index) },
          tint(make('i'), group),
          ...parts,
        ),
      }
    })
    const items = [
      ...rows.map(({ group, button }) => ({ at: group.last.index, child: button })),
      ...gaps.map(({ before }) => ({
        at: before,
        child: make('p', {}, 'Some changes were not recorded'),
      })),
    ]
    list.replaceChildren(
      ...items.sort((a, b) => b.at - a.at).map(({ child }) => make('li', {}, child)),
    )
    const runs = rows.flatMap(({ group }) =>
      group.runs.map(([from, to]) => tint(band(from, to, {}), group)),
    )
    bands.replaceChildren(
      ...runs,
      ...gaps.map(({ after, before }) => band(after, before, { className: 'gap' })),
    )
    showMoment()
  }

  const loadEarlier = async () => {
    if (!range) return
    const earlier = await history.entries({
      before: entries[0]?.index ?? range.last.index + 1,
      limit: PAGE,
    })
    entries = [...earlier, ...entries]
    more.hidden = earlier.length < PAGE
    showGroups(range)
  }

  /** @param {Range} range */
  const run = async ({ first, last }) => {
    const own = {}
    setPlaying(own)
    const rate = Math.max(MIN_RATE / 1000, (last.index - first.index) / LONGEST_PLAY)
    let [position, time] = [
      slider.valueAsNumber < last.index ? slider.valueAsNumber : first.index,
      performance.now(),
    ]
    while (playing === own && element.isConnected) {
      await moveTo(position)
      if (position >= last.index) break
      const next = await new Promise(requestAnimationFrame)
      // After a slow frame, playing goes on from where it was.
      ;[position, time] = [position + rate * Math.min(Math.max(0, next - time), 50), next]
    }
    if (playing === own) setPlaying(undefined)
  }

  play.onclick = () =>
    playing || !range ? setPlaying(undefined) : attempt(() => range && run(range))
  slider.oninput = () => jump(slider.valueAsNumber)
  more.onclick = () => attempt(loadEarlier)
  restore.onclick = () => {
    setPlaying(undefined)
    if (jumps === 0) return restoreShown()
    restoresOnArrival = true
    restore.ariaBusy = 'true'
  }
  const follow = () => {
    if (jumps === 0 && history.moment) {
      setPlaying(undefined)
      slider.valueAsNumber = history.moment.index
      hasFailed = false
      problem.textContent = ''
    }
    showMoment()
  }
  attempt(async () => {
    history = await opening
    history.subscribe(follow)
    range = await history.range()
    if (!range) throw new Error('There is no history yet.')
    Object.assign(slider, {
      min: range.first.index,
      max: range.last.index,
      value: history.moment?.index ?? range.last.index,
    })
    controls.hidden = false
    await loadEarlier()
  })
  return element
}
