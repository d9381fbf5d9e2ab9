import type { DocumentMethods } from 'conflux-wasm/shared'
import type { initial } from './state'

export const methods = {
  vote(card: string) {
    const { columns, timer, ballots } = this.getState()
    const { user } = this.performer
    if (!timer) return new Error('Voting has ended')
    const old = ballots[user] ? this.unseal<string[]>(ballots[user], user) : []
    const toggled = old.includes(card) ? old.filter((id) => id !== card) : [...old, card]
    // A vote for a deleted card is free again.
    const cards = Object.values(columns).flat()
    const ballot = toggled.filter((id) => cards.some((card) => card.id === id))
    if (ballot.length > 3) return new Error('You have only three votes')
    return { ballots: { ...ballots, [user]: this.seal(ballot, user) } }
  },
  reveal(timerId: string) {
    const { timer, ballots } = this.getState()
    if (!timer || timer.id !== timerId) return null
    const totals: Record<string, number> = {}
    for (const [user, ballot] of Object.entries(ballots))
      for (const id of this.unseal<string[]>(ballot, user)) totals[id] = (totals[id] ?? 0) + 1
    return { timer: null, ballots: {}, totals }
  },
  startTimer(lastRound: number) {
    const { round, timer } = this.getState()
    if (timer) return new Error('The timer is already running')
    if (lastRound !== round) return new Error('Somebody else has started a round meanwhile')
    return { round: round + 1, timer: { id: this.performId, endsAt: this.now + 120_000 } }
  },
} satisfies DocumentMethods<typeof initial>
