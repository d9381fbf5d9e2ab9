// A Hocuspocus server with its default settings. It reports its port.
import { createRequire } from 'node:module'

const { Server } = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)('@hocuspocus/server')
const { httpServer } = new Server({ quiet: true })
// Its own `listen` ignores the address.
httpServer.listen(0, '127.0.0.1', () => process.send({ value: httpServer.address().port }))
process.on('disconnect', () => process.exit())
