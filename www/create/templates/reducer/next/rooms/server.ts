import type { ServerConfig } from 'conflux-wasm/server'
import { saveTitle, titleOf } from '../lib/db'
import { type Doc, empty, methods, reduce } from './document'

export default {
  key: process.env.CONFLUX_KEY,
  allowBackend: true, // for lib/rooms.ts
  history: '30d',
  methods,
  reduce,
  seed: async ({ room }) => ({ ...empty, title: (await titleOf(room)) ?? '' }),
  mirror: ({ room, state, index }) => saveTitle(room, state.title, index),
} satisfies ServerConfig<Doc, typeof methods>
