import 'server-only'
import { connectServer } from 'conflux-wasm/backend'
import type { Doc, methods } from '@/rooms/document'

export const url =
  process.env.ROOMS_URL || `http://127.0.0.1:${process.env.CONFLUX_PORT || 4000}/conflux`
if (process.env.NODE_ENV === 'production' && !process.env.ROOMS_URL)
  console.warn(`ROOMS_URL is not set, so only browsers on this machine can reach ${url}`)

// It has full access to every room, so check the user's permissions before each call.
export const rooms = connectServer<Doc, typeof methods>({ url, key: process.env.CONFLUX_KEY })
