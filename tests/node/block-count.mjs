// Counts the package's work with V8's coverage counters. They exist only in code that loads later,
// so import the rest of a test dynamically.
import { Session } from 'node:inspector/promises'
import { pathToFileURL } from 'node:url'

const session = new Session()
session.connect()
await session.post('Profiler.enable')
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })

const { packageDir } = await import('./support.mjs')

/** How many blocks of the package's code have run since the last count. */
export const count = async () => {
  const { result } = await session.post('Profiler.takePreciseCoverage')
  return result
    .filter(({ url }) => url.includes(pathToFileURL(packageDir).pathname))
    .flatMap(({ functions }) => functions.flatMap(({ ranges }) => ranges))
    .reduce((sum, { count }) => sum + count, 0)
}
