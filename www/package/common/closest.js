// Finds the name that a mistyped word was probably meant to be.

/**
 * How many characters must be added, removed, replaced or swapped to turn one word into another.
 * @type {(a: string, b: string) => number}
 */
const distance = (a, b) => {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)]
  for (let i = 1; i <= a.length; i++) {
    const [above, row] = [rows[i - 1], (rows[i] = [i])]
    for (let j = 1; j <= b.length; j++) {
      const replaced = above[j - 1] + Number(a[i - 1] !== b[j - 1])
      const isSwap = i > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      row[j] = Math.min(above[j] + 1, row[j - 1] + 1, isSwap ? rows[i - 2][j - 2] + 1 : replaced)
    }
  }
  return rows[a.length][b.length]
}

/**
 * The name that is most similar to `word`, ignoring case, if its distance is at most `most`.
 * @type {(word: string, names: string[], most: number) => string | undefined}
 */
export const closest = (word, names, most) =>
  names
    .map((name) => ({ name, away: distance(word.toLowerCase(), name.toLowerCase()) }))
    .filter(({ away }) => away <= most)
    .sort((a, b) => a.away - b.away)[0]?.name
