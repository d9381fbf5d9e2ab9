// The only file that knows about Conflux. Tabs share the store; with VITE_RELAY=ws://…/ws, devices do.
import { configureStore } from '@reduxjs/toolkit'
import conflux from 'conflux-wasm'
import { actionRejected, confluxEnhancer } from 'conflux-wasm/redux'
import { PERSIST, getStoredState, persistReducer, persistStore } from 'redux-persist'
import storage from 'redux-persist/es/storage'
import { listeners } from './listeners.js'
import { notes } from './notes.js'
import { api, reducer, toast } from './reducer.js'
import { todos } from './todos.js'

const url = import.meta.env.VITE_RELAY
const where = url ? { channel: { name: 'websocket', url, room: 'planner' }, offline: true } : { cluster: 'planner', channel: { name: 'broadcast' } }
const shared = { todos: todos.reducer, notes: notes.reducer }
const persistConfig = { key: 'todos', storage, whitelist: ['hideDone'] }

export const store = configureStore({
  reducer: persistReducer(persistConfig, reducer),
  middleware: (defaults) => defaults({ serializableCheck: { ignoredActions: [PERSIST] } }).prepend(listeners.middleware).concat(api.middleware),
  enhancers: (defaults) => defaults().concat(confluxEnhancer(conflux, { shared, allowImport: true, ...where })),
})

// redux-persist used to store the to-dos. It overwrites them when it starts, so they are imported first.
export const persistor = persistStore(store, { manualPersist: true })
getStoredState(persistConfig).then(store.importState).then(persistor.persist)

listeners.startListening({
  actionCreator: actionRejected,
  effect: ({ payload }, { dispatch }) => void dispatch(toast.actions.shown(payload.error.message)),
})
