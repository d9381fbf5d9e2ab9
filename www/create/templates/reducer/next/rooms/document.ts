// A document's rules. The room server enforces them, and pages run them to show changes at once.
import type { Action, Node, ServerMethodsFor } from 'conflux-wasm'
import { serverOnly, withArgs } from 'conflux-wasm/methods'
import { type StoredDoc, type YjsEdit, prepareUpdate, storeUpdate } from 'conflux-wasm/yjs'
import { z } from 'zod'

export type Doc = {
  title: string
  isReviewed: boolean
  publishedBy: string | null
  body: StoredDoc
}

export type Source = Node<Doc, typeof methods>

export const empty: Doc = { title: '', isReviewed: false, publishedBy: null, body: '' }

// Each returns an action, or an Error to reject the request.
export const methods = {
  rename: withArgs([z.string().max(100, 'The title is too long.')], (title) => ({
    type: 'RENAME',
    title,
  })),
  review: withArgs([z.boolean()], (isReviewed) => ({ type: 'REVIEW', isReviewed })),
  edit(edit: YjsEdit) {
    return { type: 'EDIT', change: prepareUpdate(this, this.getProvisionalState().body, edit) }
  },
  // Pages cannot call this. app/actions.ts does, once it has checked the database.
  publish: serverOnly(function () {
    return { type: 'PUBLISH', by: this.performer.name ?? this.performer.claims.sub }
  }),
} satisfies ServerMethodsFor<Doc>

// Every node runs this with the same actions in the same order. It must be pure.
export function reduce(doc: Doc = empty, action: Action<typeof methods> | null): Doc {
  switch (action?.type) {
    case 'RENAME':
      return { ...doc, title: action.title }
    case 'REVIEW':
      return { ...doc, isReviewed: action.isReviewed }
    case 'EDIT':
      return { ...doc, body: storeUpdate(doc.body, action.change) }
    case 'PUBLISH':
      return { ...doc, publishedBy: action.by }
    default:
      return doc
  }
}
