import { randomUUID } from 'node:crypto'
import { runEffects } from 'conflux-wasm/effects'
import type { Server, ServerOptions } from 'conflux-wasm/server'
import express from 'express'
import type { Board } from './board'
import { authorize, login } from './login'
import { methods } from './methods'
import { reduce } from './reducer'
import { summarize } from './summarize'

export default {
  rooms: 'retro',
  methods,
  reduce,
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

export const routes = (server: Server) => express().use(login, server.express())
