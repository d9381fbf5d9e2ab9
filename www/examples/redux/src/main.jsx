import { StrictMode, Suspense, lazy, useSyncExternalStore } from 'react'
import { createRoot } from 'react-dom/client'
import { Provider, useSelector } from 'react-redux'
import { PersistGate } from 'redux-persist/es/integration/react'
import TodosPage from './TodosPage.jsx'
import { toast } from './reducer.js'
import { persistor, store } from './store.js'

const NotesPage = lazy(() => import('./NotesPage.jsx'))

const watchRoute = (changed) => {
  addEventListener('hashchange', changed)
  return () => removeEventListener('hashchange', changed)
}

const App = () => {
  const isNotes = useSyncExternalStore(watchRoute, () => location.hash === '#notes')
  const message = useSelector(toast.selectSlice)
  return (
    <>
      <nav>
        <a href="#todos" aria-current={!isNotes}>
          To do
        </a>
        <a href="#notes" aria-current={isNotes}>
          Notes
        </a>
      </nav>
      <Suspense key={isNotes}>{isNotes ? <NotesPage /> : <TodosPage />}</Suspense>
      <p role="status">{message}</p>
    </>
  )
}

createRoot(document.getElementById('root')).render(
  <StrictMode>
    <Provider store={store}>
      <PersistGate persistor={persistor}>
        <App />
      </PersistGate>
    </Provider>
  </StrictMode>,
)
