import { methods, reduce } from './src/form.js'

// Everybody who can open the page may fill in the form.
export default {
  rooms: 'trip',
  methods,
  reduce,
  authorize: () => ({ sub: 'guest', role: 'write' }),
}
