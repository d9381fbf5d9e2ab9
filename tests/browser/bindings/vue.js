import { Transition, createApp, createSSRApp, h, ref, watchEffect } from 'vue'
import { useConflux, useNode, useProvisional } from 'conflux-wasm/vue'

export const field = (target, { node, probe, isEqual, write }) =>
  createApp({
    setup() {
      const title = useProvisional(node, (state) => state.title)
      const selection = useConflux(node, (state) => [state.note], isEqual)
      const step = ref(0)
      probe.transition = () => step.value++
      watchEffect(() => probe.selected(selection.value))
      return () => [
        h('input', { value: title.value, onInput: (event) => write(event.target.value) }),
        h(Transition, { mode: 'out-in' }, () =>
          h('output', { key: step.value }, `${step.value}:${title.value}`),
        ),
      ]
    },
  }).mount(target)

export const link = (target, { node }) =>
  createSSRApp({
    setup() {
      const note = useConflux(node, (state) => state.note)
      return () => h('a', { href: `#${note.value}`, class: note.value }, note.value)
    },
  }).mount(target)

export const editor = (target, { probe, open, save, timeout }) =>
  createApp({
    setup() {
      const room = ref('a')
      const node = useNode(
        () => open(room.value),
        () => [room.value],
        { timeout },
      )
      const note = useConflux(node, (state) => state.note)
      probe.go = (next) => (room.value = next)
      watchEffect(() => probe.saw(room.value, node.value, note.value), { flush: 'sync' })
      return () => h('input', { onBlur: (event) => save(node.value, event.target.value) })
    },
  }).mount(target)
