// Edits that have not reached their document: sends those that wait, and shows those that failed.
import conflux from 'conflux-wasm'
import { sendUnsent } from 'conflux-wasm/background'
import { openFiles } from 'conflux-wasm/files'
import { yjsOptions } from 'conflux-wasm/yjs'
import * as Y from 'yjs'
import { connection } from './connection.js'

// Conflux keeps rejected edits in their room's `handedBack`. These keys say which rooms have some.
const KEY = 'unsaved:workspace-document-'

/** The ids of the documents with rejected edits. */
export const unsavedIds = () =>
  Object.keys(localStorage).flatMap((key) => (key.startsWith(KEY) ? key.slice(KEY.length) : []))

export const noteRejections = (node, room, onChange) =>
  node.on('rejected', ({ args: [edit] }) => {
    if (edit?.compact) return
    localStorage.setItem(`unsaved:${room}`, '')
    onChange()
  })

export const dismissUnsaved = ({ room, provider }) => {
  for (const entry of provider.node.status().handedBack) entry.dismiss()
  localStorage.removeItem(`unsaved:${room}`)
}

/** The text that the user has typed in a node's rejected edits, and has not deleted again. */
export const unsavedText = (node) => {
  const updates = node
    .status()
    .handedBack.filter(({ method }) => method === 'edit')
    .map(({ args: [edit] }) => (edit.index === 0 && edit.isLast ? edit.data : edit))
    .filter((update) => typeof update === 'string')
    .map((update) => Uint8Array.from(atob(update), (byte) => byte.charCodeAt(0)))
  const { structs, ds } = Y.decodeUpdate(Y.mergeUpdates(updates))
  const textOf = ({ id: { client, clock }, content }) =>
    content?.type instanceof Y.XmlElement
      ? '\n'
      : (content?.str?.split('').filter((_, i) => !Y.isDeleted(ds, { client, clock: clock + i })) ??
        [])
  return structs.flatMap(textOf).join('').trim()
}

/** Sends the edits and images that closed pages have stored for documents that are not open. */
export const sendAll = (onChange) =>
  sendUnsent(conflux, {
    open(room) {
      const node = conflux(yjsOptions(connection(room)))
      openFiles(node)
      noteRejections(node, room, onChange)
      return node
    },
  })
