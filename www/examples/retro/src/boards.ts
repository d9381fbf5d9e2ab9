import { type Authorize, type Server, deleteRoom, revokeAccess } from 'conflux-wasm/server'
import type { DocumentMethods } from 'conflux-wasm/shared'
import express, { type ErrorRequestHandler, type Request } from 'express'
import { z } from 'zod'
import type { Entry } from './directory'
import type { Card, initial } from './state'

const Title = z.string().trim().min(1, 'Enter a title').max(100, 'That title is too long')
const Role = z.enum(['editor', 'viewer'])
const Membership = z.object({ user: z.string().min(1), role: Role.nullable() })

let server: Server
const roomOf = (id: string) => `retro-${id}`
const userOf = (request: Request) => request.session.user!
const change = (method: string, ...args: unknown[]) => server.perform('directory', method, args)
const refusal = (status: number, message: string) => Object.assign(new Error(message), { status })

async function boardsOf(request: Request) {
  const boards: Entry[] = (await server.read('directory')).state.boards
  return boards.flatMap(({ id, title, members }) => {
    const role = members.find((member) => member.id === userOf(request))?.role
    return role ? { id, title, role, members } : []
  })
}

async function boardOf(request: Request, role?: 'owner') {
  const board = (await boardsOf(request)).find(({ id }) => id === request.params.id)
  if (!board) throw refusal(404, 'This link is not valid, or you have no access')
  if (role && board.role !== role) throw refusal(403, 'Only the owner can do that')
  return board
}

// Only a board's room gets a role, so no page can open the directory.
export const authorize: Authorize = async (request: Request, room) => {
  if (!userOf(request)) return null
  const board = (await boardsOf(request)).find(({ id }) => roomOf(id) === room)
  const role = board && (board.role === 'viewer' ? 'read' : 'write')
  return { sub: userOf(request), name: userOf(request), role, claims: { history: true } }
}

export const serverMethods = {
  fill: (columns: Record<string, Card[]>) => ({ columns }),
  dropBallot(user: string) {
    const { [user]: ballot, ...ballots } = this.getState().ballots
    return ballot ? { ballots } : null
  },
} satisfies DocumentMethods<typeof initial>

async function copy(from: string, to: string, user: string) {
  const { columns } = (await server.read(from)).state
  await server.perform(to, 'fill', [columns], { as: { sub: user, name: user } })
  const cards = Object.values<Card[]>(columns).flat()
  for (const id of new Set(cards.flatMap(({ image }) => image?.id ?? []))) {
    const path = (room: string) => `/api/rooms/${room}/files/${encodeURIComponent(id)}`
    const file = await server.fetch(path(from))
    const body = await file.arrayBuffer()
    if (file.status === 404) throw refusal(409, 'An image has not finished uploading')
    if (file.status === 410) continue // removed
    const result = file.ok ? await server.fetch(path(to), { method: 'PUT', body }) : file
    if (!result.ok) throw new Error(`Copying the file ${id} failed with ${result.status}`)
  }
}

const api = express.Router().use(express.json(), (request, response, next) => {
  response.set('cache-control', 'no-store')
  if (!userOf(request)) throw refusal(401, 'Log in first')
  // A form on another site cannot send JSON.
  if (request.method === 'POST' && !request.is('json')) throw refusal(415, 'Send JSON')
  next()
})

api.get('/', async (request, response) => response.json(await boardsOf(request)))

api.post(['/', '/:id/duplicate'], async (request, response) => {
  const original = request.params.id ? await boardOf(request) : null
  const [id, title] = [crypto.randomUUID(), Title.parse(request.body.title)]
  try {
    if (original) await copy(roomOf(original.id), roomOf(id), userOf(request))
  } catch (error) {
    await deleteRoom(server, roomOf(id))
    throw error
  }
  await change('create', id, title, userOf(request)) // last, so that only a whole copy is listed
  response.json({ id })
})

api.patch('/:id', async (request, response) => {
  const { id } = await boardOf(request, 'owner')
  await change('rename', id, Title.parse(request.body?.title))
  response.json({ id })
})

api.delete('/:id', async (request, response) => {
  const { id } = await boardOf(request, 'owner')
  await deleteRoom(server, roomOf(id)) // first, so that the owner can retry after a crash
  await change('remove', id)
  response.json({ id })
})

api.post('/:id/invitations', async (request, response) => {
  const { id } = await boardOf(request, 'owner')
  const token = crypto.randomUUID()
  await change('invite', id, token, Role.parse(request.body.role))
  response.json({ link: `/join/${id}#${token}` })
})

api.post('/:id/join', async (request, response) => {
  await change('join', request.params.id, z.string().parse(request.body.token), userOf(request))
  response.json(await boardOf(request))
})

api.patch('/:id/members', async (request, response) => {
  const { id } = await boardOf(request, 'owner')
  const { user, role } = Membership.parse(request.body)
  if (user === userOf(request)) throw refusal(400, "The owner's role cannot change")
  await change('setRole', id, user, role) // first, or `authorize` would let the user back in
  await revokeAccess(server, roomOf(id), user)
  if (role !== 'editor') await server.perform(roomOf(id), 'dropBallot', [user])
  response.json({ id })
})

const sendError: ErrorRequestHandler = (error, _request, response, next) => {
  if (error instanceof z.ZodError) error = refusal(400, error.issues[0].message)
  if (error.status) response.status(error.status).json({ error: error.message })
  else next(error)
}

export function boardRoutes(started: Server) {
  server = started
  return express.Router().use('/api/boards', api, sendError)
}
