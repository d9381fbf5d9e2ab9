// What the editors' apps share. Each one follows its editor's own guide, with the provider replaced.
import conflux from 'conflux-wasm'
import { ConfluxProvider } from 'conflux-wasm/yjs'
import { StrictMode, useEffect, useRef } from 'react'
import { createRoot } from 'react-dom/client'
import * as Y from 'yjs'

/** Shows the test the newest provider. */
export const watch = (provider) => (globalThis.provider = provider)

export const createProvider = (room, doc = new Y.Doc()) => {
  const channel = { name: 'websocket', url: globalThis.relay, room }
  return watch(new ConfluxProvider(conflux, doc, { channel, offline: true }))
}

/** Defines `show(isMounted)` for the test. */
export const mount = (Editor) => {
  const root = createRoot(document.querySelector('main'))
  globalThis.show = (isMounted) => root.render(<StrictMode>{isMounted && <Editor />}</StrictMode>)
  globalThis.show(true)
}

/** For an editor without a React component. `create(element)` returns its cleanup. */
export const mountInEffect = (create) =>
  mount(() => {
    const parent = useRef()
    useEffect(() => {
      const element = parent.current.appendChild(document.createElement('div'))
      element.style.height = '200px'
      const cleanup = create(element)
      return () => (cleanup(), element.remove())
    }, [])
    return <div ref={parent} />
  })
