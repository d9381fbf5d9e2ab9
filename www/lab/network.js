// The controls that partition a cluster. They stay in place while a node is selected.
import { make } from './dom.js'

/**
 * @param {{ nodes: { name: string }[], cuts: unknown[], broken: unknown }} seen
 * @param {number} half The nodes on one side: one bit for each.
 */
export const network = ({ nodes, cuts, broken }, half) => {
  const everybody = half === 2 ** nodes.length - 1
  const hint = everybody
    ? 'Leave at least one node for the other side.'
    : 'To partition the network, choose the nodes on one side.'
  const sides = nodes.map(({ name }, i) =>
    make('button', { 'data-half': i, 'aria-pressed': (half & (1 << i)) !== 0 }, name),
  )
  /** @type {(text: string, click: string, useless: boolean) => HTMLElement} */
  const button = (text, click, useless) =>
    make('button', { 'data-click': click, disabled: useless || Boolean(broken) }, text)
  return [
    make('p', { className: 'hint' }, hint),
    make(
      'div',
      { className: 'row' },
      ...sides,
      button('Partition', `P${half}`, half === 0 || everybody),
      button('Reconnect all', 'H', cuts.length === 0),
    ),
  ]
}
