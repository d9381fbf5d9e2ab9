// Checks mutants with the scenarios. For speed, one process serves many mutants, and each mutant
// gets only the scenarios that reach its code.
import { fork } from 'node:child_process'
import { sourceOf } from '../bundle.mjs'

/** A scenario that takes this long is in an endless loop, in ms. */
const LONGEST = 15_000

const idOf = ({ file, span }) => `${file}:${span}`

/** A file's source, in which the expression of each mutant calls `reach` first. */
const withProbes = (file, mutants) => {
  const insertions = mutants.flatMap((mutant) => [
    [mutant.span[0], `reach('${idOf(mutant)}')(`],
    [mutant.span[1], ')'],
  ])
  return insertions
    .sort(([a], [b]) => b - a)
    .reduce((source, [at, text]) => source.slice(0, at) + text + source.slice(at), sourceOf(file))
}

export class ScenarioRunner {
  #worker

  /** @param {Map<string, string[]>} [coverage] See `measure`. */
  constructor(coverage) {
    this.coverage = coverage
  }

  /** Returns the names of the scenarios that reach each mutant. Throws if one fails unchanged. */
  static async measure(mutants) {
    const [runner, coverage] = [new ScenarioRunner(), new Map()]
    const changed = [...new Set(mutants.map(({ file }) => file))].map((file) => ({
      file,
      source: withProbes(
        file,
        mutants.filter((mutant) => mutant.file === file),
      ),
    }))
    const failed = await runner.#run({ changed }, ({ passed, reached }) => {
      for (const id of reached) coverage.set(id, [...(coverage.get(id) ?? []), passed])
    })
    runner.end()
    if (failed) throw new Error(`the package without any change does not pass: ${failed}`)
    return coverage
  }

  /** The scenarios that have noticed a mutant, the latest last. It often notices the next, too. */
  #successful = []

  /** Resolves with the scenario that notices a mutant, or `undefined`. */
  async check(mutant) {
    const { file, source } = mutant
    const rank = (name) => this.#successful.lastIndexOf(name)
    const names = (this.coverage.get(idOf(mutant)) ?? []).toSorted((a, b) => rank(b) - rank(a))
    if (names.length === 0) return undefined
    const failed = await this.#run({ changed: { file, source }, names })
    if (failed) this.#successful.push(failed)
    return failed
  }

  #run(request, onPassed = () => {}) {
    const worker = (this.#worker ??= fork(new URL('worker.mjs', import.meta.url), {
      execArgv: ['--single-threaded-gc', '--no-opt', '--max-semi-space-size=64'],
    }))
    return new Promise((resolve, reject) => {
      const finish = (failed) => {
        clearTimeout(timer)
        worker.removeAllListeners()
        resolve(failed)
      }
      const timer = setTimeout(() => (finish('a scenario that never ends'), this.end()), LONGEST)
      worker.on('message', (message) => {
        timer.refresh()
        if (message.isLast) finish(message.failed)
        else onPassed(message)
      })
      worker.on('exit', (code, signal) => reject(new Error(`the worker ends: ${code ?? signal}`)))
      worker.send(request)
    })
  }

  end() {
    this.#worker?.kill('SIGKILL')
    this.#worker = undefined
  }
}
