// The app's own database, which Next.js and the room server both use.
import { type Client, type InValue, createClient } from '@libsql/client'
import type { User } from './session'

export const MAX_PUBLISHED = 3

const url = process.env.DATABASE_URL ?? 'file:app.db'
if (!url.trim()) throw new Error('DATABASE_URL is empty: set it, or remove it')
let client: Client | undefined

async function query(sql: string, ...args: InValue[]) {
  if (!client) {
    const opened = createClient({ url, timeout: 5000 })
    await opened.execute(`CREATE TABLE IF NOT EXISTS documents (
      id TEXT PRIMARY KEY, owner TEXT, title TEXT, log_index INTEGER DEFAULT 0, published INTEGER DEFAULT 0)`)
    await opened.execute(`CREATE TABLE IF NOT EXISTS sessions (
      id TEXT PRIMARY KEY, sub TEXT, name TEXT, expires INTEGER)`)
    client = opened
  }
  return (await client.execute({ sql, args })).rows
}

export async function addSession({ sub, name }: User, expires: number) {
  const id = crypto.randomUUID()
  await query('INSERT INTO sessions VALUES (?, ?, ?, ?)', id, sub, name, expires)
  return id
}

export async function userOf(session: string): Promise<User | undefined> {
  const sql = 'SELECT sub, name FROM sessions WHERE id = ? AND expires > ?'
  const row = (await query(sql, session, Date.now())).at(0)
  return row && { sub: String(row.sub), name: String(row.name) }
}

export const deleteSession = (id: string) =>
  query('DELETE FROM sessions WHERE id = ? OR expires <= ?', id, Date.now())

export async function addDocument(user: User, title: string) {
  const id = crypto.randomUUID()
  await query('INSERT INTO documents (id, owner, title) VALUES (?, ?, ?)', id, user.sub, title)
  return id
}

export async function documentsOf(user: User) {
  const rows = await query('SELECT id, title FROM documents WHERE owner = ?', user.sub)
  return rows.map(({ id, title }) => ({ id: String(id), title: String(title) }))
}

export async function titleOf(id: string) {
  const rows = await query('SELECT title FROM documents WHERE id = ?', id)
  return rows.at(0)?.title?.toString()
}

// The index keeps a late write from replacing a newer one.
export const saveTitle = (id: string, title: string, index: number) =>
  query(
    'UPDATE documents SET title = ?, log_index = ? WHERE id = ? AND log_index < ?',
    title,
    index,
    id,
    index,
  )

// Every user who has a document's link may edit it. Put your own permissions here.
export async function roleOf(user: User, id: string): Promise<'read' | 'write' | null> {
  return (await titleOf(id)) === undefined ? null : 'write'
}

// One statement, so that two requests cannot both take the last place. Repeating it changes nothing.
export async function claimPublication(user: User, id: string) {
  const sql = `UPDATE documents SET published = 1 WHERE id = ? AND owner = ?
    AND (published OR (SELECT sum(published) FROM documents WHERE owner = ?) < ?) RETURNING id`
  return (await query(sql, id, user.sub, user.sub, MAX_PUBLISHED)).length > 0
}
