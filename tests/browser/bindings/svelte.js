import { hydrate, mount } from 'svelte'
import Editor from './Editor.svelte'
import Field from './Field.svelte'
import Link from './Link.svelte'

export const field = (target, props) => mount(Field, { target, props })
export const link = (target, props) => hydrate(Link, { target, props, recover: false })
export const editor = (target, props) => mount(Editor, { target, props })
