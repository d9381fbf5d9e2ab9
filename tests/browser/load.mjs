// Helpers for tests that stop random tabs under load.

/** Waits until a tab has this many acknowledged performs. */
export const progress = (page, count) =>
  page.waitForFunction(`tab.acknowledged.length >= ${count}`, null, {
    timeout: 30_000,
    polling: 50,
  })

/** Random numbers from 0 to 1, the same ones in every run. */
export const random = (() => {
  let seed = 7
  return () => {
    seed = (Math.imul(seed, 1103515245) + 12345) >>> 0
    return seed / 2 ** 32
  }
})()

export const shuffled = (list) => {
  const rest = [...list]
  return list.map(() => rest.splice(Math.floor(random() * rest.length), 1)[0])
}
