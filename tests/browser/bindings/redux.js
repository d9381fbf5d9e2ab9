import { createElement as h } from 'react'
import { createRoot, hydrateRoot } from 'react-dom/client'
import { Provider, useSelector } from 'react-redux'
import { combineReducers, legacy_createStore } from 'redux'
import { actionRejected, confluxEnhancer } from 'conflux-wasm/redux'
import { Field } from './react.js'

export const field = (target, { store, ...props }) => {
  const write = (title) => store.dispatch({ type: 'doc/set', title })
  const use = () => [
    useSelector(({ doc }) => doc.title),
    useSelector(({ doc }) => [doc.note], props.isEqual),
    write,
  ]
  createRoot(target).render(h(Provider, { store }, h(Field, { use, ...props })))
}

export const link = (target, { store }) => {
  const Link = () => {
    const note = useSelector(({ doc }) => doc.note)
    return h('a', { href: `#${note}`, className: note }, note)
  }
  hydrateRoot(target, h(Provider, { store, serverState: { doc: { note: 'first' } } }, h(Link)))
}

export const enhanced = (conflux, options, onRejected) => {
  const errors = (_, action) =>
    actionRejected.match(action) ? onRejected(action.payload.action) : null
  return legacy_createStore(
    combineReducers({ ...options.shared, errors }),
    confluxEnhancer(conflux, options),
  )
}

export const editor = (target, { probe, store, open }) => {
  probe.go = (room) => probe.saw(room, open(room), store.getState().doc.note)
  probe.go('a')
  createRoot(target).render(
    h('input', {
      onBlur: (event) => store.dispatch({ type: 'doc/save', text: event.target.value }),
    }),
  )
}
