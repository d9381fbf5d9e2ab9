// Redux in a SharedWorker: see `worker` in stores.js.
import { legacy_createStore as createStore } from 'redux'
import { reducerOf } from './stores.js'
import { WORKLOADS } from './workloads.js'

const store = createStore(reducerOf(WORKLOADS[new URL(location.href).searchParams.get('workloadName')]))
const ports = []

self.onconnect = ({ ports: [port] }) => {
  ports.push(port)
  port.postMessage({ state: store.getState() })
  port.onmessage = ({ data: action }) => {
    for (const port of ports) port.postMessage(action)
    store.dispatch(action)
  }
}
