// The guides' app with a document for each room.
import { createShared } from 'conflux-wasm/shared'

export const openBoard = (room: string) => createShared({ room, initial: { title: '' } })
