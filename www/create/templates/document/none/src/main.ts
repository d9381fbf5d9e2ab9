import { board } from './board'
import { type Todo, newId } from './rules'

const form = document.createElement('form')
const input = form.appendChild(document.createElement('input'))
Object.assign(input, { ariaLabel: 'New to-do', placeholder: 'What needs doing?', required: true })
form.appendChild(document.createElement('button')).append('Add')
const list = document.createElement('ul')
document.getElementById('app')?.append(form, list)

form.onsubmit = (event) => {
  event.preventDefault()
  board.perform('add', [newId(), input.value])
  form.reset()
}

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
  const { todos } = board.get()
  // `subscribe` also calls back when only the status has changed.
  if (todos !== shown) list.replaceChildren(...todos.map(createItem))
  shown = todos
}

board.subscribe(render)
render()
