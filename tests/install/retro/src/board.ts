import type { FileReference } from 'conflux-wasm/files'
import { z } from 'zod'

export const Column = z.enum(['Went well', 'To improve', 'Actions'])
export type Column = z.infer<typeof Column>

export type Card = {
  id: string
  column: Column
  text: string
  author: string
  images: FileReference[]
}

export type Timer = { id: string; endsAt: number }

export type Summary = {
  id: string
  text: string
  status: 'writing' | 'done' | 'failed'
  attempt?: string
}

export type Board = { cards: Card[]; timer: Timer | null; summary: Summary | null }
