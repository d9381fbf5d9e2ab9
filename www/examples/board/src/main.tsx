import { lazy, StrictMode, Suspense, useActionState } from 'react'
import { createRoot } from 'react-dom/client'
import { currentUser, login } from './session'
import './style.css'

const App = lazy(() => import('./App'))

const Page = () => {
  const [problem, submit, isPending] = useActionState(
    (_: string, form: FormData) =>
      login(form).then(
        () => '',
        (error) => error.message,
      ),
    '',
  )
  if (currentUser())
    return (
      <Suspense fallback={<p className="loading">Loading …</p>}>
        <App />
      </Suspense>
    )
  return (
    <form className="login" action={submit}>
      <h1>Planning board</h1>
      <label>
        Name{' '}
        <input name="user" autoFocus autoCapitalize="off" required placeholder="ann, ben or carl" />
      </label>
      <label>
        Password{' '}
        <input name="password" type="password" required placeholder="the same as the name" />
      </label>
      <button disabled={isPending}>Log in</button>
      <p role="alert">{problem}</p>
    </form>
  )
}

createRoot(document.getElementById('root') ?? document.body).render(
  <StrictMode>
    <Page />
  </StrictMode>,
)
