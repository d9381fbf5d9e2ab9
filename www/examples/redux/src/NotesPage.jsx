import { useDispatch, useSelector } from 'react-redux'
import { AddForm } from './AddForm.jsx'
import { notes } from './notes.js'
import { reducer } from './reducer.js'

const { selectSlice } = notes.injectInto(reducer)

export default function NotesPage() {
  const dispatch = useDispatch()
  const list = useSelector(selectSlice)
  return (
    <>
      <AddForm label="Write a note" onAdd={(text) => dispatch(notes.actions.added(text))} />
      <ul>
        {list.map((text, i) => (
          <li key={i}>
            <p>{text}</p>
          </li>
        ))}
      </ul>
    </>
  )
}
