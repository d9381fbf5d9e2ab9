// The lab's page: time, the story, and what one does with the cluster. What happens is decided in Rust (lab/, sim/).
import init, { Run, choice, lastPanic, lastTime } from './conflux_lab.js'
import { $, make, patch, seconds, show } from './dom.js'
import { network } from './network.js'
import { happened, logs, message, place, whole } from './panels.js'
import { showPanic, showStory } from './story.js'

/** How many µs pass in the cluster in one ms here, from slow to fast. */
const SPEEDS = [4, 8, 14, 22, 34, 60, 120, 300, 1000]
/** A step of the story that would take longer than this, in ms, is played faster. */
const LONGEST = 9000
/** How far the timeline reaches beyond the user's last action, in µs: enough for an election. */
const AFTERMATH = 1_500_000

await init({ module_or_path: new URL('conflux_lab_bg.wasm', import.meta.url) })
const { version, tour, scenes, mistakes } = choice()

const page = {
  run: null,
  /** The scene in the list; `undefined` for a run of the simulator. */
  scene: undefined,
  film: null,
  /** Which step of the story is shown. */
  step: 0,
  playing: false,
  /** What is selected: `{node}`, which is a place in the picture, `{message}`, or nothing. */
  selected: null,
  /** Who is on one side when the cluster is cut in two: one bit for each node. */
  half: 0,
  /** The latest time that was reached. */
  furthest: 0,
  /** What was opened. */
  link: '',
  /** Why the core has panicked. */
  panic: null,
  /** Which clicks were needed to break something: `{}` while that is looked for. */
  found: null,
}

/**
 * Calls the core. A known mistake can make it panic: then the page shows that, and this run cannot be used any more.
 * Returns whether the core has panicked.
 */
const call = (what) => {
  if (page.panic) open(page.link)
  try {
    what(page.run)
  } catch (error) {
    if (!(error instanceof WebAssembly.RuntimeError)) throw error
    page.panic = lastPanic()
    page.playing = false
    $('play').textContent = 'Play'
    showPanic(page.panic)
  }
  return page.panic !== null
}

// ── What is shown ───────────────────────────────────────────────────────────────────────────────

const refresh = () => {
  if (page.panic) return
  const seen = page.run.see()
  logs($('logs'), seen)
  $('colours').textContent = `Each ${seen.kind === 'room' ? 'epoch' : 'term'} has a colour.`
  const from = Math.max(0, page.run.lineCount() - 600)
  const lines = page.run.lines(from)
  const told = lines.filter((line) => $('messages').checked || line.kind !== 'message')
  happened($('happened'), told.slice(-80).reverse())
  details(seen, lines)
  if (seen.broken && page.run.isChanged() && !page.found) findShorter(page.run)
  showStory(page, seen.broken, { version, tour, scenes })
  $('cut').hidden = seen.cuts.length === 0
  $('network').hidden = seen.kind !== 'cluster'
  if (seen.kind === 'cluster') patch($('network'), network(seen, page.half))
  refreshTime()
}

const details = (seen, lines) => {
  const { selected } = page
  const flying = seen.messages.find((it) => it.id === selected?.message)
  const at = selected?.node
  const own = lines.filter((line) => line.place === at)
  // Not what was said to somebody who was here before.
  const since = own.findLastIndex(({ text }) => text.endsWith(' opens'))
  const answer = own.slice(since + 1).findLast(({ kind }) => kind === 'answer')?.text
  const panel = seen.places[at] ? place(at, seen, answer) : flying && message(flying, seen)
  patch($('panel'), panel ?? whole(seen, mistakes))
  $('details').classList.toggle('selected', Boolean(panel))
  if (!panel && $('mistake').value !== String(seen.mistake)) $('mistake').value = seen.mistake
  // Where something is broken, the time stands still, and nothing can be done.
  if (seen.broken) for (const element of $('details').querySelectorAll('[data-click], select')) element.disabled = true
  for (const element of $('stage').querySelectorAll('[data-node], [data-message]')) {
    const { node, message } = element.dataset
    const pressed = String(node ? Number(node) === selected?.node : Number(message) === selected?.message)
    if (element.getAttribute('aria-pressed') !== pressed) element.setAttribute('aria-pressed', pressed)
  }
}

const button = (text, data, more = {}) => make('button', { type: 'button', ...data, ...more }, text)

/** Finds out which clicks were needed to break something, with a few tries in each frame. */
const findShorter = (run) => {
  const [search, found] = [run.findShorter(), {}]
  page.found = found
  const go = () => {
    if (page.found !== found) return search.free()
    const until = performance.now() + 10
    let more = true
    try {
      while (more && performance.now() < until) more = search.step()
    } catch {
      // With fewer clicks the core panics. What was found until then is lost, and all clicks stay.
      return
    }
    if (more) return requestAnimationFrame(go)
    page.found = run.found(search)
    search.free()
    refresh()
  }
  requestAnimationFrame(go)
}

const refreshTime = () => {
  const now = page.run.now()
  const { film } = page
  const own = page.run.isChanged()
  const marks = own ? [...page.run.clickTimes()] : film.steps.map(({ at }) => at)
  page.furthest = Math.max(page.furthest, now, film.end, own ? (marks.at(-1) ?? 0) + AFTERMATH : 0)
  const first = film.steps[0].at
  Object.assign($('line'), { min: first, max: page.furthest, value: now })
  $('clock').textContent = seconds(now)
  const shown = marks.filter((at) => at >= first)
  show($('marks'), shown.length, () => shown.map(() => make('i')))
  for (const [i, at] of shown.entries()) $('marks').children[i].style.left = `${((at - first) / (page.furthest - first || 1)) * 100}%`
}

// ── Time ────────────────────────────────────────────────────────────────────────────────────────

let last = 0

/** Where the story pauses next, so that one can read, and how fast it gets there. */
const ahead = (now) => {
  const { film, step } = page
  const speed = SPEEDS[$('speed').value] * film.pace
  const stop = film.steps[now < film.steps[0].at ? 0 : step + 1]?.at ?? film.end
  if (page.run.isChanged() || now >= stop) return { stop: Infinity, speed }
  const usual = (stop - film.steps[step].at) / SPEEDS[4]
  return { stop, speed: speed * Math.max(1, usual / LONGEST) }
}

/** For those who want less motion, the picture changes four times a second, and nothing glides. */
const calm = matchMedia('(prefers-reduced-motion: reduce)')

const frame = (time) => {
  if (!page.playing) return
  if (calm.matches && time - last < 250) {
    requestAnimationFrame(frame)
    return
  }
  const passed = Math.min(Math.max(time - last, 0), calm.matches ? 300 : 50)
  last = time
  const now = page.run.now()
  const { stop, speed } = ahead(now)
  let changed = false
  if (call((run) => (changed = run.play(Math.min(now + passed * speed, stop))))) return
  const broken = page.run.isBroken()
  if (page.run.now() >= stop || broken) {
    if (!broken && page.film.steps[page.step + 1]?.at === stop) page.step += 1
    setPlaying(false)
    return
  }
  if (changed) refresh()
  else refreshTime()
  requestAnimationFrame(frame)
}

const setPlaying = (playing) => {
  if (playing && !page.playing) {
    last = performance.now()
    requestAnimationFrame(frame)
  }
  page.playing = playing
  $('play').textContent = playing ? 'Pause' : 'Play'
  refresh()
}

/** Goes somewhere in time, and shows what is said there. */
const jump = (how) => {
  page.playing = false
  page.found = null
  if (call(how)) return
  const now = page.run.now()
  page.step = Math.max(0, page.film.steps.findLastIndex((step) => step.at <= now))
  setPlaying(false)
}

/** The run that a link names. The core looks ahead to its end, and may panic there. */
const begin = (link) => {
  try {
    return new Run($('stage'), link)
  } catch (error) {
    if (!(error instanceof WebAssembly.RuntimeError)) throw error
    return new Run($('stage'), link, lastTime())
  }
}

/** Opens what a link names. */
const open = (link) => {
  if (!page.panic) page.run?.free()
  $('stage').replaceChildren()
  page.run = null
  page.run = begin(link)
  const id = new URLSearchParams(link).get('scene')
  Object.assign(page, { scene: scenes.find((scene) => scene.id === id), film: page.run.film(), selected: null, half: 0, furthest: 0, panic: null, link })
  jump(() => {})
}

/** Opens what the address names, or else the first scene. */
const openAddress = () => {
  const first = `scene=${scenes[0].id}`
  try {
    open(location.hash.slice(1) || first)
  } catch (error) {
    open(first)
    $('text').textContent = `This link cannot be opened: ${error}. Showing the first scene instead.`
  }
}

// ── What one does ───────────────────────────────────────────────────────────────────────────────

const actions = {
  play: () => setPlaying(!page.playing),
  again: () => jump((run) => run.goTo(page.film.steps[0].at)),
  deselect: () => select(null),
  reopen: () => open(page.scene ? `scene=${page.scene.id}` : page.link),
}

/** Does something to the cluster, which is spelled as in links. */
const act = (click) => {
  page.found = null
  if (call((run) => run.click(click))) return
  page.furthest = 0
  page.film.other = null
  refresh()
}

const select = (selected) => {
  page.selected = selected
  refresh()
  if (!selected) return
  $('details').scrollTop = 0
  // On a narrow screen the controls cover the bottom of the window, so the diagram moves to the top.
  if (getComputedStyle($('details')).position === 'fixed') $('cluster').scrollIntoView()
  else $('details').scrollIntoView({ block: 'nearest' })
}

let lastClick
document.addEventListener('click', ({ target, detail }) => {
  const element = target.closest('[data-click], [data-do], [data-link], [data-half], [data-node], [data-message]')
  const { click, do: action, link, half, node, message } = element?.dataset ?? {}
  // The second click of a double click may hit what the first one put there, such as Restart after Kill.
  if (detail > 1 && !half && !(click && click === lastClick)) return
  lastClick = click
  if (!element) {
    if (page.selected && !target.closest('#details, dialog, a, button, input, label')) select(null)
    return
  }
  if (click) act(click)
  else if (action) actions[action]()
  else if (link) {
    $('scenes').close()
    history.replaceState(null, '', `#${link}`)
    open(link)
    scrollTo(0, 0)
  } else if (half) {
    page.half ^= 1 << half
    refresh()
  } else {
    const selected = node ? { node: Number(node) } : { message: Number(message) }
    select(JSON.stringify(page.selected) === JSON.stringify(selected) ? null : selected)
  }
})
document.addEventListener('change', ({ target }) => target.id === 'mistake' && act(`M${target.value}`))

const tip = ({ target }) => {
  const says = target.closest?.('[data-message]')?.getAttribute('aria-label')
  $('tip').hidden = !says
  if (says) $('tip').textContent = `“${says}”`
}
for (const event of ['pointerover', 'pointerout', 'focusin']) $('stage').addEventListener(event, tip)
$('stage').addEventListener('focusout', () => ($('tip').hidden = true))

const copy = async (element, text) => {
  const before = (element.dataset.label ??= element.textContent)
  try {
    await navigator.clipboard.writeText(text)
  } catch {
    // Only secure pages may, and only if the browser allows it.
    return void prompt('Copy this:', text)
  }
  element.textContent = 'Copied'
  setTimeout(() => (element.textContent = before), 1200)
}
$('copy').onclick = () => {
  history.replaceState(null, '', `#${page.run.link()}`)
  return copy($('copy'), location.href)
}
$('test').onclick = () => copy($('test'), page.run.asTest())
$('play').onclick = actions.play
$('start').onclick = actions.again
$('step').onclick = () => jump((run) => run.step())
$('back').onclick = () => jump((run) => run.back())
$('line').oninput = () => jump((run) => run.goTo(Number($('line').value)))
$('messages').onchange = refresh
$('browse').onclick = () => $('scenes').showModal()
$('close').onclick = () => $('scenes').close()
addEventListener('hashchange', openAddress)

const KEYS = { ' ': 'play', ArrowRight: 'step', ArrowLeft: 'back', Home: 'start' }
document.addEventListener('keydown', (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || $('scenes').open) return
  if (event.key === 'Escape') return select(null)
  const drawn = event.target.closest?.('#stage [tabindex]')
  if (drawn && (event.key === 'Enter' || event.key === ' ')) {
    event.preventDefault()
    drawn.dispatchEvent(new MouseEvent('click', { bubbles: true }))
    return
  }
  if (event.target.closest?.('button, input, select')) return
  if (event.key === '+') $('speed').stepUp()
  if (event.key === '-') $('speed').stepDown()
  if (!KEYS[event.key]) return
  event.preventDefault()
  $(KEYS[event.key]).click()
})

const listed = (scene) =>
  make('li', {}, button(scene.title, { 'data-link': `scene=${scene.id}` }, { className: scene.breaks ? 'breaks' : '' }))
for (const [title, some] of [
  ['A five-minute tour, if you are new to Raft', scenes.slice(0, tour)],
  ['Classic scenarios', scenes.slice(tour)],
]) {
  const items = some.map((scene) => {
    const item = listed(scene)
    item.firstChild.append(make('small', {}, scene.about))
    return item
  })
  $('list').append(make('h3', {}, title), make('ol', {}, ...items))
}

openAddress()
globalThis.lab = page
