// Compares what users did with a document's final state. The work is recorded by the test, outside
// the pages.

/** Telling the app does not excuse these. */
const BUGS = /UNCAUGHT|DIVERGED|CRASHED|REDUCER_FAILED|MIGRATION_FAILED|INVALID/

/**
 * Whether the app was told that this work failed. `CLOSED` does not count: it goes to a component
 * that is gone, and a background node must finish the perform, store it or emit `rejected`.
 */
export const wasReported = (work, notices) =>
  notices.some(({ code, steps }) => code !== 'CLOSED' && steps.includes(work.step))

/** Returns a sentence for each violation. Pasted bodies are abbreviated as `step:length`. */
export const violations = (works, notices, { items, fields }) => {
  const found = notices
    .filter(({ code }) => BUGS.test(code))
    .map(({ code, message }) => `${code}: ${message}`)
  const positions = new Map()
  for (const work of works) {
    const { user, item, word, body, step } = work
    const fail = (what) => found.push(`step ${step}: ${user}'s ${item ?? word ?? 'paste'} ${what}`)
    const values = item
      ? items
      : word
        ? (fields[`${user}-title`]?.match(/w\d+\./g) ?? [])
        : [fields[`${user}-body`]]
    const position = values.indexOf(item ?? word ?? body)
    if (position < 0) {
      const isReplaced =
        body &&
        !work.mustFail &&
        works.some((later) => later.step > step && later.body && later.body === values[0])
      if (!isReplaced && !wasReported(work, notices)) fail('is lost, and the app was not told')
      continue
    }
    if (work.mustFail) fail('should have been rejected')
    if (values.lastIndexOf(values[position]) !== position) fail('was applied twice')
    if (!item || work.isLastClick) continue
    const page = `${user} ${work.visit}`
    if (positions.get(page) > position) fail('overtook earlier work of its page')
    positions.set(page, position)
  }
  for (const item of items)
    if (!works.some((work) => work.item === item))
      found.push(`nobody added ${item} to this document`)
  return found
}
