import Link from 'next/link'
import { documentsOf } from '@/lib/db'
import { getSession } from '@/lib/session'
import { createDocument } from './actions'
import { LogIn } from './login'

export default async function Page() {
  const { user } = await getSession()
  if (!user) return <LogIn />
  const documents = await documentsOf(user)
  return (
    <>
      <h1>Your documents</h1>
      <form action={createDocument}>
        <input
          name="title"
          aria-label="New document"
          placeholder="New document"
          maxLength={100}
          required
        />
        <button>Create</button>
      </form>
      <nav>
        {documents.map(({ id, title }) => (
          <Link key={id} href={`/documents/${id}`}>
            {title || 'Untitled'}
          </Link>
        ))}
      </nav>
    </>
  )
}
