// The guides' document, and a Zustand store.
import conflux from 'conflux-wasm'
import { createShared } from 'conflux-wasm/shared'
import { shared } from 'conflux-wasm/zustand'
import { create } from 'zustand'

export const useBoard = create<{ cards: string[] }>()(
  shared(() => ({ cards: [] as string[] }), {
    conflux,
    sync: ['cards'],
    channel: { room: 'board' },
  }),
)

export const board = createShared<any>({ room: 'board' })
