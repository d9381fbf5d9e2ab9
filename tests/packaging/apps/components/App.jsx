import { useDocument, useShared, useStatus } from 'conflux-wasm/react'
import { board, openNotes } from './board.js'

export function App({ shared = board }) {
  const { hasState } = useStatus(shared)
  const [likes] = useShared(shared, 'likes')
  if (!hasState) return <p>Loading…</p>
  return <button onClick={() => shared.perform('like')}>{likes} likes</button>
}

export const Notes = () => <App shared={useDocument(openNotes)} />
