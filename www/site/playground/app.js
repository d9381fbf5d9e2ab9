// The playground: runs the editor's program on three nodes, and keeps it in the URL.
import { $ } from '../../demo/dom.js'
import { MEMBERS, startCluster } from './cluster.js'
import { createEditor } from './editor.js'
import { fromFragment, toFragment } from './fragment.js'
import { compile } from './program.js'
import { createSandbox } from './sandbox.js'
import { createView } from './view.js'

/** @import { Problem, Program } from './program.js' */

/** How long after the last keystroke the program runs, in ms. */
const DEBOUNCE = 200
const MAX_WARNINGS = 10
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

const [example, documentExample, runtime, sandbox] = await Promise.all([
  download('example.txt'),
  download('shared.txt'),
  download('worker.js'),
  createSandbox(),
])

/**
 * The last text that compiled. It keeps running while the user is halfway through an edit.
 * @type {Program | undefined}
 */
let program
/**
 * Why the editor's text is not what runs. Until that is fixed, it hides the program's problems.
 * @type {Problem | undefined}
 */
let sourceProblem
/** @type {Set<string>} */
const warnings = new Set()
/** @type {ReturnType<typeof startCluster> | undefined} */
let cluster
/** @type {ReturnType<typeof setTimeout> | undefined} */
let timer

/** @param {Problem} [problem] That of the running program. */
const showProblem = (problem) => editor.showProblem(sourceProblem ?? problem)

const views = Object.fromEntries(
  MEMBERS.map((id, index) => [
    id,
    createView(
      id,
      {
        toggle: () => cluster?.toggle(id),
        reset: () => $('reset').click(),
        perform(name, args) {
          showProblem()
          cluster?.perform(id, name, args)
        },
        parametersOf: (name) => program?.parameters.get(name),
      },
      index === 2 ? THIRD_NODE : undefined,
    ),
  ]),
)
$('nodes').append(...Object.values(views).map(({ element }) => element))
for (const view of Object.values(views)) view.show({ type: 'status', role: 'stopped' })

const save = () => history.replaceState(null, '', toFragment(editor.getSource()))

/** @type {(id: string, event: any) => void} */
const receive = (id, event) => {
  if (event.type === 'problem') showProblem(event)
  else if (event.type !== 'warning') views[id].show(event)
  else if (warnings.size < MAX_WARNINGS && !warnings.has(event.message))
    editor.showWarnings([...warnings.add(event.message)])
}

/** @param {boolean} [isReset] Restarts the nodes even if the text does not compile. */
const run = (isReset = false) => {
  clearTimeout(timer)
  try {
    program = compile(editor.getSource())
    sourceProblem = undefined
  } catch (/** @type {any} */ { message, line }) {
    const note = program ? ' The nodes still have the previous program.' : ''
    sourceProblem = { message: String(message).replace(/\.?$/, `.${note}`), line }
  }
  showProblem()
  if (!program || (sourceProblem && !isReset)) return
  cluster?.stop()
  warnings.clear()
  editor.showWarnings([])
  for (const view of Object.values(views)) view.clear()
  cluster = startCluster(sandbox, program, runtime, receive)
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

/**
 * Adds an entry to the history, so that Back returns to the user's program.
 * @param {string} source
 */
const openExample = (source) => {
  if (editor.getSource() !== source) {
    save()
    history.pushState(null, '', toFragment(source))
  }
  editor.setSource(source)
  run()
}
$('reducer').onclick = () => openExample(example)
$('shared').onclick = () => openExample(documentExample)
$('reset').onclick = () => {
  save()
  run(true)
}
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
