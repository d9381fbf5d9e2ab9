import { submitText } from './feedback'
import type { Todo } from './methods'
import { node } from './store'

const form = document.createElement('form')
const input = form.appendChild(document.createElement('input'))
Object.assign(input, { ariaLabel: 'New to-do', placeholder: 'What needs doing?' })
form.appendChild(document.createElement('button')).append('Add')
const list = document.createElement('ul')
document.getElementById('app')?.append(form, list)

form.onsubmit = submitText((text) => node.perform('add', [text]))

function createItem(todo: Todo) {
  const item = document.createElement('li')
  const label = item.appendChild(document.createElement('label'))
  const checkbox = label.appendChild(document.createElement('input'))
  // `append` inserts text, so a to-do cannot inject HTML.
  label.append(todo.text)
  checkbox.type = 'checkbox'
  checkbox.checked = todo.done
  checkbox.onchange = () => node.perform('setDone', [todo.id, !todo.done])
  const button = item.appendChild(document.createElement('button'))
  button.append('×')
  button.ariaLabel = `Remove ${todo.text}`
  button.onclick = () => node.perform('remove', [todo.id])
  return item
}

function render() {
  list.replaceChildren(...node.getProvisionalState().map(createItem))
}

node.on('provisional', render)
render()
