// The `status` listeners of both releases that have a Yjs provider (docs/upgrading.md).
import type { ConfluxProvider } from 'conflux-wasm/yjs'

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
