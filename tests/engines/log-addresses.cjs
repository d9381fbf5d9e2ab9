// Preloaded into a server and its workers. Logs the host of each TCP port that they open.
const { writeSync } = require('node:fs')
const { Server } = require('node:net')

const { listen } = Server.prototype
Server.prototype.listen = function (...args) {
  // Vite 8 checks that its port is free by briefly binding an idle server to every interface.
  const isProbe = this.listenerCount('connection') === 0 && typeof args[1] === 'string'
  if (isProbe) args[1] = '127.0.0.1'
  this.prependOnceListener('listening', () => {
    const host = this.address()?.address
    if (host) writeSync(2, `bound to host ${host}\n`)
  })
  return listen.apply(this, args)
}
