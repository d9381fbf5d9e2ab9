// A <textarea> on a shared text.

const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)))

/** Paragraphs of made-up words. One curly quote makes V8 store each character in two bytes. */
const proseOf = (length, isWide) => {
  const word = (i) => (i * 2_654_435_761).toString(36).slice(-2 - (i % 6)) + (i % 70 ? ' ' : '.\n')
  const words = Array.from({ length: length / 4 }, (_, i) => word(i))
  return `${isWide ? '’' : ''}${words.join('')}`.slice(0, length)
}

const BINDINGS = {
  bound: (field, board, { bindText }) => bindText(field, board, 'text'),
  ordinary(field, board) {
    const render = () => field.value !== board.get().text && (field.value = board.get().text)
    field.addEventListener('input', () => board.set('text', field.value))
    board.subscribe(render)
    render()
  },
}

let field, board

export const join = async ({ path, url, room }) => {
  const { createShared } = await import(`${path}/shared.js`)
  const rules = { initial: { text: '' }, merge: { text: { kind: 'text' } } }
  board = createShared({ ...rules, room, channel: { name: 'websocket', url } })
  await board.ready()
}

/** Shows the field with the caret in the middle of its text, and in view. */
export const show = async ({ path, binding, length, isWide }) => {
  board.set('text', proseOf(length, isWide))
  await board.settled()
  document.body.innerHTML = '<textarea cols="80" rows="20" spellcheck="false"></textarea>'
  field = document.querySelector('textarea')
  BINDINGS[binding](field, board, await import(`${path}/text.js`))
  field.focus()
  field.setSelectionRange(length / 2, length / 2)
  field.scrollTop = (field.scrollHeight - field.clientHeight) / 2
}

export const catchUp = () => board.node.read().then(painted)

export const settle = async () => {
  await board.settled()
  await painted()
  if (board.getState().text !== field.value) throw new Error('the field and the room differ')
}

/** Types above the part of the text that the other page has in view. */
export const typeAbove = async (key) => {
  board.set('text', (text) => text.slice(0, 5000) + key + text.slice(5000))
  await board.settled()
}
