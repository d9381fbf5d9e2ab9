// The Yjs provider's events, and a provider on a document.
import { createShared } from 'conflux-wasm/shared'
import {
  ConfluxProvider,
  type StoredDoc,
  type YjsEdit,
  prepareUpdate,
  storeUpdate,
} from 'conflux-wasm/yjs'

declare const provider: ConfluxProvider

provider.on('status', ({ status }) => ({ connected: 1, connecting: 2, disconnected: 3 })[status])

const board = createShared({
  name: 'board',
  initial: { body: '' as StoredDoc },
  methods: {
    edit(edit: YjsEdit) {
      const { body } = this.getProvisionalState()
      return { body: storeUpdate(body, prepareUpdate(this, body, edit)) }
    },
  },
})
const { doc, node } = provider
const inDocument = new ConfluxProvider(board, doc, { select: ({ body }) => body, method: 'edit' })
// @ts-expect-error: the engine may not have loaded.
inDocument.node.status()
new ConfluxProvider(node, doc, { select: (body) => body, method: 'edit' }).node.status()
// @ts-expect-error: no such method.
new ConfluxProvider(board, doc, { select: ({ body }) => body, method: 'write' })
// @ts-expect-error: no such key.
new ConfluxProvider(board, doc, { select: ({ title }) => title, method: 'edit' })
