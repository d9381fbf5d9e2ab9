// Chooses a seed's steps. Each is plain data, so that a list of them can be printed, shrunk and replayed.
import { generator } from '../node/random-edits.mjs'
import { FORBIDDEN, cardsOf, findCard } from './board.mjs'

export const USERS = ['ann', 'bob', 'cat']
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
}

/**
 * Returns a function that takes `viewOf(user)` and resolves with the next few steps.
 * @param {number} seed
 * @param {string[]} without Features to leave out.
 */
export const createSteps = (seed, without) => {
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
    const removeColumn = () => ({ do: 'deleteColumn', column: column.id })
    /** A deletion is often a mistake. */
    const regretted = (make) => () =>
      [make(), random(3) && has('undo') ? { do: 'undo' } : []].flat()
    return [
      [cards.length > 0 && !isHolding && 12, () => type(card)],
      [columns.length > 0 && (cards.length < 3 ? 12 : 3), add],
      [cards.length > 0 && has('move') && (isHolding ? 20 : 5), move],
      [cards.length > 0 && has('delete') && (cardId ? 12 : 4), regretted(remove)],
      [columns.length < 2 ? 8 : has('columns'), addColumn],
      [columns.length > 1 && has('columns') && has('delete') && 2, regretted(removeColumn)],
    ]
  }

  /** The last link and role that each user was given. */
  const [links, roles] = [{}, {}]
  const others = (user, { status, isHolding }) => {
    const isAway = (links[user] ?? 'up') !== 'up'
    const isDemoted = (roles[user] ?? 'write') !== 'write'
    const link = () => (links[user] = isAway ? 'up' : pick(OUTAGES))
    const role = () => (roles[user] = isDemoted ? 'write' : pick(['read', 'read', 'none']))
    const repeated = (command) => () => Array(1 + random(3)).fill({ do: command })
    return [
      [3, () => ({ do: 'pause' })],
      [has('undo') && status.canUndo && 5, repeated('undo')],
      [has('undo') && status.canUndo && 2, () => [...repeated('undo')(), ...repeated('redo')()]],
      [has('undo') && status.canRedo && 4, repeated('redo')],
      [has('hold') && !isHolding && 2, () => ({ do: 'hold' })],
      [isHolding && 30, () => ({ do: random(5) ? 'drop' : 'cancel' })],
      [has('link') && 6, () => ({ do: 'link', to: link() })],
      [has('role') && (isDemoted ? 15 : 1), () => ({ do: 'role', to: role() })],
      [has('kill') && 1, () => ({ do: 'kill' })],
      [has('reload') && (isAway ? 6 : 1), () => ({ do: 'reload' })],
      [has('crash') && (isAway ? 3 : 1), () => ({ do: 'crash' })],
    ]
  }

  const turn = (user, choices) => {
    const hurry = sometimes('hurry', 3) && { hurry: true }
    return [choose(choices)].flat().map((step) => ({ user, ...step, ...hurry }))
  }

  /** Two users edit the same card while one of them is away. Chance alone would rarely do that. */
  const collision = async (user, viewOf) => {
    const rival = pick(USERS.filter((other) => other !== user))
    const [view, rivalView] = [await viewOf(user), await viewOf(rival)]
    const cardId = pick(cardsOf(view.shown))?.id
    const restarts = ['reload', 'crash'].filter((name) => sometimes(name, 2))
    links[user] = 'up'
    return [
      { user, do: 'link', to: pick(OUTAGES) },
      ...turn(user, edits(view, cardId)),
      ...turn(rival, edits(rivalView, cardId)),
      ...restarts.slice(0, 1).map((name) => ({ user, do: name })),
      { user, do: 'link', to: 'up' },
    ]
  }

  return async (viewOf) => {
    const user = pick(USERS)
    if (sometimes('link', 5)) return collision(user, viewOf)
    const view = await viewOf(user)
    return turn(user, [...edits(view), ...others(user, view)])
  }
}
