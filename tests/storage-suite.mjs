// What a storage must do for a node, whoever it is from. Also pages run these functions.
// `start(id, size, cluster, storage)` makes a node, and `storage(name)` a function that opens the
// storage of this name. All of `states` must be `expected`.
export const SUITE = {
  'goes on where it stopped': async (start, storage) => {
    const open = storage('alone')
    const states = []
    for (let round = 1; round <= 3; round++) {
      const node = start('a', 1, 'alone', open())
      await node.perform('append', [round])
      states.push([
        ...node.getState(),
        ...Array.from({ length: 3 - round }, (_, i) => round + 1 + i),
      ])
      await node.close()
    }
    return { states, expected: [1, 2, 3] }
  },

  'goes on from a snapshot and what came after it': async (start, storage) => {
    const open = storage('long')
    const first = start('a', 1, 'long', open())
    const large = 'x'.repeat(60_000)
    for (let i = 0; i < 12; i++) await first.perform('append', [large + i])
    if (!(first.status().snapshotIndex > 0)) throw new Error('there is no snapshot yet')
    await first.perform('append', ['last'])
    const expected = first.getState()
    await first.close()
    const next = start('a', 1, 'long', open())
    await next.read()
    const states = [next.getState()]
    await next.close()
    return { states, expected }
  },

  'keeps what three nodes have acknowledged when all of them stop at once': async (
    start,
    storage,
  ) => {
    const open = Object.fromEntries(['a', 'b', 'c'].map((id) => [id, storage(`three-${id}`)]))
    const all = () => Object.entries(open).map(([id, storage]) => start(id, 3, 'three', storage()))
    const nodes = all()
    await Promise.all(nodes.map((node, i) => node.perform('append', [i])))
    await Promise.all(nodes.map((node) => node.close()))
    const again = all()
    await again[0].read()
    const states = [again[0].getState().toSorted()]
    await Promise.all(again.map((node) => node.close()))
    return { states, expected: [0, 1, 2] }
  },
}
