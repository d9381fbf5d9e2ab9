import type { FileReference } from 'conflux-wasm/files'

export type Card = { id: string; text: string; image?: FileReference }

export const initial = {
  columns: { 'Went well': [], 'To improve': [], Actions: [] } as Record<string, Card[]>,
  round: 0,
  timer: null as { id: string; endsAt: number } | null,
  ballots: {} as Record<string, string>,
  totals: {} as Record<string, number>,
}
