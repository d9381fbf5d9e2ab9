import type { ServerMethodsFor } from 'conflux-wasm'
import { serverOnly, withArgs } from 'conflux-wasm/methods'
import { z } from 'zod'
import { type Board, Column } from './board'

const Id = z.string()
const Text = z.string().trim().min(1, 'Write something.').max(200, 'That is too long.')
const Seconds = z.int('Enter whole seconds.').min(1, 'Too short.').max(3600, 'Too long.')
export const Image = z.object({
  id: z.string().regex(/^[0-9a-f]{64}$/),
  type: z.string().startsWith('image/', 'Choose an image.'),
  size: z.int().nonnegative(),
})

const findCard = ({ cards }: Board, id: string) => cards.find((card) => card.id === id)
const isWriting = ({ summary }: Board, id: string) =>
  summary?.id === id && summary.status === 'writing'

export const methods = {
  add: withArgs([Column, Text], function (column, text) {
    return { type: 'ADD', id: this.performId, column, text, author: this.performer.claims.sub }
  }),
  remove: withArgs([Id], function (id) {
    const card = findCard(this.getProvisionalState(), id)
    if (card && card.author !== this.performer.claims.sub)
      return new Error(`Only ${card.author} can remove this card.`)
    return { type: 'REMOVE', id }
  }),
  attach: withArgs([Id, Image], function (id, image) {
    const card = findCard(this.getProvisionalState(), id)
    if (!card) return new Error('This card was removed.')
    if (card.images.some((it) => it.id === image.id)) return new Error('Already attached.')
    return { type: 'ATTACH', id, image }
  }),
  dropImage: withArgs([Id], (imageId) => ({ type: 'DROP_IMAGE', imageId })),

  startTimer: withArgs([Seconds], function (seconds) {
    if (this.getProvisionalState().timer) return new Error('The timer is already running.')
    return { type: 'START_TIMER', timer: { id: this.performId, endsAt: this.now + seconds * 1000 } }
  }),
  endTimer: serverOnly(function (id: string) {
    return this.getProvisionalState().timer?.id === id ? { type: 'END_TIMER', id } : null
  }),

  beginSummary: serverOnly(function (id: string, attempt: string) {
    return isWriting(this.getProvisionalState(), id) ? { type: 'BEGIN_SUMMARY', attempt } : null
  }),
  writeSummary: serverOnly(function (attempt: string, word: string) {
    const isCurrent = this.getProvisionalState().summary?.attempt === attempt
    return isCurrent ? { type: 'WRITE_SUMMARY', word } : new Error('This attempt is over.')
  }),
  finishSummary: serverOnly(function (id: string) {
    return isWriting(this.getProvisionalState(), id) ? { type: 'FINISH_SUMMARY' } : null
  }),
  failSummary: serverOnly(function (id: string) {
    return isWriting(this.getProvisionalState(), id) ? { type: 'FAIL_SUMMARY' } : null
  }),
} satisfies ServerMethodsFor<Board>
