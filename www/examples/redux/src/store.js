// The only file that knows about Conflux. The tabs of one browser share the store.
import { configureStore } from '@reduxjs/toolkit'
import conflux from 'conflux-wasm'
import { actionRejected, confluxEnhancer } from 'conflux-wasm/redux'
import { PERSIST, persistReducer, persistStore } from 'redux-persist'
import storage from 'redux-persist/es/storage'
import { listeners } from './listeners.js'
import { api, reducer, toast } from './reducer.js'

// Hydration counts as a load, so the to-dos that a user had before Conflux become the shared ones.
const persistConfig = { key: 'todos', storage, whitelist: ['todos', 'hideDone'] }

export const store = configureStore({
  reducer: persistReducer(persistConfig, reducer),
  middleware: (defaults) =>
    defaults({ serializableCheck: { ignoredActions: [PERSIST] } })
      .prepend(listeners.middleware)
      .concat(api.middleware),
  enhancers: (defaults) =>
    defaults().concat(
      confluxEnhancer(conflux, {
        sync: ['todos', 'notes'],
        cluster: 'to-do',
        channel: { name: 'broadcast' },
      }),
    ),
})

export const persistor = persistStore(store)

listeners.startListening({
  actionCreator: actionRejected,
  effect: ({ payload }, { dispatch }) => void dispatch(toast.actions.shown(payload.error.message)),
})
