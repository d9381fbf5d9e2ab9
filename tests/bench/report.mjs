// Generates the benchmark docs from each benchmark's last recorded run.
// `node tests/bench/report.mjs [RESULTS.json]` does so without measuring.
// `node tests/bench/report.mjs --print [NAME...]` prints the recorded tables, and writes nothing.
import { readFile, writeFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { budgets } from './budgets.mjs'
import { chart } from './chart.mjs'
import { TABLES, panels } from './summary.mjs'
import { measured, print, spread, table } from './table.mjs'

/** @typedef {import('./summary.mjs').Row} Row */
/** @typedef {{ commit: string, date: string, machine: string, quick: boolean }} About */
/**
 * @typedef {{ name: string, about: About, compares: string, rows: Row[], failed?: boolean }} Contest
 */
/** @typedef {{ contests: Contest[] }} Run */

const DOCS = new URL('../../docs/', import.meta.url)

/** @type {(file?: string | URL) => Promise<Run>} */
const readRun = async (file = new URL('benchmarks.json', DOCS)) =>
  JSON.parse(await readFile(file, 'utf8'))

/**
 * The heading of the runner's output. The docs name no commit.
 * @param {About} about
 */
export const describeRun = ({ commit, date, machine, quick }) =>
  `One run of \`cargo xtask bench${quick ? ' --quick' : ''}\` at commit \`${commit}\`, on ${date}: ${machine}.`

/**
 * Whether a row measures another commit. builds.mjs gives these names.
 * @param {Row} row
 */
const isOtherBuild = ({ who }) => who.startsWith('Conflux at ')

/**
 * Removes the rows of other commits, which only the runner prints. Where such a row was the
 * baseline, the others lose their ratio, and get the spread of their own rounds.
 * @type {(contest: Contest) => Contest}
 */
const withoutOtherBuilds = (contest) => {
  const rows = contest.rows.filter((row) => !isOtherBuild(row))
  /** @type {(rows: Row[], what: string) => boolean} */
  const hasBaseline = (rows, what) => rows.some((row) => row.what === what && row.ratio === 1)
  return {
    ...contest,
    rows: rows.map((row) => {
      const lostBaseline = hasBaseline(contest.rows, row.what) && !hasBaseline(rows, row.what)
      return lostBaseline ? { ...row, ratio: undefined, spread: spread(row.rounds) } : row
    }),
  }
}

/** @param {string} paragraph */
const wrap = (paragraph) => paragraph.replace(/(.{1,120})(?: |$)/g, '$1\n').trimEnd()

/**
 * A table with one line for each scenario, for rows that have only a median.
 * @param {Row[]} rows
 */
const sideBySide = (rows) => {
  const subjects = [...new Set(rows.map(({ who }) => who))].sort()
  const lines = [...new Map(rows.map(({ what, unit }) => [what, unit]))].map(([what, unit]) => {
    const found = subjects.map((who) => rows.find((row) => row.what === what && row.who === who))
    return [what, ...found.map((row) => (row ? measured(row) : '')), unit]
  })
  return table(['Scenario', ...subjects, 'Unit'], lines)
}

/**
 * A benchmark's method, machine and results.
 * @param {Contest} contest
 */
const section = ({ name, compares, about, rows }) => {
  const command = `cargo xtask bench ${about.quick ? '--quick ' : ''}${name}`
  const origin = `Measured with \`${command}\` on ${about.date}: ${about.machine}.`
  const method = `${wrap(compares)}\n\n${wrap(origin)}`
  if (name !== 'network') return print([{ name, compares: method, rows }])

  // Most of its hundreds of rows have no statistics.
  const detailed = new Set(
    rows.filter((row) => row.p99 || row.ratio || row.rounds.length > 1).map(({ what }) => what),
  )
  const repeated = print([
    { name, compares: method, rows: rows.filter(({ what }) => detailed.has(what)) },
  ])
  const once = sideBySide(rows.filter(({ what }) => !detailed.has(what)))
  return `${repeated}\n\nThese cases ran once:\n\n${once}`
}

/**
 * Returns the sections of the named benchmarks, or of all.
 * @type {(run: Run, names: string[]) => string}
 */
const results = ({ contests }, names) => {
  const recorded = contests.map(({ name }) => name)
  const unknown = names.find((name) => !recorded.includes(name))
  if (unknown)
    throw new Error(`No benchmark "${unknown}" is recorded. Use one of: ${recorded.join(', ')}.`)
  return contests
    .filter(({ name }) => names.length === 0 || names.includes(name))
    .map(section)
    .join('\n\n')
}

/**
 * Lists each machine with the benchmarks that ran on it.
 * @param {Contest[]} contests
 */
const machines = (contests) =>
  [...new Set(contests.map(({ about }) => about.machine))]
    .map((machine) => {
      const names = contests
        .filter(({ about }) => about.machine === machine)
        .map(({ name }) => `\`${name}\``)
      return `- ${machine}:\n  ${names.join(', ')}`
    })
    .join('\n')

/**
 * Returns a page of docs/ with new text between its markers.
 * @param {string} file
 * @param {Record<string, string>} parts The texts, by the names of their markers.
 */
const fill = async (file, parts) => {
  let page = await readFile(new URL(file, DOCS), 'utf8')
  for (const [name, text] of Object.entries(parts)) {
    const part = new RegExp(`(?<=<!-- begin ${name} -->).*(?=<!-- end ${name} -->)`, 's')
    if (!part.test(page))
      throw new Error(`docs/${file} needs <!-- begin ${name} --> and <!-- end ${name} -->`)
    page = page.replace(part, () => `\n\n${text}\n\n`)
  }
  return page
}

/**
 * Returns the content of each generated file in docs/, by name.
 * @param {Run} run
 */
export const renderReport = async (run) => {
  const failed = run.contests.find((contest) => contest.failed)
  if (failed)
    throw new Error(`The benchmark "${failed.name}" failed. The docs need a complete run.`)
  const contests = run.contests.map(withoutOtherBuilds)
  const used = new Set()
  /** @type {import('./summary.mjs').Find} */
  const find = (contest, what, who) => {
    const row = contests
      .find(({ name }) => name === contest)
      ?.rows.find((row) => row.what === what && row.who === who)
    if (!row)
      throw new Error(
        `The run has no row "${contest}: ${what}: ${who}". Run all benchmarks, or update summary.mjs and budgets.mjs.`,
      )
    used.add(contest)
    return row
  }
  const tables = Object.entries(TABLES).map(([name, render]) => [name, render(find)])
  const summarized = contests.filter(({ name }) => used.has(name))
  return {
    'performance.md': await fill('performance.md', {
      ...Object.fromEntries(tables),
      machines: machines(summarized),
    }),
    'performance.svg': chart('Time until another tab paints a drag or an import', panels(find)),
    'internals/benchmarks.md': await fill('internals/benchmarks.md', {
      budgets: budgets(find),
      methods: contests
        .map(({ name, compares }) => `### ${name}\n\n${wrap(compares)}`)
        .join('\n\n'),
    }),
    // One row per line keeps diffs readable.
    'benchmarks.json': `${JSON.stringify({ contests }).replace(/\{"(name|what)"/g, '\n$&')}\n`,
  }
}

/**
 * Records these benchmarks in place of their earlier results.
 * @param {Run} news
 */
export const writeReport = async (news) => {
  const recorded = await readRun()
  const run = {
    contests: [
      ...new Map(
        [...recorded.contests, ...news.contests].map((contest) => [contest.name, contest]),
      ).values(),
    ],
  }
  for (const [name, text] of Object.entries(await renderReport(run)))
    await writeFile(new URL(name, DOCS), text)
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { print: { type: 'boolean' } },
  })
  if (values.print) console.log(results(await readRun(), positionals))
  else await writeReport(await readRun(positionals[0]))
}
