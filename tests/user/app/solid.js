import { useNode, useProvisional } from 'conflux-wasm/solid'
import { createSignal } from 'solid-js'
import h from 'solid-js/h'
import { render } from 'solid-js/web'
import { handlers, open, route, select } from './model.js'

const [name, setName] = createSignal(route())
addEventListener('hashchange', () => setName(route()))

const Editor = () => {
  const node = useNode(() => open(name()), name)
  const shown = useProvisional(node, select)
  const on = handlers(node)
  return h(
    'main',
    { id: () => shown() && name() },
    h('input', { id: 'title', value: () => shown()?.title ?? '', onInput: on.title }),
    h('input', { id: 'note', onBlur: on.note }),
    h('textarea', { value: () => shown()?.body ?? '', onInput: on.body }),
    on.buttons.map(([id, onClick]) => h('button', { id, onClick }, id)),
    h('p', () => shown()?.items.join(' ')),
  )
}
render(h(Editor), document.querySelector('div'))
