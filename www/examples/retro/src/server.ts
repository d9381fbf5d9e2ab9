import { runEffects } from 'conflux-wasm/effects'
import type { Server, SharedServerOptions } from 'conflux-wasm/server'
import express from 'express'
import { authorize, login } from './login'
import { rules } from './rules'
import { Board } from './schema'
import { session, setting } from './session'
import type { initial } from './state'

export default {
  rooms: 'retro-*',
  shared: rules,
  authorize,
  validate: (_change, _state, _performer, next) => Board.safeParse(next).error?.issues[0].message,
  files: '1GB',
  history: '30d',
  sealKeys: [setting('SEAL_KEY')],
  view: ({ ballots }, { sub }, { unseal }) => (ballots[sub] ? unseal(ballots[sub], sub) : []),
  onOpen({ document }) {
    runEffects(document, {
      outbox: ({ timer }) => (timer ? [timer] : []),
      due: (timer) => timer.endsAt,
      run() {},
      done: 'reveal',
    })
  },
} satisfies SharedServerOptions<typeof initial>

export const routes = (server: Server) => express().use(session, login, server.express())
