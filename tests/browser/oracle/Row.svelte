<script>
  let { todo = $bindable(), use, log } = $props()
  const todos = use('todos')
  $effect(() => log('row', todo.id, todo.text, todo.done))
  const action = () => ({ update: (at) => log('action', at.x) })
</script>

<li class:done={todo.done} use:action={todo.at}>
  <input type="checkbox" bind:checked={todo.done} />
  {todo.text} {todo.tags.join()} {todo.at.x} {todo.note}
  <button type="button" onclick={() => todos.current.splice(todos.current.indexOf(todo), 1)}>remove</button>
</li>
