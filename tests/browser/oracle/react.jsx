import { useShared } from 'conflux-wasm/react'
import {
  Suspense,
  createContext,
  lazy,
  memo,
  useContext,
  useDeferredValue,
  useEffect,
  useLayoutEffect,
  useMemo,
  useState,
  useTransition,
} from 'react'
import { flushSync } from 'react-dom'
import { hydrateRoot } from 'react-dom/client'
import { renderToString } from 'react-dom/server'
import { IGNORE_CALLS, LETTERS, initial, updates } from './data.js'

export const mount = (target, { board, log, random }) => {
  const data = {}
  const useKey = (key) => {
    const state = board ? useShared(board, key) : useState(() => initial()[key])
    useEffect(() => log('changed', key), state)
    data[key] = state[0]
    return state
  }
  const useCommits = (...what) => useEffect(() => log('commit', ...what))
  const Count = createContext()
  const Late = lazy(async () => ({ default: () => <p>{useContext(Count)}</p> }))

  const Row = memo(({ todo, setTodos }) => {
    useCommits('row', todo.id)
    const toggle = () =>
      setTodos((all) => all.map((it) => (it === todo ? { ...it, done: !it.done } : it)))
    return (
      <label>
        <input type="checkbox" checked={todo.done} onChange={toggle} />
        {todo.text} {todo.at.x}
      </label>
    )
  })

  const Form = memo(({ form, setForm }) => {
    useCommits('form')
    const set = (name, read) => (event) => setForm({ ...form, [name]: read(event.target) })
    const field = (name, read = (it) => it.value) => ({
      value: form[name],
      onChange: set(name, read),
    })
    const options = LETTERS.map((it) => <option key={it}>{it}</option>)
    return (
      <>
        <input {...field('text')} />
        <textarea {...field('notes')} />
        <input type="number" {...field('number', (it) => it.valueAsNumber)} />
        <input type="range" {...field('range')} />
        <input type="date" {...field('day')} />
        <input
          type="checkbox"
          checked={form.isChecked}
          onChange={set('isChecked', (it) => it.checked)}
        />
        {LETTERS.map((it) => (
          <input key={it} type="radio" {...field('radio')} value={it} checked={form.radio === it} />
        ))}
        <select {...field('option')}>{options}</select>
        <select
          multiple
          {...field('options', (it) => Array.from(it.selectedOptions, ({ value }) => value))}
        >
          {options}
        </select>
      </>
    )
  })

  /** Like dnd-kit, it calls the app from an effect, and expects both updates in one render. */
  const Library = ({ request, onRequest, count }) => {
    const [handled, setHandled] = useState(0)
    useEffect(() => {
      if (request === handled) return
      onRequest()
      setHandled(request)
    }, [request])
    useCommits('library', handled, count)
  }

  const Measure = ({ setTitle }) => void useLayoutEffect(() => setTitle((title) => `${title}!`), [])

  const App = () => {
    const [count, setCount] = useKey('count')
    const [title, setTitle] = useKey('title')
    const [todos, setTodos] = useKey('todos')
    const [form, setForm] = useKey('form')
    const [selected, select] = useState(todos[0])
    const [request, setRequest] = useState(0)
    const [isOpen, setOpen] = useState(false)
    const [isPending, startTransition] = useTransition()
    const common = useMemo(
      () => updates({ count: setCount, todos: setTodos, form: setForm }, { random }),
      [],
    )
    useCommits('app', count, request, isPending, useDeferredValue(title))
    const later = (run) => () => scheduler.postTask(run)
    const actions = {
      ...common,
      'same value': () => setTodos(todos),
      'stale value': () => [1, 2].forEach(() => setCount(count + 1)),
      select: () => select(todos.at(-1)),
      transition() {
        log(IGNORE_CALLS)
        startTransition(() => setCount(count + 1))
      },
      'from a task': later(() => [setCount(count + 1), setRequest(request + 1)]),
      'from an effect': () => setRequest(request + 1),
      flushSync: () =>
        log(
          flushSync(() => setCount(count + 1)),
          target.textContent,
        ),
      open: () => startTransition(() => setOpen(!isOpen)),
    }
    return (
      <Count.Provider value={count}>
        <input value={title} onChange={(event) => setTitle(event.target.value)} />
        {Object.entries(actions).map(([name, run]) => (
          <button type="button" key={name} onClick={run}>
            {name}
          </button>
        ))}
        {todos.map((todo) => (
          <Row key={todo.id} todo={todo} setTodos={setTodos} />
        ))}
        <p>
          {count} {todos.indexOf(selected)}
        </p>
        <Form form={form} setForm={setForm} />
        <Library request={request} onRequest={common.count} count={count} />
        <Suspense>
          {isOpen && (
            <>
              <Late />
              <Measure setTitle={setTitle} />
            </>
          )}
        </Suspense>
      </Count.Provider>
    )
  }

  target.innerHTML = renderToString(<App />)
  const root = hydrateRoot(target, <App />)
  return { idle, data: () => data, unmount: () => root.unmount() }
}

/** React's tasks all have a higher priority. */
const idle = () => scheduler.postTask(() => {}, { priority: 'background' })
