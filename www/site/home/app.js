// The home page's live demo: three nodes of one cluster, side by side.

/** So many dots are shown. */
const SHOWN = 24

const cards = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('.node'))]
const part = (/** @type {Element} */ card, /** @type {string} */ selector) =>
  /** @type {HTMLInputElement} */ (card.querySelector(selector))

/**
 * @param {import('../../package/types/index.js').Status} status
 * @param {boolean} isOffline
 */
const describe = ({ pending, phase, role, leaderId }, isOffline) => {
  const online = cards.filter((card) => !part(card, 'input').checked).length
  if (!isOffline && online <= cards.length / 2) return 'No majority'
  if (pending > 0) return `${pending} pending`
  if (isOffline) return 'Offline'
  if (phase === 'forming') return 'Starting…'
  if (leaderId === null) return 'Electing…'
  return role === 'leader' ? 'Leader' : 'In sync'
}

/**
 * @param {Function} conflux
 * @param {HTMLElement} card
 */
const start = (conflux, card) => {
  const { color } = card.dataset
  const node = conflux({
    id: color,
    clusterSize: cards.length,
    channel: { name: 'memory' },
    optimistic: true,
    methods: { add: (/** @type {string} */ color) => ({ color }) },
    reduce: (/** @type {object[]} */ dots = [], /** @type {object | null} */ dot) =>
      dot ? [...dots, dot] : dots,
  })
  const [button, offline] = [part(card, 'button'), part(card, 'input')]
  const render = () => {
    const [dots, saved] = [node.getProvisionalState(), node.getState().length]
    const items = dots.map((/** @type {{ color: string }} */ dot, /** @type {number} */ i) =>
      Object.assign(document.createElement('li'), {
        className: `${dot.color} ${i < saved ? '' : 'pending'}`,
        ariaLabel: dot.color,
      }),
    )
    part(card, 'ol').replaceChildren(...items.slice(-SHOWN))
    const text = describe(node.status(), offline.checked)
    if (part(card, 'output').textContent !== text) part(card, 'output').textContent = text
  }
  node.subscribe(render)
  for (const event of ['provisional', 'pending', 'status']) node.on(event, render)
  // A visitor takes nodes offline on purpose, and each card shows what is pending.
  node.on('error', () => {})
  node.on('rejected', render)
  button.onclick = () => node.perform('add', [color])
  offline.onchange = () => node.simulate({ isolated: offline.checked })
  for (const other of cards) part(other, 'input').addEventListener('change', render)
  node.ready.then(() => {
    button.disabled = offline.disabled = false
    button.click()
  })
}

// The text does not wait for the WebAssembly module.
import('conflux-wasm/browser.js')
  .then(({ default: conflux }) => cards.forEach((card) => start(conflux, card)))
  .catch(() => {
    for (const card of cards) part(card, 'output').textContent = 'Cannot start'
  })
