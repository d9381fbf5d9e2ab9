// Keeps the sessions of express-session in Node.js's own SQLite, so that they outlast a restart.
import { mkdirSync, writeFileSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { callbackify } from 'node:util'
import session, { type SessionData } from 'express-session'

// Conflux's plugin keeps Vite from serving this folder.
const file = 'conflux-data/sessions.sqlite'
if (mkdirSync('conflux-data', { recursive: true, mode: 0o700 }))
  writeFileSync('conflux-data/.gitignore', '*\n')
writeFileSync(file, '', { flag: 'a', mode: 0o600 })

const db = new DatabaseSync(file, { timeout: 5000 })
db.exec('CREATE TABLE IF NOT EXISTS sessions (id TEXT PRIMARY KEY, data TEXT, expires INTEGER)')
const sql = db.createTagStore()

class SqliteStore extends session.Store {
  get = callbackify(async (id: string) => {
    const row = sql.get`SELECT data FROM sessions WHERE id = ${id} AND expires > ${Date.now()}`
    return row && JSON.parse(String(row.data))
  })
  set = callbackify(async (id: string, data: SessionData) => {
    sql.run`DELETE FROM sessions WHERE expires <= ${Date.now()}`
    const expires = data.cookie.expires?.getTime() ?? Date.now() + 24 * 60 * 60 * 1000
    sql.run`REPLACE INTO sessions VALUES (${id}, ${JSON.stringify(data)}, ${expires})`
  })
  destroy = callbackify(async (id: string) => void sql.run`DELETE FROM sessions WHERE id = ${id}`)
}

export const store = new SqliteStore()

declare module 'express-session' {
  interface SessionData {
    user: string
  }
}
