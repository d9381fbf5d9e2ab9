// The list of documents. Each document's content has its own room, which only its readers load.
import conflux from 'conflux-wasm'
import { connection } from './connection.js'
import { titles } from './titles.js'

export const list = conflux({ ...connection('workspace-list'), ...titles, optimistic: true })
