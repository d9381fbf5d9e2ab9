// Values that an app of 430e2c1 has written by hand. They must compile in every later release, so
// never add a member here: make the new member optional, or export a function instead.
import type { Presence } from 'conflux-wasm'
import { useShared, useStatus } from 'conflux-wasm/react'
import type { HeldGesture, Shared, SharedStatus } from 'conflux-wasm/shared'

type State = { count: number }

export const status: SharedStatus = {
  hasState: true,
  connected: false,
  pending: 2,
  canUndo: false,
  canRedo: false,
  user: 'ann',
  access: 'write',
  outdated: false,
  error: null,
}

const get = () => ({ count: 1 })
const gesture: HeldGesture = Object.assign(() => {}, { cancel() {} })
const presence: Presence = { set() {}, update() {}, all: () => [] }

export const mock: Shared<State> = {
  get,
  getState: get,
  getProvisionalState: get,
  set() {},
  perform: async (): Promise<any> => ({}),
  subscribe: () => () => {},
  load: async () => true,
  settled: async () => {},
  status: () => status,
  presence,
  undo: async () => {},
  redo: async () => {},
  gesture: () => gesture,
  attach: () => () => {},
  node: undefined,
  loaded: () => new Promise(() => {}),
  ready: async () => {},
  close: async () => {},
}

useShared(mock, 'count')[0] satisfies number
useStatus(mock) satisfies SharedStatus
