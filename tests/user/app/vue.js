import { useNode, useProvisional } from 'conflux-wasm/vue'
import { createApp, h, ref } from 'vue'
import { handlers, open, route, select } from './model.js'

const name = ref(route())
addEventListener('hashchange', () => (name.value = route()))

createApp({
  setup() {
    const node = useNode(
      () => open(name.value),
      () => name.value,
    )
    const shown = useProvisional(node, select)
    const on = handlers(() => node.value)
    return () =>
      shown.value &&
      h('main', { id: name.value }, [
        h('input', { id: 'title', value: shown.value.title, onInput: on.title }),
        h('input', { id: 'note', onBlur: on.note }),
        h('textarea', { value: shown.value.body, onInput: on.body }),
        on.buttons.map(([id, onClick]) => h('button', { id, onClick }, id)),
        h('p', shown.value.items.join(' ')),
      ])
  },
}).mount('div')
