// The rules of Crazy Eights at one table. The methods run on the server, so a modified page cannot
// cheat. The hands and the deck are sealed, so it cannot peek either.

const RANKS = ['A', '2', '3', '4', '5', '6', '7', '8', '9', '10', 'J', 'Q', 'K']
const SUITS = ['♠', '♥', '♦', '♣']
const HAND_SIZE = 5
/** How long a player may think, in ms. */
const TURN_TIME = 60_000

/**
 * `players`: at most two, each with `user`, the sealed `hand` and its `size`. `game`: the id of this
 * deal. `deck`: the sealed `cards` and their `size`. `top`: the last card that was played. `turn`: the
 * number of the player who is next. `timer`: the `id` and the `due` time of that turn. `isLate`: its
 * player has lost by running out of time. `waiting`: the user who has a seat for the next game.
 */
const empty = {
  players: [],
  game: null,
  deck: null,
  top: null,
  turn: 0,
  timer: null,
  isLate: false,
  waiting: null,
}

const reduce = (state = empty, action) => {
  switch (action?.type) {
    case 'SIT':
      return { ...state, waiting: action.user }
    case 'STAND':
      return state.waiting === action.user ? { ...state, waiting: null } : state
    case 'DEAL': {
      const { players, game, deck, top, timer } = action
      return { ...empty, players, game, deck, top, timer }
    }
    case 'MOVE': {
      const { player, deck = state.deck, top = state.top, timer } = action
      const players = state.players.with(state.turn, player)
      const next = { ...state, players, deck, top, turn: 1 - state.turn }
      return { ...next, timer: isOver(next) ? null : timer }
    }
    case 'TIME_UP':
      return { ...state, timer: null, isLate: true }
    default:
      return state
  }
}

export const fits = (card, top) =>
  card.rank === '8' || card.rank === top.rank || card.suit === top.suit

export const isOver = ({ game, players, deck, isLate }) =>
  game !== null && (isLate || deck.size === 0 || players.some(({ size }) => size === 0))

/** The number of the player who has won a game that is over; `undefined` for a draw. */
export const winner = ({ players: [first, second], turn, isLate }) => {
  if (isLate) return 1 - turn
  if (first.size === second.size) return undefined
  return first.size < second.size ? 0 : 1
}

// A sealed value opens only in its place: as this user's hand in this game, or as this game's deck.
const handPlace = (game, user) => `hand/${game}/${user}`
const deckPlace = (game) => `deck/${game}`

const sealHand = (node, game, user, cards) => ({
  user,
  hand: node.seal(cards, handPlace(game, user)),
  size: cards.length,
})
const sealDeck = (node, game, cards) => ({
  cards: node.seal(cards, deckPlace(game)),
  size: cards.length,
})

/** `Math.random` would let a player predict the deck from the cards that they have seen. */
const shuffledDeck = () => {
  const cards = SUITS.flatMap((suit) => RANKS.map((rank) => ({ rank, suit })))
  const deck = []
  for (const random of crypto.getRandomValues(new Uint32Array(cards.length)))
    deck.push(...cards.splice(random % cards.length, 1))
  return deck
}

const nextTimer = (node) => ({ id: node.performId, due: node.now + TURN_TIME })

/** A method that only the player whose turn it is may call. `move` gets their hand. */
const onTurn = (move) =>
  function (...args) {
    const state = this.getProvisionalState()
    const { game, players, turn } = state
    // The relay has verified this claim of the user's token.
    const user = this.performer.claims.sub
    if (game === null || isOver(state)) return new Error('No game is running.')
    if (!players.some((player) => player.user === user)) return new Error('You are a spectator.')
    if (players[turn].user !== user) return new Error('It is not your turn.')
    const result = move(
      this,
      state,
      this.unseal(players[turn].hand, handPlace(game, user)),
      ...args,
    )
    if (result instanceof Error) return result
    const { hand, ...changes } = result
    const player = sealHand(this, game, user, hand)
    return { type: 'MOVE', player, ...changes, timer: nextTimer(this) }
  }

const methods = {
  /** The second player to sit down starts a game. Until then, the last result stays. */
  sit() {
    const state = this.getProvisionalState()
    const user = this.performer.claims.sub
    if (state.game !== null && !isOver(state)) return new Error('A game is running.')
    if (state.waiting === user) return null
    if (!state.waiting) return { type: 'SIT', user }
    const [game, cards] = [this.performId, shuffledDeck()]
    const players = [state.waiting, user].map((it) =>
      sealHand(this, game, it, cards.splice(0, HAND_SIZE)),
    )
    const top = cards.pop()
    const deck = sealDeck(this, game, cards)
    return { type: 'DEAL', game, players, top, deck, timer: nextTimer(this) }
  },
  play: onTurn((node, { top }, hand, rank, suit) => {
    // A page can send anything as an argument.
    const card = hand.find((it) => it.rank === rank && it.suit === suit)
    if (!card) return new Error('You do not have that card.')
    if (!fits(card, top)) return new Error('Play the same suit, the same rank or an eight.')
    return { hand: hand.filter((it) => it !== card), top: card }
  }),
  draw: onTurn((node, { game, deck }, hand) => {
    const [card, ...rest] = node.unseal(deck.cards, deckPlace(game))
    return { hand: [...hand, card], deck: sealDeck(node, game, rest) }
  }),
  /** The server calls this. It checks the time, because a page could call it too. */
  timeUp() {
    const { timer } = this.getProvisionalState()
    return timer && this.now >= timer.due ? { type: 'TIME_UP' } : null
  },
}

export const table = { methods, reduce }

/** All that `view` depends on, so a page asks for its hand only when this changes. */
export const sealedHand = ({ players }, { sub }) => players.find(({ user }) => user === sub)?.hand

/** Runs on the server: a player's own cards, and none for a spectator. */
export const view = (state, user, { unseal }) => {
  const hand = sealedHand(state, user)
  return hand ? unseal(hand, handPlace(state.game, user.sub)) : []
}
