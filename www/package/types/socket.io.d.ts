export { enhanceServerForSocketIOChannel } from './socket.io.cjs'
