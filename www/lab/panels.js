// The parts of the page that are plain HTML: logs, one node or message, and what happened.
import { make, seconds, show } from './dom.js'

export const colour = (term) => (term === 0 ? 't0' : `t${((term - 1) % 6) + 1}`)

/** Why there is such an entry. */
const WHY = {
  noop: 'Every leader starts its term with an empty entry.',
  judge: 'Every judge starts its epoch with this entry.',
  session: 'It tracks which writes of this node were applied, so that none is applied twice.',
  state: 'It holds application data.',
  members: 'From here on, these nodes are the members.',
  action: 'A client wrote this.',
}

/** What a node does at the moment, for the head of its row. */
const does = ({ up, role, member }, kind) => {
  if (!up) return kind === 'browser' ? 'stored' : member === 'guest' ? 'has left' : 'dead'
  return { leader: 'leads', judge: 'judges' }[role] ?? ''
}

/** The logs as a table: a row for each node, a column for each index. */
export const logs = (element, { nodes: all, kind }) => {
  // Neither those that are deleted, nor places where nobody was yet.
  const nodes = all.filter(({ place, up, log }) => place !== null && (up || log.length > 0 || kind === 'cluster'))
  const data = nodes.map(({ name, up, role, member, log, base, registers }) => ({ name, up, role, member, log, base, registers }))
  // Follow the newest entries, unless the user has scrolled back by more than a column.
  const follows = element.scrollLeft + element.clientWidth >= element.scrollWidth - 40
  show(element, data, () => {
    const first = Math.min(...nodes.map((node) => node.log[0]?.index ?? Infinity))
    const last = Math.max(0, ...nodes.map((node) => node.log.at(-1)?.index ?? 0))
    if (last === 0) return [make('p', { className: 'hint' }, 'No node has an entry yet.')]
    const indexes = Array.from({ length: last - first + 1 }, (_, i) => first + i)
    const head = make('tr', {}, make('td'), ...indexes.map((index) => make('th', { scope: 'col' }, String(index))), make('th', {}, 'state'))
    const rows = nodes.map((node) => {
      const cells = indexes.map((index) => {
        const entry = node.log.find((other) => other.index === index)
        if (!entry) return make('td')
        const classes = ['entry', entry.kind, colour(entry.term), entry.committed ? 'committed' : '', entry.durable ? '' : 'lost']
        const why = WHY[kind === 'room' && entry.kind === 'noop' ? 'judge' : entry.kind]
        const title = `${entry.text}: entry ${index} of ${kind === 'room' ? 'epoch' : 'term'} ${entry.term}, ${entry.committed ? '' : 'not '}committed. ${why}`
        return make('td', {}, make('span', { className: classes.join(' '), title }, entry.text))
      })
      const state = node.registers.map(([name, value]) => `${name}=${value}`).join('  ')
      return make(
        'tr',
        { className: node.up ? '' : 'dead-row' },
        make('th', { scope: 'row' }, make('b', {}, node.name), ` ${does(node, kind)}`),
        ...cells,
        make('td', { className: 'values', title: state }, node.up && node.member !== 'relay' ? state || '–' : ''),
      )
    })
    return [make('table', {}, make('thead', {}, head), make('tbody', {}, ...rows))]
  })
  if (follows) element.scrollLeft = element.scrollWidth
}

/** What happened, the newest first. */
export const happened = (element, lines) => {
  show(element, lines, () =>
    lines.map((line) => make('li', { className: line.kind }, make('span', {}, seconds(line.at)), line.text)),
  )
}

const fact = (name, value) => (value === '' || value === null || value === undefined ? [] : [make('dt', {}, name), make('dd', {}, String(value))])
const button = (text, click, more = {}) => make('button', { type: 'button', 'data-click': click, ...more }, text)
const row = (...buttons) => make('div', { className: 'row' }, ...buttons)
const group = (name, ...buttons) => make('div', { className: 'group' }, make('span', {}, name), row(...buttons))

const facts = (it, kind) => {
  const room = kind === 'room'
  return make(
    'dl',
    {},
    ...fact(room ? 'epoch' : 'term', it.term),
    ...fact('voted for', room ? '' : (it.vote ?? 'nobody')),
    ...fact(room ? 'judge' : 'follows', it.up ? (it.leader ?? 'nobody') : ''),
    ...fact('committed', it.up ? `up to ${it.commit}${it.member === 'relay' ? '' : `, applied up to ${it.applied}`}` : ''),
    ...fact('members', it.members),
    ...fact('progress', it.progress.map(([peer, matched]) => `${peer} has ${matched}`).join(', ')),
    ...fact('sessions', it.sessions.map(({ id, by, next }) => `${id} of ${by}, next perform ${next}`).join('; ')),
    ...fact('waiting', it.waiting ? `${it.waiting} pending` : ''),
    ...fact('clock', it.clock === 1000 ? '' : `runs at ${it.clock / 10} %`),
  )
}

/** What one can ask a node for that has this value of x. */
const requests = (at, it) => {
  const x = it?.registers.find(([register]) => register === 'x')?.[1] ?? 0
  return group(
    'Requests',
    button('write x', `W${at}.0`),
    button('write y', `W${at}.1`),
    button(`write x if it is ${x}`, `E${at}.0.${x}`),
    button('read x', `Q${at}.0`),
  )
}

const title = (name, state, term) => make('h2', { className: colour(term) }, name, make('span', { className: 'hint' }, state))
const told = (answer) => (answer ? [make('p', { className: 'hint' }, `Its last response: ${answer.replace(/^.*?(?=[✓✗?])/, '')}`)] : [])
const primary = { className: 'primary' }

/** A process of a fixed cluster, with its node. */
const processPanel = (at, { nodes, cuts }, answer) => {
  const it = nodes[at]
  const others = nodes.map((_, i) => i).filter((i) => i !== at)
  const isCut = (other) => cuts.some(([a, b]) => a === at && b === other)
  const disturb = it.up
    ? [
        button('Kill', `K${at}`),
        it.frozen ? button('Resume', `G${at}`) : button('Freeze', `F${at}`),
        button('Cut off', `P${1 << at}`),
        button('Time out now', `T${at}`, { title: 'Its clock jumps ahead, so that its election timeout expires' }),
        it.clock === 1000 ? button('Slow its clock', `U${at}.500`) : button('Fix its clock', `U${at}.1000`),
        button('Crash in its next disk write', `X${at}`, { 'aria-pressed': String(it.disk_fails) }),
      ]
    : [button('Restart', `S${at}`, primary)]
  const membership = {
    none: [button('Add as a learner', `A${at}`)],
    learner: [button('Make it a voter', `V${at}`), button('Remove', `O${at}`)],
    voter: [button('Make it a learner', `N${at}`), button('Remove', `O${at}`)],
  }[it.member]
  const cut = (other) => {
    const [letter, what] = isCut(other) ? ['J', 'Reconnect'] : ['C', 'Cut']
    return button(nodes[other].name, `${letter}${at}.${other}`, { 'aria-pressed': String(isCut(other)), title: `${what} this link` })
  }
  return [
    title(it.name, it.up ? (it.frozen ? 'frozen' : it.role) : 'dead', it.term),
    group('Faults', ...disturb),
    group('Cut links', ...others.map(cut)),
    ...(it.up ? [requests(at, it), group('Members', ...membership)] : []),
    ...told(answer),
    facts(it, 'cluster'),
  ]
}

/** What one can do to a tab or a page, besides what only one kind of them has. */
const pageButtons = (at, { frozen, visible }, ...more) => [
  button('Crash it', `K${at}`),
  button('Close it', `Z${at}`),
  frozen ? button('Resume', `G${at}`) : button('Freeze it', `F${at}`),
  visible ? button('Hide it', `B${at}`) : button('Show it', `I${at}`),
  ...more,
]

/** A tab of a browser with the nodes that it runs, or the browser's storage. */
const tabPanel = (at, { nodes, places, ring }, answer) => {
  const it = places[at]
  const here = nodes.filter((node) => node.place === at)
  const own = here.find((node) => !node.adopted)
  const about = here.flatMap((node) => [
    make('h3', { className: colour(node.term) }, `${node.name} `, make('span', { className: 'hint' }, node.up ? (node.adopted ? 'adopted' : node.role) : 'stored')),
    facts(node, 'browser'),
  ])
  if (at === ring) {
    const hint = 'Every node writes its log here before it acknowledges anything. A node shown here is not running in any tab.'
    return [title('The browser’s storage', '', 0), make('p', { className: 'hint' }, hint), ...about]
  }
  if (!it.up) return [title(it.name, 'closed', 0), row(button('Open it', `S${at}`, primary))]
  const state = it.frozen ? 'frozen' : it.visible ? 'open' : 'hidden'
  return [title(it.name, state, own?.term ?? 0), group('Faults', ...pageButtons(at, it)), requests(at, own), ...told(answer), ...about]
}

/** A guest of a room, or the relay. */
const roomPanel = (at, { nodes, places, ring, cuts }, answer) => {
  const [it, place] = [nodes[at], places[at]]
  if (at >= ring) {
    const click = place.up ? button('Kill it', `K${at}`) : button('Start it again', `S${at}`, primary)
    const hint = 'The relay stores the room’s log and chooses the judge. It runs no application code.'
    return [title(it.name, place.up ? '' : 'dead', it.term), row(click), make('p', { className: 'hint' }, hint), facts(it, 'room')]
  }
  if (!place.up) return [title('An empty slot', '', 0), row(button('Somebody enters the room', `S${at}`, primary))]
  const offline = cuts.some(([page]) => page === at)
  const network = button(offline ? 'Reconnect it' : 'Cut its network', `${offline ? 'J' : 'C'}${at}.${ring}`)
  const state = place.frozen ? 'frozen' : it.role
  return [title(it.name, state, it.term), group('Faults', ...pageButtons(at, place, network)), requests(at, it), ...told(answer), facts(it, 'room')]
}

/** What there is at one place, and what one can do there. */
export const place = (at, seen, answer) => ({ cluster: processPanel, browser: tabPanel, room: roomPanel })[seen.kind](at, seen, answer)

/** One message, and what one can do with it. */
export const message = (it, { kind }) => [
  title(it.names.join(' → '), 'a message', it.term),
  make('p', {}, `“${it.says}”`),
  make('code', { className: 'hint' }, it.code),
  // Connections with a relay keep the order and lose nothing until they break.
  ...(kind === 'room' ? [] : [disturbMessage(it)]),
]

const disturbMessage = (it) =>
  group('Faults', button('Drop it', `L${it.id}`), button('Delay it', `D${it.id}`), button('Duplicate it', `R${it.id}`))

const HINTS = {
  cluster: 'Click a node in the diagram to kill it or to write to it, or click a message to drop it.',
  browser: 'Click a tab (open or closed) or a message in the diagram.',
  room: 'Click a guest, an empty slot, the relay or a message in the diagram.',
}

/** What one can do with the whole. */
export const whole = (seen, mistakes) => [
  make('h2', {}, 'Break something'),
  make('p', { className: 'hint' }, seen.broken ? 'The simulation has stopped here. Step back to try something else.' : HINTS[seen.kind]),
  make(
    'label',
    { className: 'bug' },
    make('span', {}, 'Or inject a bug into the code, and see what breaks:'),
    make(
      'select',
      { id: 'mistake' },
      make('option', { value: '0' }, 'No bug: the released code'),
      ...mistakes
        .filter((known) => (known.kind === seen.kind && !known.seldom) || known.number === seen.mistake)
        .map(({ number, name, text }) => make('option', { value: String(number), title: name }, text)),
    ),
  ),
]
