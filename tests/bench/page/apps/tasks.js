const tasks = []
const observer = new PerformanceObserver((list) => tasks.push(...list.getEntries()))
observer.observe({ type: 'longtask' })

/**
 * The longest task since the last call, in ms. The browser reports none below 50 ms, so that is 0.
 */
export const longestTask = () =>
  Math.max(0, ...[...tasks.splice(0), ...observer.takeRecords()].map(({ duration }) => duration))
