// The editor's nodes and event handlers, shared by the components of all frameworks.
import conflux from 'conflux-wasm'

const { version, kind } = await (await fetch('/deployment.json', { cache: 'no-store' })).json()
const { user, url } = Object.fromEntries(new URLSearchParams(location.search))

/**
 * What the test reads. It sets `step`, which every perform carries as its last argument, so that
 * failures can be attributed.
 */
const app = (window.app = { step: 0, pending: 0, isOutdated: false, node: undefined })

/** Records what the app was told, in a place that survives reloads and a closing popup. */
const record = ({ code, message }, steps = []) => {
  const storage = (window.opener ?? window).sessionStorage
  storage.notices = JSON.stringify([
    ...JSON.parse(storage.notices ?? '[]'),
    { user, code, message, steps },
  ])
}
addEventListener('error', ({ message }) => record({ code: 'UNCAUGHT', message }))
addEventListener('unhandledrejection', ({ reason }) =>
  record({ code: 'UNCAUGHT', message: String(reason) }),
)

/** Each version keeps its list under another key, so a missed migration shows. */
const LIST = `list${version}`
const reduce = (state = { [LIST]: [], fields: {} }, action) => {
  if (!action) return state
  return action.item
    ? { ...state, [LIST]: [...state[LIST], action.item] }
    : { ...state, fields: { ...state.fields, ...action.fields } }
}

export const open = (name) => {
  const room = {
    channel: { name: 'websocket', url, room: name },
    ...(kind === 'offline-room' && { offline: user }),
  }
  const node = conflux({
    // A browser needs seconds to lay out a paste near the default limit.
    maxActionBytes: 2 ** 20,
    ...(kind === 'tabs' ? { cluster: name, channel: { name: 'broadcast' } } : room),
    version,
    migrate: (state, from) => ({ [LIST]: state[`list${from}`], fields: state.fields }),
    optimistic: true,
    methods: {
      add(item) {
        return item.startsWith('taken') && !this.optimistic ? new Error('taken') : { item }
      },
      write: (field, text) => ({ fields: { [field]: text } }),
    },
    reduce,
  })
  node.on('rejected', ({ error, args }) => record(error, args.at(-1)))
  node.on('error', (error) => record(error))
  node.on('divergence', ({ message }) => record({ code: 'DIVERGED', message }))
  node.on('outdated', () => (app.isOutdated = true))
  const hasState = () => node.status().hasState
  Object.assign(app, { node, name, hasState })
  return node
}

export const route = () => location.hash.slice(1)
export const select = (state) => ({
  items: state[LIST],
  title: state.fields[`${user}-title`] ?? '',
  body: state.fields[`${user}-body`] ?? '',
})

/** The handlers of a component. `node` returns the node that it currently has from its hook. */
export const handlers = (node) => {
  const perform = (name, args, options) => {
    const steps = [app.step]
    app.pending += 1
    node()
      .perform(name, [...args, steps], options)
      .catch((error) => record(error, steps))
      .finally(() => (app.pending -= 1))
  }
  const combine = (earlier, [field, text, steps]) => [field, text, [...earlier[2], ...steps]]
  const write =
    (field) =>
    ({ target }) =>
      perform('write', [`${user}-${field}`, target.value], { latest: field, combine })
  const add = () => perform('add', [`item${app.step}`])
  return {
    title: write('title'),
    body: write('body'),
    note({ target }) {
      if (target.value) perform('add', [target.value])
      target.value = ''
    },
    buttons: Object.entries({
      add,
      book: () => perform('add', [`taken${app.step}`]),
      leave() {
        add()
        if (window.opener) window.close()
        else location.assign('/blank.html')
      },
      popup: () => (app.popup = window.open(location.href)),
      switch: () => (location.hash = route() === 'a' ? 'b' : 'a'),
    }),
  }
}
