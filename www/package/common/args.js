// How a perform's `undefined` arguments travel. JSON has `null` in their place, which is what
// methods get. Only the schemas of `withArgs` get `undefined`, because some turn `null` into a
// value, such as the year 1970.
//
// If an argument is `undefined`, the JSON is followed by one character for each argument: a tab for
// `undefined`, and otherwise a space. The text is still valid JSON.

const [UNDEFINED, DEFINED] = ['\t', ' ']

/** @param {readonly unknown[]} args */
export const withNulls = (args) => args.map((arg) => arg ?? null)

/**
 * @param {readonly unknown[]} args
 * @param {(list: readonly unknown[]) => string} [toJson]
 */
export const encodeArgs = (args, toJson = JSON.stringify) => {
  if (!args.includes(undefined)) return toJson(args)
  const marks = Array.from(args, (arg) => (arg === undefined ? UNDEFINED : DEFINED))
  return toJson(withNulls(args)) + marks.join('')
}

/**
 * @param {string} text
 * @returns {unknown[]}
 */
export const decodeArgs = (text) => {
  /** @type {unknown[]} */
  const list = JSON.parse(text)
  if (text.endsWith(']')) return list
  const marks = text.slice(text.trimEnd().length)
  return list.map((arg, i) => (arg === null && marks[i] === UNDEFINED ? undefined : arg))
}

/**
 * Restores `undefined` in the result of a callback that got `withNulls(given)`, wherever it has
 * left the `null` in place.
 * @param {readonly unknown[]} result
 * @param {readonly unknown[]} given
 */
export const keepUndefined = (result, given) =>
  result.map((arg, i) => (arg === null && i in given && given[i] === undefined ? undefined : arg))
