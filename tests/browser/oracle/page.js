// Shows one app twice, with its framework's own state and with a document, and uses both alike.
import { generator } from '../../node/random-edits.mjs'
import { initial } from './data.js'
import { createShared } from 'conflux-wasm/shared'

const CONTROLS = 'button, input, select, textarea'

export const use = (control, n) => {
  if (['button', 'checkbox', 'radio'].includes(control.type)) return control.click()
  if (control.options) {
    const option = control.options[n % control.options.length]
    option.selected = !(control.multiple && option.selected)
  } else {
    const values = { number: n, range: n, date: `2030-01-1${n % 10}` }
    // React ignores an event after the element's own setter.
    Reflect.set(Object.getPrototypeOf(control), 'value', values[control.type] ?? ` a${n}`, control)
  }
  for (const type of ['input', 'change']) control.dispatchEvent(new Event(type, { bubbles: true }))
}

const valueOf = (control) =>
  control.options
    ? Array.from(control.selectedOptions, ({ text }) => text)
    : [control.value, control.checked]

export const openSide = async (mount, seed, board) => {
  const target = document.body.appendChild(document.createElement('form'))
  const calls = []
  const log = (...parts) => void calls.push(JSON.stringify(parts))
  const app = await mount(target, { board, log, random: generator(seed) })
  const controls = () => [...target.querySelectorAll(CONTROLS)]
  const look = () => ({
    html: target.innerHTML,
    values: controls().map(valueOf),
    calls: calls.splice(0),
  })
  return { ...app, target, controls, look }
}

/** Returns what both sides show after each step, and their data at the end. */
export const compare = async (mount, seed, steps) => {
  const board = createShared({ name: `oracle-${seed}`, initial: initial() })
  await board.ready()
  const sides = [await openSide(mount, seed), await openSide(mount, seed, board)]
  const random = generator(seed + 1000)
  const trace = []
  const record = async (step, isSaved) => {
    if (isSaved) await board.settled()
    for (const side of sides) await side.idle()
    trace.push([step, ...sides.map((side) => side.look())])
  }
  await record('mount')
  for (let step = 0; step < steps; step++) {
    const controls = sides[0].controls()
    const [index, n] = [random(controls.length), random(100)]
    for (const side of sides) {
      const control = side.controls()[index]
      if (control) use(control, n)
      await side.idle()
    }
    await record(`step ${step}: ${controls[index].outerHTML}`, random(3) === 0)
  }
  await record('saving', true)
  trace.push(['stored data', { ...initial(), ...sides[0].data() }, board.getState()])
  const result = JSON.stringify(trace)
  for (const side of sides) {
    side.unmount()
    side.target.remove()
  }
  await board.close()
  return result
}
