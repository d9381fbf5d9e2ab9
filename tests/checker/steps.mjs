// Chooses a seed's steps. Each is plain data, so that a list of them can be printed, shrunk and replayed.
import { generator } from '../node/random-edits.mjs'
import { CHANGES } from './app.mjs'
import { FORBIDDEN, cardsOf, findCard } from './board.mjs'
import { SHARED, handover } from './turn-steps.mjs'

export const USERS = ['ann', 'bob', 'cat']
/** A step without a `tab` is in the first. The second is closed until its first `reload`. */
export const TABS = [1, 2]
const MOST_RELEASES = 3
const OUTAGES = ['down', 'down', 'stalled', 'deaf']
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
/** The percentage of seeds with each feature. Without some, the others collide more often. */
const FEATURES = {
  erase: 80,
  delete: 80,
  move: 60,
  columns: 60,
  method: 60,
  forbidden: 50,
  undo: 80,
  hold: 50,
  hurry: 60,
  link: 100,
  role: 30,
  kill: 15,
  reload: 100,
  crash: 70,
  close: 60,
  tabs: 50,
  release: 85,
  form: 70,
  dismiss: 60,
}

/**
 * Returns a function that takes `viewOf({ user, tab })` and yields the next few steps. A closed page
 * has no view.
 * @param {number} seed
 * @param {{ without: string[], users?: string[], visitors?: boolean }} options `without` has the
 *   features to leave out. With `visitors`, every third turn is a first visit. If the shared browser
 *   is among the `users`, it changes hands in every second turn.
 */
export const createSteps = (seed, { without, users = USERS, visitors: hasVisitors }) => {
  // Consecutive seeds would otherwise begin with similar numbers.
  const random = generator(Math.imul(seed, 0x9e3779b1))
  const pick = (list) => list[random(list.length)]
  const features = Object.keys(FEATURES).filter(
    (name) => random(100) < FEATURES[name] && !without.includes(name),
  )
  const has = (feature) => features.includes(feature)
  const sometimes = (feature, oneIn) => random(oneIn) === 0 && has(feature)
  /** Each choice is `[weight, make]`. A weight of `false` leaves it out. */
  const choose = (choices) =>
    pick(choices.flatMap(([weight, make]) => Array(Number(weight)).fill(make)))()

  let [characters, ids] = [0, 0]
  const character = () => {
    const count = characters++
    if (sometimes('forbidden', 20)) return String.fromCharCode(FORBIDDEN + count)
    return LETTERS[count] ?? String.fromCharCode(0x4e00 + count)
  }
  const word = () => Array.from({ length: 1 + random(2) }, character).join('')
  const byMethod = () => sometimes('method', 5) && { by: 'method' }

  /** A burst of keys, of which the first may replace a selection. */
  const type = ({ id: card, text }) => {
    let at = random(text.length + 1)
    const how = byMethod() || (random(2) && { by: 'field' })
    // A method's offsets count in the server's text, so it would erase what its user has not seen.
    const erase = how.by !== 'method' && sometimes('erase', 3) && { erase: 1 + random(3) }
    if (erase && random(2)) return [{ do: 'type', card, at, text: '', ...erase, ...how }]
    // A `set` replaces whole words, and would write the old letters of a word again.
    if (erase && how.by !== 'field') [at, erase.erase] = [0, Number.MAX_SAFE_INTEGER]
    return Array.from({ length: 1 + random(3) }, (_, i) => {
      const step = { do: 'type', card, at, text: word(), ...(i === 0 && erase), ...how }
      at += step.text.length
      return step
    })
  }

  const edits = ({ shown, isHolding }, cardId) => {
    const { columns } = shown
    const cards = cardsOf(shown)
    const card = findCard(shown, cardId) ?? pick(cards)
    const column = pick(columns)
    const place = column && { column: column.id, at: random(column.cards.length + 1) }
    const add = () => ({ do: 'add', id: `card${++ids}`, text: word(), ...place, ...byMethod() })
    const move = () => ({ do: 'move', card: card.id, ...place, ...byMethod() })
    const remove = () => ({ do: 'delete', card: card.id, ...byMethod() })
    const addColumn = () => ({
      do: 'addColumn',
      id: `column${++ids}`,
      at: random(columns.length + 1),
    })
    const addAndType = () => {
      const step = { ...add(), by: 'method' }
      return [step, ...type(step)]
    }
    const removeColumn = () => ({ do: 'deleteColumn', column: column.id })
    /** A deletion is often a mistake. */
    const regretted = (make) => () =>
      [make(), random(3) && has('undo') ? { do: 'undo' } : []].flat()
    return [
      [cards.length > 0 && !isHolding && 12, () => type(card)],
      [columns.length > 0 && (cards.length < 3 ? 12 : 3), add],
      [columns.length > 0 && !isHolding && has('method') && 2, addAndType],
      [cards.length > 0 && has('move') && (isHolding ? 20 : 5), move],
      [cards.length > 0 && has('delete') && (cardId ? 12 : 4), regretted(remove)],
      [columns.length < 2 ? 8 : has('columns'), addColumn],
      [columns.length > 1 && has('columns') && has('delete') && 2, regretted(removeColumn)],
    ]
  }

  const reversals = ({ status }) => {
    const repeated = (command) => () => Array(1 + random(3)).fill({ do: command })
    return [
      [3, () => ({ do: 'pause' })],
      [has('undo') && status.canUndo && 5, repeated('undo')],
      [has('undo') && status.canUndo && 2, () => [...repeated('undo')(), ...repeated('redo')()]],
      [has('undo') && status.canRedo && 4, repeated('redo')],
    ]
  }

  let releases = 0
  const mayRelease = () => has('release') && releases < MOST_RELEASES
  const release = () => {
    releases++
    const changes = new Set(Array.from({ length: 1 + random(3) }, () => pick(CHANGES)))
    return { do: 'release', changes: [...changes], ...(sometimes('kill', 2) && { by: 'kill' }) }
  }

  /** The last link and role that each user was given. */
  const [links, roles] = [{}, {}]
  const others = (user, { status, isHolding }) => {
    const isAway = (links[user] ?? 'up') !== 'up'
    const isDemoted = (roles[user] ?? 'write') !== 'write'
    const link = () => (links[user] = isAway ? 'up' : pick(OUTAGES))
    const role = () => (roles[user] = isDemoted ? 'write' : pick(['read', 'read', 'none']))
    return [
      [has('hold') && !isHolding && 2, () => ({ do: 'hold' })],
      [isHolding && 30, () => ({ do: random(5) ? 'drop' : 'cancel' })],
      [has('link') && 6, () => ({ do: 'link', to: link() })],
      [has('role') && (isDemoted ? 15 : 1), () => ({ do: 'role', to: role() })],
      [has('kill') && 1, () => ({ do: 'kill' })],
      [mayRelease() && 1, release],
      [status.outdated ? 80 : has('reload') && (isAway ? 6 : 1), () => ({ do: 'reload' })],
      [has('close') && (isAway ? 2 : 1), () => ({ do: 'close' })],
      [has('crash') && (isAway ? 3 : 1), () => ({ do: 'crash' })],
      [has('dismiss') && status.handedBack.length > 0 && 6, () => ({ do: 'dismiss' })],
    ]
  }

  /** One of a user's pages, as a step names it. */
  const pageOf = (user) => ({ user, ...(user !== 'bob' && sometimes('tabs', 3) && { tab: 2 }) })
  const restart = (page, names) =>
    names
      .filter((name) => has(name) && random(2))
      .slice(0, 1)
      .map((name) => ({ ...page, do: name }))

  /** One choice of a page, which is opened first if it is closed. */
  async function* turn(page, viewOf, choicesOf) {
    if (!(await viewOf(page))) yield { ...page, do: 'reload' }
    const hurry = sometimes('hurry', 3) && { hurry: true }
    for (const step of [choose(choicesOf(await viewOf(page)))].flat())
      yield { ...page, ...step, ...hurry }
  }

  const rivalOf = (user) => pageOf(pick(users.filter((other) => other !== user)))
  const setLink = (user, to) => ({ user, do: 'link', to: (links[user] = to) })

  /** Two users edit the same card while one of them is away. Chance alone would rarely do that. */
  async function* collision(page, viewOf) {
    let cardId
    const editsOfCard = (view) => edits(view, (cardId ??= pick(cardsOf(view.shown))?.id))
    yield setLink(page.user, pick(OUTAGES))
    yield* turn(page, viewOf, editsOfCard)
    yield* turn(rivalOf(page.user), viewOf, editsOfCard)
    yield* restart(page, ['reload', 'crash'])
    yield setLink(page.user, 'up')
  }

  /** One user deletes a card, and undoes and redoes that, while others type in it without waiting. */
  async function* race(page, viewOf) {
    const card = pick(cardsOf((await viewOf(page))?.shown ?? { columns: [] }))
    if (!card) return
    const rival = rivalOf(page.user)
    const away = random(2) && pick([page, rival]).user
    async function* typing() {
      const view = await viewOf(rival)
      const shown = view && !view.isHolding && findCard(view.shown, card.id)
      for (const step of shown ? type(shown) : []) yield { ...rival, ...step, hurry: true }
    }
    if (away) yield setLink(away, pick(OUTAGES))
    const commands = ['delete', 'undo', 'redo', 'undo', 'redo', 'undo'].slice(0, 2 + random(5))
    for (const command of commands) {
      if (random(3)) yield* typing()
      yield { ...page, do: command, card: card.id, hurry: random(3) > 0 }
    }
    yield* typing()
    if (away) yield setLink(away, 'up')
  }

  /** A user edits a card in a form and saves it once or twice, while others go on with that card. */
  async function* form(page, viewOf) {
    if (!(await viewOf(page))) yield { ...page, do: 'reload' }
    const { shown, isHolding } = await viewOf(page)
    const card = pick(cardsOf(shown))
    if (!card || isHolding) return
    yield { ...page, do: 'openForm', card: card.id }
    const isOffline = sometimes('link', 3)
    for (let saves = 1 + random(2); saves > 0; saves--) {
      for (let turns = random(3); turns > 0; turns--)
        yield* turn(rivalOf(page.user), viewOf, (view) => edits(view, card.id))
      if (isOffline) yield setLink(page.user, pick(OUTAGES))
      const change = sometimes('erase', 3) ? { text: '', erase: 1 + random(3) } : { text: word() }
      const at = random(card.text.length + 1)
      yield { ...page, do: 'saveForm', card: card.id, at, ...change, times: 1 + random(2) }
      if (random(2)) yield* turn(rivalOf(page.user), viewOf, (view) => edits(view, card.id))
    }
    if (!isOffline) return
    yield* restart(page, ['reload', 'crash'])
    yield setLink(page.user, 'up')
  }

  /** A user works while away, across one or two releases, and may load a new version meanwhile. */
  async function* trip(user, viewOf) {
    const choices = (view) => [...edits(view), ...reversals(view)]
    async function* work(turns) {
      for (let i = 0; i < turns; i++)
        yield* turn(random(5) ? pageOf(user) : rivalOf(user), viewOf, choices)
    }
    if ((await viewOf({ user }))?.status.outdated) yield { user, do: 'reload' }
    // If all are away, the room is migrated only when this user comes back.
    const away = [user, ...(random(3) ? users.filter((other) => other !== user) : [])]
    for (const name of away) yield setLink(name, name === user ? pick(OUTAGES) : 'down')
    for (let left = random(3) ? 1 : 2; left > 0 && mayRelease(); left--) {
      yield* work(2 + random(7))
      yield release()
      yield* restart(pageOf(user), ['reload', 'close', 'crash'])
    }
    yield* work(random(4))
    for (const name of away) yield setLink(name, 'up')
  }

  let visitors = 0
  /** A new browser edits its first view: without an engine, and then mostly without a connection. */
  async function* visit(viewOf) {
    const page = { user: `visitor${++visitors}` }
    const { user } = page
    let cardId
    const editsOfCard = (view) => edits(view, (cardId ??= pick(cardsOf(view.shown))?.id))
    const own = (view) => [...edits(view), ...reversals(view), ...others(user, view)]
    async function* rival() {
      const other = rivalOf(user)
      if ((await viewOf(other))?.status.outdated) yield { ...other, do: 'reload' }
      yield* turn(other, viewOf, (view) => [...editsOfCard(view), ...reversals(view)])
    }
    const work = () =>
      choose([
        [6, () => turn(page, viewOf, editsOfCard)],
        [6, () => turn(page, viewOf, own)],
        [6, rival],
        [has('hold') && 1, () => [{ ...page, do: 'hold' }]],
        [has('form') && 2, () => form(page, viewOf)],
        [mayRelease() && 1, () => [release()]],
      ])
    const link = (links[user] = pick(['up', ...OUTAGES]))
    yield { user, do: 'visit', link, holds: pick(['script', 'wasm']) }
    for (let turns = 1 + random(6); turns > 0; turns--) yield* work()
    yield { user, do: 'load', ...(sometimes('hurry', 2) && { hurry: true }) }
    for (let turns = random(5); turns > 0; turns--) yield* work()
    yield setLink(user, 'up')
    for (let turns = random(3); turns > 0; turns--) yield* work()
  }

  let turns = 0
  return (viewOf) => {
    const anything = (page) =>
      turn(page, viewOf, (view) => [...edits(view), ...reversals(view), ...others(page.user, view)])
    if (hasVisitors && ++turns % 3 === 0) return visit(viewOf)
    if (users.includes(SHARED) && ++turns % 2 === 1) {
      const inPage = (page, step) => turn(page, viewOf, () => [[1, () => step]])
      const edit = (page) => turn(page, viewOf, edits)
      return handover({ random, pick, choose, has, setLink, inPage, edit, anything })
    }
    const page = pageOf(pick(users))
    if (mayRelease() && sometimes('link', 9)) return trip(pick(users), viewOf)
    if (sometimes('form', 6)) return form(page, viewOf)
    if (has('delete') && sometimes('undo', 6)) return race(page, viewOf)
    if (sometimes('link', 5)) return collision(page, viewOf)
    return anything(page)
  }
}
