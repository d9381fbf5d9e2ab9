import {
  type Collection,
  changes,
  empty,
  get,
  remove,
  set,
  setMany,
  update,
  values,
} from 'conflux-wasm/collection'

interface Shape {
  x: number
}

const none: Collection<Shape> = empty
const shapes = update(set(none, 'a', { x: 1 }), 'a', (shape) => ({ x: shape.x + 1 }))
export const x: number | undefined = get(remove(shapes, 'b'), 'a')?.x
export const all: Shape[] = values(shapes)
export const moved: (Shape | undefined)[] = changes(none, shapes).map(({ after }) => after)
export const byNumber: Collection<string, number> = setMany(empty, [[1, 'one']])

// @ts-expect-error A shape has an `x`.
update(shapes, 'a', () => 'text')
