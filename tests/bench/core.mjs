// The native core beside the crate raft (raft-rs), which TiKV uses.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

export const compares =
  'The native core against raft-rs 0.7 with its MemStorage, both driven by `tests/bench/core`. Three nodes in one ' +
  'process apply 128-byte entries, without network or disk. Rates are per second of CPU time. Allocations and ' +
  'instructions (counted by valgrind, if installed) cover all three nodes and do not depend on machine load.'

const run = promisify(execFile)
const PROGRAM = process.env.CONFLUX_BENCH_CORE
const REFERENCE = 'raft-rs 0.7'
const COMPETITORS = [[REFERENCE, 'raft'], ['conflux', 'conflux']]

/** Instructions per entry: the difference between a long run and a short one, so that the start does not count. */
const instructions = async (name, batch) => {
  const counts = []
  for (const entries of [2_000, 4_000]) {
    const options = ['--tool=callgrind', '--callgrind-out-file=/dev/null', PROGRAM, name, batch, entries]
    const { stderr } = await run('valgrind', options)
    counts.push(Number(/Collected : (\d+)/.exec(stderr)[1]))
  }
  // The program appends so many as a warm-up, then so many, and a tenth of them to count allocations.
  return (counts[1] - counts[0]) / (2_000 * 2.1)
}

export default async ({ results, rounds, quick }) => {
  const hasValgrind = await run('valgrind', ['--version']).then(() => true, () => false)
  for (const round of rounds(9)) {
    for (const [batch, entries] of [[1, quick ? 100_000 : 300_000], [100, quick ? 500_000 : 2_000_000]]) {
      const what = batch === 1 ? 'an entry at a time' : `${batch} entries at a time`
      for (const [who, name] of round % 2 ? COMPETITORS.toReversed() : COMPETITORS) {
        const { stdout } = await run(PROGRAM, [name, batch, entries])
        const [rate, allocations] = stdout.split(' ').map(Number)
        results.add(what, who, 'entries/s', rate, REFERENCE)
        // These are the same in every round.
        if (round) continue
        results.add(`${what}, memory`, who, 'allocations per entry', allocations, REFERENCE)
        if (!hasValgrind || quick) continue
        results.add(`${what}, CPU`, who, 'instructions per entry', await instructions(name, batch), REFERENCE)
      }
    }
  }
}
