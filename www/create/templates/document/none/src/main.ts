import { avatars, cursors } from 'conflux-wasm/shared'
import { bindText } from 'conflux-wasm/text'
import { board } from './board'
import { submitText } from './feedback'
import { type Todo, newId } from './rules'

const app = document.querySelector('main')!
app.innerHTML = `
  <header>
    <div id="avatars"></div>
    <button id="undo">Undo</button>
    <button id="redo">Redo</button>
  </header>
  <form>
    <input aria-label="New to-do" placeholder="What needs doing?" />
    <button>Add</button>
  </form>
  <ul></ul>
  <textarea aria-label="Notes" placeholder="Shared notes"></textarea>`
const undo = app.querySelector<HTMLButtonElement>('#undo')!
const redo = app.querySelector<HTMLButtonElement>('#redo')!
const form = app.querySelector('form')!
const list = app.querySelector('ul')!

cursors(app, { of: board })
avatars(app.querySelector<HTMLElement>('#avatars')!, { of: board })
bindText(app.querySelector('textarea')!, board, 'notes')
undo.onclick = board.undo
redo.onclick = board.redo
form.onsubmit = submitText((text) => board.perform('add', [newId(), text]))

const toggle = (id: string) =>
  board.set('todos', (todos) =>
    todos.map((todo) => (todo.id === id ? { ...todo, done: !todo.done } : todo)),
  )
const remove = (id: string) => board.set('todos', (todos) => todos.filter((todo) => todo.id !== id))

function createItem(todo: Todo) {
  const item = document.createElement('li')
  const label = item.appendChild(document.createElement('label'))
  const checkbox = label.appendChild(document.createElement('input'))
  // `append` inserts text, so a to-do cannot inject HTML.
  label.append(todo.text)
  checkbox.type = 'checkbox'
  checkbox.checked = todo.done
  checkbox.onchange = () => toggle(todo.id)
  const button = item.appendChild(document.createElement('button'))
  button.append('×')
  button.ariaLabel = `Remove ${todo.text}`
  button.onclick = () => remove(todo.id)
  return item
}

let shown: Todo[] | undefined
function render() {
  undo.disabled = !board.status().canUndo
  redo.disabled = !board.status().canRedo
  const { todos } = board.get()
  // `subscribe` also calls back when only the status has changed.
  if (todos !== shown) list.replaceChildren(...todos.map(createItem))
  shown = todos
}

board.subscribe(render)
render()
