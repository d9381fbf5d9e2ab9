// The process in which runner.mjs runs scenarios against changed sources.
import { bundle } from '../bundle.mjs'
import { SCENARIOS } from './index.mjs'

const byName = new Map(
  Object.values(SCENARIOS)
    .flat()
    .map(({ name, run }) => [name, run]),
)

// A scenario that has failed may leave promises behind.
process.on('unhandledRejection', () => {})

process.on('message', async ({ changed, names = [...byName.keys()] }) => {
  const reached = new Set()
  const same = (value) => value
  const globals = { reach: (id) => (reached.add(id), same) }
  const script = { ...(await bundle(changed, 'scenarios/app.js')), globals }
  for (const name of names) {
    reached.clear()
    try {
      await byName.get(name)(script)
    } catch {
      return process.send({ failed: name, isLast: true })
    }
    process.send({ passed: name, reached: [...reached] })
  }
  process.send({ isLast: true })
})
