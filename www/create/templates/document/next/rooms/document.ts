// A document's rules. The room server enforces them, and pages run them to show changes at once.
import { serverOnly } from 'conflux-wasm/methods'
import type { DocumentRules, Shared } from 'conflux-wasm/shared'
import { type StoredDoc, type YjsEdit, prepareUpdate, storeUpdate } from 'conflux-wasm/yjs'
import * as z from 'zod/mini'

// Pages edit these keys directly. To share more state, add a key here and in `initial`.
const Fields = z.object({
  title: z.string().check(z.maxLength(100, 'That is too long.')),
  isReviewed: z.boolean(),
})

export type Doc = z.infer<typeof Fields> & { publishedBy: string | null; body: StoredDoc }
export type Source = Shared<Doc, typeof rules.methods>

const initial: Doc = { title: '', isReviewed: false, publishedBy: null, body: '' }

export const rules = {
  initial,
  merge: { title: { kind: 'text' }, 'body.updates': { kind: 'positional' } },
  // A user can send any edit, and a wrong value could crash everybody's page.
  validate(change, state, performer, next) {
    const issue = Fields.safeParse(next).error?.issues[0]
    return issue ? `${issue.path.join('.')}: ${issue.message}` : true
  },
  methodsOnly: ['publishedBy', 'body'],
  // A method returns the keys that change, or an Error.
  methods: {
    edit(edit: YjsEdit) {
      const { body } = this.getState()
      return { body: storeUpdate(body, prepareUpdate(this, body, edit)) }
    },
    // Pages cannot call this. app/actions.ts does, once it has checked the database.
    publish: serverOnly(function () {
      return { publishedBy: this.performer.name ?? this.performer.user }
    }),
  },
} satisfies DocumentRules<Doc>
