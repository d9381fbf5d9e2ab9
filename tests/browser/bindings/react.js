import { StrictMode, createElement as h, startTransition, useEffect, useState } from 'react'
import { createRoot, hydrateRoot } from 'react-dom/client'
import { useConflux, useNode, useProvisional, useStatus } from 'conflux-wasm/react'

/**
 * Shared with the Redux column. `use` returns the title, a selection and a function that writes the
 * title.
 */
export const Field = ({ use, probe }) => {
  const [title, selection, write] = use()
  const [step, setStep] = useState(0)
  const [, setCopy] = useState()
  probe.transition = () => startTransition(() => setStep(1))
  useEffect(() => {
    probe.selected(selection)
    setCopy(selection)
  }, [selection])
  return h(
    'div',
    null,
    h('input', { value: title, onChange: (event) => write(event.target.value) }),
    h('output', null, `${step}:${title}`),
  )
}

export const field = (target, { node, ...props }) => {
  const use = () => [
    useProvisional(node, (state) => state.title),
    useConflux(node, (state) => [state.note], props.isEqual),
    props.write,
  ]
  createRoot(target).render(h(Field, { use, ...props }))
}

export const link = (target, { node }) => {
  const Link = () => {
    const note = useConflux(node, (state) => state.note)
    return h('a', { href: `#${note}`, className: note }, note)
  }
  hydrateRoot(target, h(Link))
}

export const editor = (target, { probe, open, save, timeout }) => {
  const Editor = () => {
    const [room, setRoom] = useState('a')
    const node = useNode(() => open(room), [room], { timeout })
    const note = useConflux(node, (state) => state.note)
    probe.go = setRoom
    useEffect(() => void probe.saw(room, node, note))
    return h('input', { onBlur: (event) => save(node, event.target.value) })
  }
  createRoot(target).render(h(StrictMode, null, h(Editor)))
}

/**
 * Resolves with how often a transition renders a slow row while performs commit. React renders it
 * again if it has to block.
 */
export const slowTransition = (target, { node, write }) =>
  new Promise((resolve) => {
    let renders = 0
    const Row = () => {
      useStatus(node)
      renders += 1
      queueMicrotask(() => write(`${renders}`))
      // Longer than React's time slice, so that it yields after each row.
      for (const end = performance.now() + 6; performance.now() < end;);
      return null
    }
    const Page = () => {
      const [length, setLength] = useState(0)
      useEffect(
        () => (length ? resolve(renders / length) : startTransition(() => setLength(10))),
        [length],
      )
      return Array.from({ length }, (_, key) => h(Row, { key }))
    }
    createRoot(target).render(h(Page))
  })
