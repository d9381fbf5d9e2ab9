// The data of the `network` benchmark. A board has groups of shapes, and an edit is
// `[group, items by id]`. All subjects get the same shapes.

const GROUP_SIZE = 100
const SELECTION = 8
const MOVES_PER_DRAG = 30

/** A pseudorandom 32-bit number for each integer. */
const hash = (n) => {
  n = Math.imul(n ^ (n >>> 16), 0x45d9f3b)
  n = Math.imul(n ^ (n >>> 16), 0x45d9f3b)
  return (n ^ (n >>> 16)) >>> 0
}

export const times = (length, create) => Array.from({ length }, (_, i) => create(i))

const shape = (n, offset) => [
  hash(3 * n + 1).toString(36),
  {
    type: n % 3 ? 'rectangle' : 'note',
    x: (hash(3 * n + 2) % 4_000) + 3 * offset,
    y: (hash(3 * n + 3) % 4_000) + 2 * offset,
    width: 120,
    height: 80,
    color: ['red', 'blue', 'green'][n % 3],
    text: `Card ${n}`,
  },
]

/** An edit that writes `count` shapes, moved by `offset` steps. */
export const shapes = (first, count, offset = 0) => [
  `g${Math.floor(first / GROUP_SIZE)}`,
  Object.fromEntries(times(count, (i) => shape(first + i, offset))),
]

/** Edits from `create` whose JSON adds up to `bytes`. */
export const editsOfSize = (bytes, create) => {
  const edits = []
  while (bytes > 0) {
    edits.push(create(edits.length))
    bytes -= JSON.stringify(edits.at(-1)).length
  }
  return edits
}

export const board = (bytes) => editsOfSize(bytes, (i) => shapes(i * GROUP_SIZE, GROUP_SIZE))

/** The nth move in a series of drags, within the first 90 groups, which a board of 1 MB has. */
export const move = (n) => {
  const group = Math.floor(n / MOVES_PER_DRAG) % 90
  return shapes(group * GROUP_SIZE, SELECTION, 1 + (n % MOVES_PER_DRAG))
}

/** An edit with random bytes in Base64, like an image's data URL. */
export const image = (bytes) => {
  const random = () =>
    String.fromCharCode.apply(null, crypto.getRandomValues(new Uint8Array(3_000)))
  return ['images', { photo: times(bytes / 3_000, () => btoa(random())).join('') }]
}

export const cursor = (n) => ({
  name: `Guest number ${n}`,
  color: 'hsl(210 70% 40%)',
  selected: ['shape-1234567890'],
  x: Math.random() * 999,
  y: Math.random() * 999,
})
