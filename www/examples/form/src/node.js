import conflux from 'conflux-wasm'
import { methods, reduce } from './form.js'

// With `optimistic`, what somebody types shows at once. So the methods also run in the page, and
// must only read and return.
export const node = conflux({ channel: { room: 'trip' }, methods, reduce, optimistic: true })
