import { createServer } from 'conflux-wasm/server'
import express from 'express'
import options, { routes } from './server'

const server = await createServer(options)
const app = express().use(routes(server), express.static('dist'))
app.get(['/boards{/:id}', '/join{/:id}'], (_request, response) =>
  response.sendFile('index.html', { root: 'dist' }),
)
server.attach(app.listen(Number(process.env.PORT || 3000), '127.0.0.1'))

for (const signal of ['SIGTERM', 'SIGINT'])
  process.once(signal, () => server.close().then(() => process.exit()))
