// The Zustand store that docs/saving.md logs out of.
import conflux from 'conflux-wasm'
import { shared } from 'conflux-wasm/zustand'
import { create } from 'zustand'

export const useBoard = create<{ cards: string[] }>()(
  shared(() => ({ cards: [] as string[] }), {
    conflux,
    sync: ['cards'],
    merge: true,
    channel: { room: 'board' },
  }),
)
