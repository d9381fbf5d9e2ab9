// The story card. It shows a scene's text only while the run follows the scene's script, and
// otherwise what the simulator says about the present state (sim/src/lab/situation).
import { $, make, patch, seconds } from './dom.js'

/**
 * @typedef {{ id: string, title: string, breaks: boolean }} Scene
 * @typedef {{ title: string, text: string, detail: string }} Situation
 * @typedef {{ sentence: string, promised: string, detail: string }} Broken
 *
 * @typedef {object} Shorter The clicks that are enough to break an invariant.
 * @property {{ at: number, text: string }[]} [clicks] Missing while the search runs.
 * @property {number} [of] How many clicks the whole run has.
 * @property {string} [link]
 *
 * @typedef {object} Page
 * @property {{ now(): number, isChanged(): boolean, situation(): Situation }} run
 * @property {Scene | undefined} scene Missing in a run of the simulator.
 * @property {{ steps: { at: number, text: string }[], end: number, other: string | null }} film
 * @property {number} step
 * @property {boolean} playing
 * @property {Shorter | null} found
 *
 * @typedef {{ version: string, tour: number, scenes: Scene[] }} Catalog
 * @typedef {Situation & { kicker: string, buttons: HTMLElement[], steps?: HTMLElement[] }} Card
 */

const NEVER = 'This must never happen'
const primary = { className: 'primary' }

/** @type {(text: string, properties: Record<string, unknown>) => HTMLElement} */
const button = (text, properties) => make('button', { type: 'button', ...properties }, text)
const again = () => button('From the beginning', { 'data-do': 'again' })
const discard = () => button('Discard my run', { 'data-do': 'reopen' })

/** @param {Card} card */
const render = ({ buttons, steps = [], ...texts }) => {
  for (const [id, text] of Object.entries(texts)) {
    const paragraphs = text
      .split('\n')
      .filter(Boolean)
      .map((line) => make('span', {}, line))
    patch($(id), paragraphs)
  }
  patch($('led'), steps)
  patch($('next'), buttons)
  $('story').classList.toggle('broken', texts.kicker === NEVER)
}

/** @type {(scene: Scene | undefined, catalog: Catalog) => HTMLElement[]} */
const atTheEnd = (scene, { scenes }) => {
  const next = scene && scenes[scenes.indexOf(scene) + 1]
  if (!next) return [again()]
  return [button(`Next: ${next.title}`, { 'data-link': `scene=${next.id}`, ...primary }), again()]
}

/** @type {(page: Page, catalog: Catalog) => Card} */
const scripted = ({ run, scene, film, step, playing }, catalog) => {
  const { tour, scenes } = catalog
  const number = scene ? scenes.indexOf(scene) + 1 : 0
  const which = number <= tour ? `Tour ${number} of ${tour}` : `Scene ${number} of ${scenes.length}`
  const isOver = run.now() >= film.end && step === film.steps.length - 1
  const play = { 'data-do': 'play', ...primary }
  return {
    kicker: scene ? `${which} · ${step + 1}/${film.steps.length}` : 'A run of the simulator',
    title: scene?.title ?? 'Anything may happen',
    text: film.steps[step].text,
    detail: '',
    buttons: isOver ? atTheEnd(scene, catalog) : [button(playing ? 'Pause' : 'Continue', play)],
  }
}

/** @type {(page: Page) => Card} */
const unscripted = ({ run, playing }) => {
  const play = button(playing ? 'Pause' : 'Play on', { 'data-do': 'play', ...primary })
  return run.isChanged()
    ? { kicker: 'Your own run', ...run.situation(), buttons: [play, discard()] }
    : { kicker: 'Before the scene', ...run.situation(), buttons: [play] }
}

/** @param {Shorter} found */
const neededSteps = ({ clicks, of, link }) => {
  if (!clicks) return []
  const all = clicks.length === of
  const enough = all
    ? 'All of these steps are needed:'
    : `Of this run's ${of} steps, these are enough:`
  const items = clicks.map(({ at, text }) => make('li', {}, make('span', {}, seconds(at)), text))
  return [
    make('p', { className: 'hint' }, enough),
    make('ol', { className: 'clicks' }, ...items),
    ...(all ? [] : [button('Replay these steps', { 'data-link': link })]),
  ]
}

/** @type {(page: Page, broken: Broken, catalog: Catalog) => Card} */
const violated = ({ run, scene, film, found }, broken, catalog) => {
  const card = {
    kicker: NEVER,
    title: broken.sentence,
    text: 'The invariants are checked after every event. This one is violated.',
    detail: `Guarantee: ${broken.promised}. Simulator output: ${broken.detail}.`,
  }
  if (run.isChanged()) return { ...card, steps: neededSteps(found ?? {}), buttons: [discard()] }
  if (!scene?.breaks) return { ...card, buttons: [again()] }
  const { text } = film.steps[film.steps.length - 1]
  return { ...card, text, buttons: atTheEnd(scene, catalog) }
}

/** @type {(page: Page, broken: Broken | null, catalog: Catalog) => void} */
export const showStory = (page, broken, catalog) => {
  const { run, film, playing } = page
  const isScripted = !run.isChanged() && run.now() >= film.steps[0].at
  const card = broken
    ? violated(page, broken, catalog)
    : (isScripted ? scripted : unscripted)(page, catalog)
  if (film.other) {
    const made = `This link was made with version ${film.other}.`
    const now = `This is version ${catalog.version}, in which the same steps give a different result.`
    card.text = `${made} ${now}\n${card.text}`
  }
  render(card)
  $('paused').hidden = isScripted || playing || Boolean(broken)
}

/** @param {string} assertion The message of the core's panic. */
export const showPanic = (assertion) => {
  render({
    kicker: NEVER,
    title: 'An assertion has failed, and the node has stopped.',
    text: 'The core checks its own invariants. This assertion failed:',
    detail: assertion,
    buttons: [button('From the beginning', { 'data-do': 'reopen' })],
  })
  $('paused').hidden = true
}
