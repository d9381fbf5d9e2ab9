// The `status` listeners of both releases that have a Yjs provider (docs/upgrading.md), and a
// provider on a document.
import { createShared } from 'conflux-wasm/shared'
import {
  ConfluxProvider,
  type StoredDoc,
  type YjsEdit,
  prepareUpdate,
  storeUpdate,
} from 'conflux-wasm/yjs'

declare const provider: ConfluxProvider
type OldStatus = 'connected' | 'disconnected'
declare const setStatus: (status: OldStatus) => void

// For 4dcc88e. A narrower type would break the first, and `any` the second.
provider.on('status', ({ status }) => status === 'connecting')
provider.on('status', ({ status }) => ({ connected: 1, connecting: 2, disconnected: 3 })[status])

// For d5a1734.
provider.on('status', ({ status }: { status: OldStatus }) => setStatus(status))
// @ts-expect-error: the known break, whose upgrade step follows.
provider.on('status', ({ status }) => setStatus(status))
provider.on('status', ({ status }) => {
  if (status === 'connecting') return
  setStatus(status)
})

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
