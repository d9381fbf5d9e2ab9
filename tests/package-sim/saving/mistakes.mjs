// Faults that earlier releases had, put back into the package. The text `from` must be in the file
// exactly once. `failure` is what the simulator then reports, and `conditions` make that take fewer
// seeds.

export const MISTAKES = [
  {
    name: 'new-identity',
    why: 'a recovered perform is performed again, and gets a new id',
    failure: /changed its performId|applied twice|shows an operation twice/,
    file: 'recovery.js',
    from: '      const [id = this.#journals.nextId(), followed] = this.#find(secret)\n',
    to: `      await this.#remove(found)
      for (const call of calls) this.#host.node.perform(call.name, call.args, (error) => error && this.#host.refuse({ ...call, error }))
      if (calls) return false
      const [id, followed] = [0]\n`,
  },
  {
    name: 'slow-page-stops',
    why: 'a page whose stored performs another one has taken stops for good',
    failure: /emits OUTCOME_UNKNOWN/,
    file: 'journals.js',
    from: '    this.#host.core().giveUp(this.#own.id)\n',
    to: "    this.#host.core().broken('OUTCOME_UNKNOWN', 'another page has taken the unsent performs')\n",
  },
  {
    name: 'lost-after-disconnect',
    why: 'a page that has lost its connection stores nothing',
    failure: /neither applied nor reported/,
    file: 'journals.js',
    from: '      this.#own.saveTail(bytes)\n',
    to: '      if (this.#host.channel.connected !== false) this.#own.saveTail(bytes)\n',
  },
  {
    name: 'queue-without-owner',
    why: "the next user sends the first one's offline work",
    failure: /another user|last user's work|is applied as|another token/,
    conditions: { isRoom: true, users: 'logout', offline: true },
    file: 'recovery.js',
    from: '(database && this.#host.options.offline !== true) ||',
    to: 'database ||',
  },
  {
    name: 'open-node-changes-user',
    why: "a node that is open in another tab sends its work with the next user's token",
    failure: /another user|is applied as/,
    conditions: { isRoom: true, users: 'switch', offline: false },
    file: 'journals.js',
    from: "    if (change === 'other') this.#withhold()\n",
    to: '',
  },
  {
    name: 'copy-without-owner',
    why: "the next user reads the first one's cached room",
    failure: /another user/,
    conditions: { isRoom: true, users: 'switch', offline: 'named', isPrivate: true },
    file: 'copy.js',
    from: 'this.#storage.read((label) => this.#mayShow(label)).catch(',
    to: 'this.#storage.read().catch(',
  },
  {
    name: 'random-order',
    why: 'the journals of closed pages are sent in the order of their secrets',
    failure: /is applied after/,
    conditions: { tabs: 1 },
    file: 'recovery.js',
    from: '(a.header.created ?? 0) - (b.header.created ?? 0) || ',
    to: '',
  },
  {
    name: 'locked-journal-ignored',
    why: "a page ignores its predecessor's performs because another tab sends them, and overwrites them",
    failure: /of a closed page/,
    conditions: { tabs: 3, offline: false },
    file: 'recovery.js',
    from: 'elsewhere.add(secret)',
    to: ';',
  },
  {
    name: 'stale-tail-first',
    why: 'an old version of a journal that a page has rewritten hides the complete one',
    failure: /of a closed page/,
    conditions: { tabs: 3, offline: false, staleness: 400_000 },
    file: 'tails.js',
    from: 'a.revision - b.revision || ',
    to: '',
  },
]
