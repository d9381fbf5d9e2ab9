// The statistics of the benchmarks, and the table that shows them.

/** The value below which the share `q` of the values lies. */
export const quantile = (values, q) =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(values.length * q))]

/** The middle value, or the mean of the two in the middle. */
export const median = (values) => {
  const sorted = values.toSorted((a, b) => a - b)
  return (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2
}

/** The order of a round's subjects, which alternates. */
export const inTurn = (list, round) => (round % 2 ? list.toReversed() : list)

/** Half the distance between the smallest and the largest value, as a share of the median. */
export const spread = (values) => {
  const middle = median(values)
  return values.length < 2 || middle === 0 ? undefined : (Math.max(...values) - Math.min(...values)) / 2 / middle
}

/**
 * Collects what one contest measures. Each row says `what` was done and `who` did it. Ratios are those between the rows
 * of one `what`, and are formed within a round, so that a machine that is slower in one round does not change them.
 */
export class Results {
  #rows = new Map()
  round = 0
  /** What was measured last. */
  latest

  /** Adds samples of this round. `reference` is the `who` with which the others are compared. */
  add(what, who, unit, samples, reference) {
    const key = `${what}\n${who}`
    this.latest = `${what}, ${who}`
    if (!this.#rows.has(key)) this.#rows.set(key, { what, who, unit, reference, rounds: new Map() })
    const { rounds } = this.#rows.get(key)
    rounds.set(this.round, [...(rounds.get(this.round) ?? []), ...[samples].flat()])
  }

  /** Marks a row as a lower bound, because its measurement was cut short. */
  markOver(what, who) {
    this.#rows.get(`${what}\n${who}`).over = true
  }

  /** What was measured, the rows of one `what` together. */
  rows() {
    const order = [...new Set([...this.#rows.values()].map(({ what }) => what))]
    const rows = [...this.#rows.values()].sort((a, b) => order.indexOf(a.what) - order.indexOf(b.what))
    return rows.map(({ what, who, unit, reference, rounds, over }) => {
      const medians = [...rounds.values()].map(median)
      const others = this.#rows.get(`${what}\n${reference}`)?.rounds
      const ratios = [...rounds].filter(([round]) => others?.has(round)).map(([round, own]) => median(own) / median(others.get(round)))
      // Of up to 100 samples this is the largest one, which says little if there are only a few.
      const many = [...rounds.values()].filter((samples) => samples.length >= 30)
      return {
        what,
        who,
        unit,
        p50: median(medians),
        over,
        p99: many.length ? median(many.map((samples) => quantile(samples, 0.99))) : undefined,
        ratio: ratios.length ? median(ratios) : undefined,
        // That of the ratios, where there are some: they are what a later run can be compared with.
        spread: spread(ratios.length && who !== reference ? ratios : medians),
        rounds: medians,
      }
    })
  }
}

/** A number with three digits that count, and commas in thousands. */
export const number = (value) => {
  if (value === undefined) return ''
  const digits = value === 0 ? 0 : Math.max(0, 2 - Math.floor(Math.log10(Math.abs(value))))
  return Number(value.toPrecision(3)).toLocaleString('en', { maximumFractionDigits: Math.min(digits, 20) })
}

/** A row's median, with "over" if it is a lower bound. */
export const measured = ({ p50, over }) => `${over ? 'over ' : ''}${number(p50)}`

/** A ratio; a small one as a fraction, like 1/250. */
const fraction = (ratio) => (ratio < 0.1 && ratio > 0 ? `1/${number(1 / ratio)}` : number(ratio))

/** A row's spread, if it has one. */
export const percent = (spread) => (spread === undefined ? '' : `± ${Math.round(spread * 100)} %`)

const NUMBERS = ['p50', 'p99', 'Ratio', 'Spread']

/** A Markdown table, padded so that it also reads well in a terminal. */
export const table = (head, lines) => {
  const widths = head.map((title, i) => Math.max(title.length, ...lines.map((line) => line[i].length)))
  const pad = (cell, i) => (NUMBERS.includes(head[i]) ? cell.padStart(widths[i]) : cell.padEnd(widths[i]))
  const row = (cells) => `| ${cells.map(pad).join(' | ')} |`
  const rule = widths.map((width, i) => (NUMBERS.includes(head[i]) ? `${'-'.repeat(width - 1)}:` : '-'.repeat(width)))
  return [head, rule, ...lines].map(row).join('\n')
}

const HEAD = ['Scenario', 'Subject', 'p50', 'p99', 'Unit', 'Ratio', 'Spread']

const cells = ({ what, who, p50, over, p99, unit, ratio, spread }) => {
  return [what, who, measured({ p50, over }), number(p99), unit, fraction(ratio), percent(spread)]
}

/** One Markdown section per contest, with its method and results. */
export const print = (contests) =>
  contests.map(({ name, compares = '', rows }) => `## ${name}\n\n${compares}\n\n${table(HEAD, rows.map(cells))}`).join('\n\n')
