// A page without a framework that shows a reducer's list, behind a loading screen.

export const HTML = `<p>Loading …</p>
<ul hidden></ul>
<script type="module" src="main.js"></script>
`

export const STORE = `import conflux from 'conflux-wasm'

export const node = conflux({
  cluster: 'board',
  channel: { name: 'broadcast' },
  methods: { add: (text) => ({ type: 'ADD', text }) },
  reduce: (state = [], action) => (action?.type === 'ADD' ? [...state, action.text] : state),
})
`

export const MAIN = `import { node } from './store.js'

const [loading, list] = ['p', 'ul'].map((name) => document.querySelector(name))

const toItem = (text) => Object.assign(document.createElement('li'), { textContent: text })

const show = () => {
  const { hasState, phase } = node.status()
  const isRefused = phase === 'refused'
  loading.textContent = isRefused ? 'This board cannot be opened.' : 'Loading …'
  loading.hidden = hasState && !isRefused
  list.hidden = !loading.hidden
  list.replaceChildren(...node.getState().map(toItem))
}

node.subscribe(show)
node.on('status', show)
show()
`
