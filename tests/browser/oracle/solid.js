import { useShared } from 'conflux-wasm/solid'
import {
  For,
  Index,
  Suspense,
  batch,
  createComponent,
  createEffect,
  createMemo,
  createResource,
  createSignal,
} from 'solid-js'
import h from 'solid-js/h'
import { render } from 'solid-js/web'
import { LETTERS, initial, updates } from './data.js'

export const mount = (target, { board, log, random }) => {
  const native = Object.fromEntries(
    Object.entries(initial()).map(([key, it]) => [key, createSignal(it)]),
  )
  const use = (key) => (board ? useShared(board, key) : native[key])

  let firstForm
  const Form = () => {
    const [form, setForm] = use('form')
    const [title, setTitle] = use('title')
    firstForm ??= form
    log('set during setup', setTitle(`${title()}!`), title())
    const field = (tag, name, { read = 'value', ...rest } = {}, ...children) =>
      h(
        tag,
        {
          ...rest,
          [read]: () => form()[name],
          onInput: (event) => setForm({ ...form(), [name]: event.target[read] }),
        },
        ...children,
      )
    return h(
      'div',
      title,
      field('input', 'text'),
      field('textarea', 'notes'),
      field('input', 'range', { type: 'range' }),
      field('input', 'isChecked', { type: 'checkbox', read: 'checked' }),
      field(
        'select',
        'option',
        {},
        LETTERS.map((it) => h('option', it)),
      ),
    )()
  }

  const App = () => {
    const [[count, setCount], [todos, setTodos], [, setForm]] = ['count', 'todos', 'form'].map(use)
    const [selected, select] = createSignal(todos()[0])
    const [isOpen, setOpen] = createSignal(true)
    const [double] = createResource(count, async (count) => 2 * count)
    const length = createMemo(() => todos().length)
    const [again] = use('count')
    createEffect(() => log('count', count(), again()))
    createEffect(() => log('length', length()))
    const common = updates({ count: setCount, todos: setTodos, form: setForm }, { random })
    const actions = {
      ...common,
      'same value': () => setTodos(todos()),
      batch: () => batch(() => log(common.count(), count(), again())),
      select: () => select(todos().at(-1)),
      'read after disposal': () => log('form', firstForm()),
      open: () => setOpen(!isOpen()),
    }
    const row = (todo) => {
      log('row', todo.id)
      return h('p', todo.text, () => `${todo === selected()}`)
    }
    return h(
      'div',
      Object.entries(actions).map(([name, run]) =>
        h('button', { type: 'button', onClick: (event) => run(event) }, name),
      ),
      h(For, { each: todos }, row),
      h(Index, { each: todos }, (todo) => h('i', () => todo().at.x)),
      h(
        Suspense,
        {},
        h('p', () => double()),
      ),
      () => isOpen() && createComponent(Form),
    )
  }
  return {
    idle: () => scheduler.yield(),
    data: () => Object.fromEntries(Object.entries(native).map(([key, [get]]) => [key, get()])),
    unmount: render(h(App), target),
  }
}
