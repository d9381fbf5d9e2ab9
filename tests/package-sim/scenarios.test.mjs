// The rules of saving, each shown by a script in a simulated browser.
import { beforeEach, describe, it } from 'node:test'
import { bundle } from './bundle.mjs'
import { SCENARIOS } from './scenarios/index.mjs'

// A page dies by throwing, which can reject a promise. The simulator tells those from real errors,
// and the test runner cannot.
beforeEach(() => process.removeAllListeners('unhandledRejection'))

const script = await bundle(undefined, 'scenarios/app.js')

for (const [topic, scenarios] of Object.entries(SCENARIOS))
  describe(topic, () => scenarios.forEach(({ name, run }) => it(name, () => run(script))))
