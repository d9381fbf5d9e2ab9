// A user or a crowd in its own process: user-process.mjs [PACKAGE]. Without a package, it runs
// Hocuspocus. It answers one `[method, args]` at a time.
import { createRequire } from 'node:module'
import path from 'node:path'
import WebSocket from 'ws'
import { confluxClient, hocuspocusClient } from '../page/network/clients.js'
import { createUser } from '../page/network/user.js'
import { createCrowd } from './crowd.mjs'

const [folder] = process.argv.slice(2)
const require = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)
const connect = folder
  ? confluxClient(require(path.resolve(folder, 'node.cjs')))
  : hocuspocusClient(require('@hocuspocus/provider').HocuspocusProvider)
const loadFiles = () => require(path.resolve(folder, 'openfiles.cjs'))
const methods = { ...createUser(connect, WebSocket, loadFiles), ...createCrowd(connect, WebSocket) }

process.on('message', async ([name, args]) => process.send({ value: await methods[name](...args) }))
process.on('disconnect', () => process.exit())
process.send({})
