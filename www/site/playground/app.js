// The playground: runs the editor's program on three nodes, and keeps it in the URL.
import { $ } from '../../demo/dom.js'
import { MEMBERS, startCluster } from './cluster.js'
import { createEditor } from './editor.js'
import { fromFragment, toFragment } from './fragment.js'
import { compile } from './program.js'
import { createSandbox } from './sandbox.js'
import { createView } from './view.js'

/** How long after the last keystroke the program runs, in ms. */
const DEBOUNCE = 200
const THIRD_NODE =
  'Any two nodes are a majority, so crash one and the others continue. A restarted node reads its log and catches up.'

/** @param {string} name */
const download = async (name) => {
  const response = await fetch(new URL(name, import.meta.url)).catch(() => undefined)
  if (response?.ok) return response.text()
  Object.assign($('problem'), {
    hidden: false,
    textContent: `The playground cannot load ${name}. Check your connection and reload.`,
  })
  throw new Error(`cannot load ${name}`)
}

const [example, runtime, sandbox] = await Promise.all([
  download('example.txt'),
  download('worker.js'),
  createSandbox(),
])

/** @type {import('./program.js').Program | undefined} */
let program
/** @type {ReturnType<typeof startCluster> | undefined} */
let cluster
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer

const views = Object.fromEntries(
  MEMBERS.map((id, index) => [
    id,
    createView(
      id,
      {
        toggle: () => cluster?.toggle(id),
        perform: (name, args) => cluster?.perform(id, name, args),
        parametersOf: (name) => program?.parameters.get(name),
      },
      index === 2 ? THIRD_NODE : undefined,
    ),
  ]),
)
$('nodes').append(...Object.values(views).map(({ element }) => element))
for (const view of Object.values(views)) view.show({ type: 'status', role: 'crashed' })

const save = () => history.replaceState(null, '', toFragment(editor.getSource()))

/** After a syntax error, the previous program keeps running. */
const run = () => {
  clearTimeout(timer)
  try {
    program = compile(editor.getSource())
  } catch (/** @type {any} */ problem) {
    return editor.showProblem(problem)
  }
  editor.showProblem()
  cluster?.stop()
  cluster = startCluster(sandbox, program, runtime, (id, event) =>
    event.type === 'problem' ? editor.showProblem(event) : views[id].show(event),
  )
}

const editor = createEditor(example, () => {
  clearTimeout(timer)
  timer = setTimeout(() => {
    save()
    run()
  }, DEBOUNCE)
})

const openFragment = () => {
  try {
    editor.setSource(fromFragment(location.hash) ?? example)
    run()
  } catch {
    run()
    editor.showProblem({
      message:
        'The program in this link is damaged, so it was not opened. Ask for the whole link again.',
    })
  }
}
addEventListener('hashchange', openFragment)
openFragment()

// A new entry in the history, so that Back returns to the user's program.
$('shared').onclick = async () => (location.hash = toFragment(await download('shared.txt')))
$('reset').onclick = run
$('copy').onclick = async () => {
  save()
  // The clipboard needs https and permission.
  const isCopied = await navigator.clipboard?.writeText(location.href).then(
    () => true,
    () => false,
  )
  $('copy').textContent = isCopied ? 'Copied' : 'Copy it from the address bar'
  setTimeout(() => ($('copy').textContent = 'Copy link'), 2_000)
}
