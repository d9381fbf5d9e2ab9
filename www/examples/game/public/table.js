// The rules of one table. The methods run only on the server, so a modified page cannot cheat.

const lines = [
  [0, 1, 2],
  [3, 4, 5],
  [6, 7, 8],
  [0, 3, 6],
  [1, 4, 7],
  [2, 5, 8],
  [0, 4, 8],
  [2, 4, 6],
]

/** How long a player may think, in ms. */
const TURN_TIME = 60_000

/**
 * `players`: the users who play, at most two. `places`: for each place, the number of the player
 * who has it. `timer`: the `id` and the `due` time of the current turn. `isLate`: its player has
 * lost by running out of time.
 */
const empty = { players: [], places: Array(9).fill(null), timer: null, isLate: false }

const reduce = (state = empty, action) => {
  switch (action?.type) {
    case 'MOVE': {
      const { user, place, timer } = action
      const players = state.players.includes(user) ? state.players : [...state.players, user]
      const places = state.places.map((owner, i) => (i === place ? players.indexOf(user) : owner))
      const next = { ...state, players, places }
      return { ...next, timer: players.length === 2 && !isOver(next) ? timer : null }
    }
    case 'TIME_UP':
      return { ...state, timer: null, isLate: true }
    case 'AGAIN':
      return empty
    default:
      return state
  }
}

/** The number of the player whose turn it is. */
export const turn = ({ places }) => places.filter((owner) => owner !== null).length % 2

/** The number of the player who has won; `undefined` if nobody has. */
export const winner = ({ places, isLate }) => {
  if (isLate) return 1 - turn({ places })
  const line = lines.find((line) =>
    line.every((i) => places[i] !== null && places[i] === places[line[0]]),
  )
  return line && places[line[0]]
}

export const isOver = (state) => winner(state) !== undefined || !state.places.includes(null)

const methods = {
  move(place) {
    const state = this.getProvisionalState()
    const { players, places } = state
    // The relay has verified this claim of the user's token.
    const user = this.performer.claims.sub
    if (isOver(state)) return new Error('The game is over.')
    if (players.length === 2 && !players.includes(user)) return new Error('Two others are playing.')
    if (players.includes(user) && players[turn(state)] !== user)
      return new Error('It is not your turn.')
    // A page can send anything as an argument.
    if (!Number.isInteger(place) || places[place] !== null) return new Error('Take a free place.')
    return { type: 'MOVE', user, place, timer: { id: this.performId, due: this.now + TURN_TIME } }
  },
  /** The server calls this. It checks the time, because a page could call it too. */
  timeUp() {
    const { timer } = this.getProvisionalState()
    return timer && this.now >= timer.due ? { type: 'TIME_UP' } : null
  },
  again() {
    const state = this.getProvisionalState()
    const mayRestart = isOver(state) && state.players.includes(this.performer.claims.sub)
    return mayRestart
      ? { type: 'AGAIN' }
      : new Error('The players can start again when the game is over.')
  },
}

export const table = { methods, reduce }
