import { useNode, useProvisional } from 'conflux-wasm/react'
import { StrictMode, createElement as h, useSyncExternalStore } from 'react'
import { createRoot } from 'react-dom/client'
import { handlers, open, route, select } from './model.js'

const watchRoute = (callback) => {
  addEventListener('hashchange', callback)
  return () => removeEventListener('hashchange', callback)
}

const Editor = () => {
  const name = useSyncExternalStore(watchRoute, route)
  const node = useNode(() => open(name), [name])
  const shown = useProvisional(node, select)
  const on = handlers(() => node)
  return (
    shown &&
    h(
      'main',
      { id: name },
      h('input', { id: 'title', value: shown.title, onChange: on.title }),
      h('input', { id: 'note', onBlur: on.note }),
      h('textarea', { value: shown.body, onChange: on.body }),
      on.buttons.map(([id, onClick]) => h('button', { id, key: id, onClick }, id)),
      h('p', null, shown.items.join(' ')),
    )
  )
}
createRoot(document.querySelector('div')).render(h(StrictMode, null, h(Editor)))
