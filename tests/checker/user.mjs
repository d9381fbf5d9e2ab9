// One user's page, in Node.js or in a browser. It takes steps, and reports what the user did and was
// told. It uses only the public API.
import { appAfter, marksIn } from './app.mjs'
import { edited, findCard, placesOf } from './board.mjs'
import { skipSecond } from './clock.mjs'
import { describeEntry, marksHandedBack } from './handed-back.mjs'
import { watchVisitor } from './visitors.mjs'

const isInBrowser = 'document' in globalThis
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const marksOf = (state) => placesOf(state).map(([mark]) => mark)

/** The marks that a user saw come and go, and the state that they then saw. */
const difference = (before, after) => {
  const [old, now] = [marksOf(before), marksOf(after)]
  const only = (marks, others) => marks.filter((mark) => !others.includes(mark))
  return { added: only(now, old), removed: only(old, now), before, after }
}

/**
 * `library` is the module `conflux-wasm/shared`. `createField(board, path)` returns a bound field with `setSelectionRange`, `paste` and `unbind`.
 * `report` gets the events that oracle.mjs describes. A page of the shared browser has a `viewer`.
 */
export const createUser = ({ library, createField, releases, options, viewer, ...given }) => {
  const report = (event) => given.report({ ...event, ...(viewer && { user: viewer.account() }) })
  const app = appAfter(releases)
  const { version } = app.rules
  /** The open form: its card and column when it opened, and the text in its field. */
  let form
  const onRejected = (
    { code, message, applied },
    { dropped = [], unconfirmed = [], estimated = [], args },
  ) => {
    // Its next save could have two changes in one word, which count as a replacement of that word.
    form = undefined
    // The user has left during a drag.
    if (code === 'NOT_SENT' && !args) reportHeld()
    const marks = marksHandedBack({ dropped, unconfirmed, args })
    viewer?.look(marks)
    const parts = [...dropped, ...unconfirmed]
    const items = dropped.flatMap(({ value }) => (Array.isArray(value) ? value : []))
    report({
      is: 'rejected',
      code,
      message,
      version,
      parts,
      unsaved: [...items.map(({ id }) => id), ...marksIn(applied === 'no' && args)],
      marks,
      estimated: marksIn(estimated.map(({ value }) => value)),
    })
  }
  const board = library.createShared({ ...app.rules, ...options, onRejected })
  const shown = () => app.read(board.get())
  board.subscribe(() => {
    const state = [board.getState(), board.get()].find((it) => !app.hasShape(it))
    if (state) report({ is: 'misshapen', version, state })
  })
  const visitor = options.firstView ? watchVisitor(board, app, report) : undefined
  const stage = () => (board.node?.status().hasState ? 'live' : board.node ? 'connecting' : 'view')
  const reportWork = (event, canBeStored = true) =>
    report({
      ...event,
      version,
      stage: visitor && stage(),
      isInBrowser,
      isStored: canBeStored && isInBrowser && !board.status().outdated,
    })
  /** The running drag. Its `edits` count only once it is dropped. */
  let hold
  const reportHeld = () => hold?.edits.splice(0).forEach((event) => reportWork(event))
  let focus

  const typeInField = ({ card, at, erase = 0, text }) => {
    if (focus?.card !== card) {
      focus?.field.unbind()
      focus = { card, field: createField(board, app.textPath(card)) }
    }
    focus.field.setSelectionRange(at, at + erase)
    focus.field.paste(text)
  }

  const edit = (step) => {
    const before = shown()
    const after = edited(before, step)
    const { hasState, access } = board.status()
    if (!after || !hasState || (step.by === 'field' && access === 'read')) return
    const event = { is: 'edit', step, ...difference(before, after) }
    if (hold && step.by !== 'method') hold.edits.push(event)
    else reportWork(event)
    if (hold) visitor?.expect([...event.added, ...event.removed])
    const make = () => {
      if (step.by === 'method') board.perform(app.method, [step])
      else if (step.by === 'field') typeInField(step)
      else board.set(app.write(after))
    }
    if (visitor && !hold && event.added.length + event.removed.length > 0) visitor.count(step, make)
    else make()
  }

  const openForm = ({ card }) => {
    // The page does not show that save yet, so a new form would count as the same one.
    if (form?.isWaiting && !board.node) return
    const column = new Map(placesOf(shown())).get(card)
    const opened = board.status().hasState && findCard(shown(), card)
    form = opened && { column, opened, text: opened.text }
  }

  const saveForm = (step) => {
    if (hold || form?.opened?.id !== step.card) return
    const { column, opened, text } = form
    const { at, erase = 0 } = step
    form.text = text.slice(0, at) + step.text + text.slice(at + erase)
    const { path, value: from } = app.formOf(column, opened)
    const to = app.formOf(column, { ...opened, text: form.text }).value
    const before = shown()
    const save = () => library.saveChanges(board, path, { from, to })
    for (let i = 0; i < step.times; i++) visitor ? visitor.count(step, save) : save()
    // The user meant only this change, whatever the page has made of it.
    const { removed, after } = difference(before, shown())
    // A save waits for the engine, like a method.
    const isWaiting = !board.node
    if (isWaiting) form.isWaiting = true
    const meant = [...text.slice(at, at + erase)]
    const erased = isWaiting ? meant : meant.filter((mark) => removed.includes(mark))
    if (isWaiting) step = { ...step, by: 'method' }
    const event = { is: 'edit', step, added: [...step.text], removed: erased, before, after }
    // Until the node has the room, a save waits in memory.
    reportWork(event, stage() === 'live')
  }

  const reverse = (step) => {
    if (hold || !board.status()[step.do === 'undo' ? 'canUndo' : 'canRedo']) return
    const before = shown()
    board[step.do]()
    reportWork({ is: 'undo', step, ...difference(before, shown()) })
  }

  const commands = {
    openForm,
    saveForm,
    undo: reverse,
    redo: reverse,
    pause: skipSecond,
    hold: () => (hold ??= { end: board.gesture({ hold: true }), edits: [] }),
    drop() {
      reportHeld()
      hold = void hold?.end()
    },
    cancel: () => (hold = void hold?.end.cancel()),
    dismiss() {
      const [entry] = board.status().handedBack
      if (entry) report({ is: 'dismissed', ...describeEntry(entry) })
      entry?.dismiss()
    },
  }
  // Conflux must have ended the drag by then. The form is the app's to close.
  viewer?.watch(board, () => (form = void commands.drop()))

  /** Awaits something that needs the connection, and cuts the page's backoff short meanwhile. */
  const online = async (start) => {
    let isDone = false
    const result = start().finally(() => (isDone = true))
    for (let ms = 50; !isDone && !board.status().error; ms *= 2) {
      if (!board.status().connected) {
        skipSecond()
        board.node.reconnect()
      }
      await Promise.race([result, sleep(ms)])
    }
    return result
  }

  const when = (test) =>
    new Promise((resolve) => {
      const look = () => test(board.status()) && resolve()
      board.subscribe(look)
      look()
    })

  return {
    loaded: async () => void (await board.loaded()),
    ready: () => board.ready(),
    shows: () => when(({ hasState }) => hasState),
    view: () => ({
      shown: shown(),
      saved: app.read(board.getState()),
      status: board.status(),
      isHolding: Boolean(hold),
    }),
    /** Each step is an event handler of its own. */
    async take(step) {
      // Nobody types in a page that is still another's.
      if (!viewer || step.as === viewer.name()) (commands[step.do] ?? edit)(step)
      await sleep(0)
    },
    reportKept() {
      if (!isInBrowser || viewer?.name() !== viewer?.account()) return
      report({ is: 'kept', entries: board.status().handedBack.map(describeEntry) })
    },
    async reconnect() {
      board.node.reconnect()
      await sleep(0)
      await viewer.asked()
    },
    ask: (name) => online(() => viewer.isFor(name)),
    save: () => online(board.settled),
    /** Resolves when the page knows of a newer version, and has told the user what is not saved. */
    async expire() {
      await online(() => when(({ outdated }) => outdated))
      await board.settled()
    },
    async catchUp() {
      await online(() => board.node.read())
      await sleep(0)
    },
    close() {
      focus?.field.unbind()
      return board.close()
    },
  }
}
