import { randomUUID } from 'node:crypto'
import { runEffects } from 'conflux-wasm/effects'
import type { ServerOptions } from 'conflux-wasm/server'
import type { Board } from './board'
import { authorize, login, session } from './login'
import { methods } from './methods'
import { reduce } from './reducer'
import { summarize } from './summarize'

export default {
  rooms: 'retro',
  methods,
  reduce,
  middleware: [session],
  authorize,
  relayArgs: ['--files', '1000000000'],
  onOpen({ node }) {
    runEffects(node, {
      outbox: ({ timer }) => (timer ? [timer] : []),
      due: ({ endsAt }) => endsAt,
      run() {},
      done: 'endTimer',
    })
    runEffects(node, {
      outbox: ({ summary }) => (summary?.status === 'writing' ? [summary] : []),
      async run({ id }, signal) {
        const attempt = randomUUID()
        await node.perform('beginSummary', [id, attempt])
        for await (const word of summarize(node.getState().cards, signal))
          await node.perform('writeSummary', [attempt, word])
      },
      done: 'finishSummary',
      cancelable: true,
      attempts: 3,
      failed: 'failSummary',
    })
  },
} satisfies ServerOptions<Board, typeof methods>

export const routes = () => login
