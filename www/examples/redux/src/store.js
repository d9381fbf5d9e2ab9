// The only file that knows about Conflux. Tabs share the store; with VITE_RELAY=ws://…/ws, devices
// do.
import { configureStore } from '@reduxjs/toolkit'
import conflux from 'conflux-wasm'
import { actionRejected, confluxEnhancer } from 'conflux-wasm/redux'
import {
  PERSIST,
  getStoredState,
  persistReducer,
  persistStore,
  purgeStoredState,
} from 'redux-persist'
import storage from 'redux-persist/es/storage'
import { listeners } from './listeners.js'
import { notes } from './notes.js'
import { api, reducer, toast } from './reducer.js'
import { todos } from './todos.js'

const url = import.meta.env.VITE_RELAY
const where = url
  ? { channel: { name: 'websocket', url, room: 'planner' }, offline: true }
  : { cluster: 'planner', channel: { name: 'broadcast' } }
const shared = { todos: todos.reducer, notes: notes.reducer }
// redux-persist used to store the to-dos, too. Its old key stays untouched until they are imported.
const oldConfig = { key: 'todos', storage }
const persistConfig = {
  key: 'local',
  storage,
  whitelist: ['hideDone'],
  migrate: async (state) => state ?? getStoredState(oldConfig),
}

export const store = configureStore({
  reducer: persistReducer(persistConfig, reducer),
  middleware: (defaults) =>
    defaults({ serializableCheck: { ignoredActions: [PERSIST] } })
      .prepend(listeners.middleware)
      .concat(api.middleware),
  enhancers: (defaults) =>
    defaults().concat(confluxEnhancer(conflux, { shared, allowImport: true, ...where })),
})

export const persistor = persistStore(store)
store
  .importState(getStoredState(oldConfig))
  .then((keys) => keys.includes('todos') && purgeStoredState(oldConfig))

listeners.startListening({
  actionCreator: actionRejected,
  effect: ({ payload }, { dispatch }) => void dispatch(toast.actions.shown(payload.error.message)),
})
