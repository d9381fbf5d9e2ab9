import { runEffects } from 'conflux-wasm/effects'
import type { DocumentOptions, Server, ServerConfig } from 'conflux-wasm/server'
import express from 'express'
import { authorize, boardRoutes, serverMethods } from './boards'
import { directory } from './directory'
import { login } from './login'
import { rules } from './rules'
import { Board } from './schema'
import { session, setting } from './session'
import type { initial } from './state'

const retro = {
  shared: rules,
  methods: serverMethods,
  validate: (_change, _state, _performer, next) =>
    Board.safeParse(next).error?.issues[0].message ?? true,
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
} satisfies DocumentOptions<typeof initial>

export default {
  rooms: { 'retro-*': retro, directory: { shared: directory } },
  authorize,
  files: '1GB',
  history: '30d',
} satisfies ServerConfig

// Behind an HTTPS proxy, `trust proxy` gives the cookies the Secure attribute.
export const routes = (server: Server) =>
  express().set('trust proxy', 1).use(session, login, boardRoutes(server), server.express())
