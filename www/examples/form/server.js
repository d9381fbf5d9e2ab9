import { methods, reduce } from './src/form.js'

// Only `vite dev` passes `devUser`. docs/production.md shows how to add your login.
export default {
  rooms: 'trip',
  methods,
  reduce,
  authorize: (_request, _room, devUser) => ({ sub: devUser, role: 'write' }),
}
