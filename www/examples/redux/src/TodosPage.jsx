import { useDispatch, useSelector } from 'react-redux'
import { AddForm } from './AddForm.jsx'
import { api, hideDone } from './reducer.js'
import { add, clearDone, selectAll, selectOpen, todos } from './todos.js'

export default function TodosPage() {
  const dispatch = useDispatch()
  const all = useSelector(selectAll)
  const open = useSelector(selectOpen)
  const hide = useSelector(hideDone.selectSlice)
  const { data: suggestions = [] } = api.useSuggestionsQuery()
  return (
    <>
      <AddForm label="What needs doing?" onAdd={(text) => dispatch(add(text))} />
      <aside>
        {suggestions.map((text) => (
          <button key={text} onClick={({ detail }) => detail < 2 && dispatch(add(text))}>
            {text}
          </button>
        ))}
      </aside>
      <ul>
        {all
          .filter(({ done }) => !(hide && done))
          .map(({ id, text, done }) => (
            <li key={id}>
              <label>
                <input
                  type="checkbox"
                  checked={done}
                  onChange={() => dispatch(todos.actions.updated({ id, changes: { done: !done } }))}
                />
                <span>{text}</span>
              </label>
            </li>
          ))}
      </ul>
      <footer>
        {open} open
        <button onClick={() => dispatch(hideDone.actions.toggled())}>
          {hide ? 'Show' : 'Hide'} what is done
        </button>
        <button onClick={() => dispatch(clearDone())}>Clear what is done</button>
      </footer>
    </>
  )
}
