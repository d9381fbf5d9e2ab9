// React hooks for nodes. All components of one render see the same state, and a component renders again only when what it
// selects from the state has changed.
import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import { hooksFor, steady } from './bindings.js'

const nothing = () => () => {}

/**
 * Returns a node that `make` makes when the component is there, and closes it when the component goes or one of `keys`
 * changes. Until then, and on a server, returns `undefined`.
 */
export const useNode = (make, keys = []) => {
  const [node, setNode] = useState()
  // Not while React renders: it may do that twice, or for nothing, and nobody would close the node.
  useEffect(() => {
    const made = make()
    setNode(made)
    return () => {
      setNode(undefined)
      made.close()
    }
  }, keys)
  return node
}

/** Returns what a source of a node has, or what `selector` selects from it; `without` as long as there is no node. */
const useSource = (node, source, selector, isEqual, without) => {
  const subscribe = useCallback((callback) => (node ? source.watch(node, callback) : nothing()), [node])
  const [now, begin] = useMemo(() => [source.read, source.first].map((read) => {
    const keep = steady(isEqual)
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
  return useSyncExternalStore(subscribe, now, begin)
}

export const { useStatus, usePresence, useUndo, useConflux, useProvisional } = hooksFor(useSource)
