import type { NextRequest } from 'next/server'
import { roleOf } from '@/lib/db'
import { rooms } from '@/lib/rooms'
import { getSession } from '@/lib/session'

// A page calls this when it connects, and about every ten minutes after that.
export async function POST(request: NextRequest) {
  const { user } = await getSession()
  if (!user) return new Response(null, { status: 401 })
  const room = request.nextUrl.searchParams.get('room') ?? ''
  const role = await roleOf(user, room)
  if (!role) return new Response(null, { status: 403 })
  return new Response(await rooms.token(room, { ...user, role }))
}
