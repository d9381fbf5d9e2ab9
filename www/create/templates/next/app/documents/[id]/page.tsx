import { notFound } from 'next/navigation'
import { LogIn } from '@/app/login'
import { roleOf } from '@/lib/db'
import { rooms, url } from '@/lib/rooms'
import { getSession } from '@/lib/session'
import { Document } from './document'

export default async function Page({ params }: PageProps<'/documents/[id]'>) {
  const { id } = await params
  const { user } = await getSession()
  if (!user) return <LogIn />
  if (!(await roleOf(user, id))) notFound()
  return <Document room={id} url={url} user={user} first={await rooms.read(id)} />
}
