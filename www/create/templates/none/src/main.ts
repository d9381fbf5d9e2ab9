import type { Todo } from './methods'
import { node } from './store'

const app = document.getElementById('app')!
app.innerHTML = `
  <form>
    <input aria-label="New to-do" placeholder="What needs doing?" required />
    <button>Add</button>
  </form>
  <ul></ul>`
const form = app.querySelector('form')!
const input = app.querySelector('input')!
const list = app.querySelector('ul')!

form.onsubmit = (event) => {
  event.preventDefault()
  node.perform('add', [input.value])
  form.reset()
}

function createItem(todo: Todo) {
  const item = document.createElement('li')
  item.innerHTML = '<label><input type="checkbox" /></label><button>×</button>'
  // `append` inserts text, so a to-do cannot inject HTML.
  item.querySelector('label')!.append(todo.text)
  const checkbox = item.querySelector('input')!
  checkbox.checked = todo.done
  checkbox.onchange = () => node.perform('setDone', [todo.id, !todo.done])
  const button = item.querySelector('button')!
  button.ariaLabel = `Remove ${todo.text}`
  button.onclick = () => node.perform('remove', [todo.id])
  return item
}

function render() {
  list.replaceChildren(...node.getProvisionalState().map(createItem))
}

node.on('provisional', render)
render()
