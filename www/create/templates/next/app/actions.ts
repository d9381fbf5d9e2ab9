'use server'
import { redirect } from 'next/navigation'
import { MAX_PUBLISHED, addDocument, claimPublication } from '@/lib/db'
import { NO_LOGIN, hasLogin } from '@/lib/login'
import { rooms } from '@/lib/rooms'
import { getSession, replaceSession } from '@/lib/session'

// Each login is a new user, so nobody can log in as somebody else.
export async function logIn(form: FormData) {
  if (!hasLogin) throw new Error(NO_LOGIN)
  await replaceSession({ sub: crypto.randomUUID(), name: String(form.get('name')).slice(0, 40) })
}

export async function logOut() {
  await replaceSession()
}

export async function createDocument(form: FormData) {
  const { user } = await getSession()
  if (!user) redirect('/')
  redirect(`/documents/${await addDocument(user, String(form.get('title')).slice(0, 100))}`)
}

// Returns why the document cannot be published, if it cannot.
export async function publish(id: string) {
  const { user } = await getSession()
  if (!user || !(await claimPublication(user, id)))
    return `You can publish only your own documents, and ${MAX_PUBLISHED} at most.`
  // This call has the server's rights, so the method's name must not come from the request.
  await rooms.perform(id, 'publish', [], { as: user, idempotencyKey: 'publish' })
}
