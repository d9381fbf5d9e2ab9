// A judge service for tests. As a program it takes its options as JSON, and prints what it mirrors.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { packageDir, reduce } from '../node/support.mjs'

export const { serveRooms } = await import(pathToFileURL(path.join(packageDir, 'server.js')).href)

const methods = {
  append: (value) => value,
  pid: () => process.pid,
  whoami() {
    return [this.performer.claims.sub, typeof this.performId, typeof this.now, this.status().role]
  },
  recurse() {
    const dive = () => this.getProvisionalState().length + this.getState().length + this.performer.id + dive()
    return dive()
  },
}
export const app = { rooms: 'doc-*', methods, reduce, WebSocket }

if (import.meta.filename === process.argv[1]) {
  const mirror = ({ room, state }) => console.log(`mirrored ${room} ${JSON.stringify(state)}`)
  await serveRooms({ ...app, mirror, ...JSON.parse(process.argv[2]) }).ready
  console.log('ready')
}
