// Written with the calls that Solid's compiler emits. tests/packaging/fields.test.mjs uses the
// compiler itself.
import {
  Suspense,
  createComponent,
  createComputed,
  createEffect,
  createSignal,
  startTransition,
} from 'solid-js'
import {
  className,
  effect,
  getNextElement,
  hydrate,
  insert,
  render,
  setAttribute,
  template,
} from 'solid-js/web'
import { useConflux, useNode, useProvisional } from 'conflux-wasm/solid'

export const field = (target, { node, probe, isEqual, write }) =>
  render(() => {
    const title = useProvisional(node, (state) => state.title)
    const selection = useConflux(node, (state) => [state.note], isEqual)
    const [step, setStep] = createSignal(0)
    probe.transition = () => startTransition(() => setStep(1))
    createEffect(() => probe.selected(selection()))
    const [input, output] = ['input', 'output'].map((tag) => document.createElement(tag))
    input.oninput = () => write(input.value)
    effect(() => (input.value = title()))
    insert(output, () => `${step()}:${title()}`)
    return createComponent(Suspense, { children: [input, output] })
  }, target)

export const link = (target, { node }) => {
  globalThis._$HY = { events: [], completed: new WeakSet(), r: {} }
  hydrate(() => {
    const note = useConflux(node, (state) => state.note)
    const a = getNextElement(template('<a>'))
    insert(a, note)
    effect(() => {
      setAttribute(a, 'href', `#${note()}`)
      className(a, note())
    })
    return a
  }, target)
}

export const editor = (target, { probe, open, save, timeout }) =>
  render(() => {
    const [room, setRoom] = createSignal('a')
    const node = useNode(
      () => open(room()),
      () => [room()],
      { timeout },
    )
    const note = useConflux(node, (state) => state.note)
    probe.go = setRoom
    createComputed(() => probe.saw(room(), node(), note()))
    return Object.assign(document.createElement('input'), {
      onblur: (event) => save(node(), event.target.value),
    })
  }, target)
