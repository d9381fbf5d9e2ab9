// React hooks for nodes. All components of one render see the same state, and a component renders again only when what it
// selects from the state has changed.
import { useCallback, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { peerTooOld } from '../common/peers.js'
import { acquire, hooksFor, steady } from './bindings.js'

if (!useSyncExternalStore) throw peerTooOld('react', '18')

const nothing = () => () => {}

/**
 * Returns a node that `make` makes when the component is there, and closes it when the component goes or one of `keys`
 * changes. Until then, and on a server, returns `undefined`.
 */
export const useNode = (make, keys = [], options) => {
  const key = useMemo(() => ({}), keys)
  const [held, setHeld] = useState()
  // Not while React renders: it may do that twice, or for nothing, and nobody would close the node.
  useEffect(() => {
    const [node, release] = acquire(make, options)
    setHeld({ key, node })
    return () => {
      setHeld(undefined)
      release()
    }
  }, [key])
  return held?.key === key ? held.node : undefined
}

/** Returns what a source of a node has, or what `selector` selects from it; `without` as long as there is no node. */
const useSource = (node, source, selector, isEqual, without) => {
  const subscribe = useCallback((callback) => (node ? source.watch(node, callback) : nothing()), [node])
  // An inline selector is new on every render, so the last selection must outlive it.
  const rendered = useRef()
  const [now, begin] = useMemo(() => [source.read, source.first].map((read) => {
    const keep = steady(isEqual, rendered.current?.node === node ? rendered.current?.selection : undefined)
    let last
    return () => {
      if (!node) return without
      const state = read(node)
      if (!selector) return state
      // React calls this often, and compares by reference: the same state gives the same value.
      if (!last || last.state !== state) last = { state, value: keep(selector(state)) }
      return last.value
    }
  }), [node, selector, isEqual])
  const value = useSyncExternalStore(subscribe, now, begin)
  useEffect(() => {
    rendered.current = selector && { node, selection: [value] }
  })
  return value
}

export const { useStatus, usePresence, usePending, useUndo, useConflux, useProvisional } = hooksFor(useSource)
export { Avatars, Cursors, useDocument, useShared, useSharedIds, useSharedItem } from './react-shared.js'
export { fromAtoms } from './jotai.js'
export { useView } from './react-view.js'
export { withFirstView } from './bindings.js'
