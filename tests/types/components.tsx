// React's components are the objects that `forwardRef` returns.
import { Avatars, Cursors, type DivProps } from 'conflux-wasm/react'
import type { CursorsOptions, Shared } from 'conflux-wasm/shared'
import {
  type ComponentProps,
  type ComponentType,
  type ForwardRefExoticComponent,
  createElement,
  forwardRef,
  memo,
  useRef,
} from 'react'

declare const board: Shared<{ title: string }>

export const Board = forwardRef((_props, forwarded) => (
  <Cursors of={board} ref={forwarded} data-id="board">
    <Avatars of={board} ref={useRef<HTMLDivElement>(null)} />
    <Avatars of={board} ref={useRef<HTMLElement>(null)} />
    <Avatars of={board} ref={useRef(null)} key="a" />
    <Avatars of={board} ref={(div: HTMLDivElement) => div.id} />
  </Cursors>
))
export const Wrapper = (props: ComponentProps<'div'>) => <Cursors {...props} of={board} />
export const Memoized = memo(Cursors)
export const memoized = <Memoized of={board} />
export const props: ComponentProps<typeof Cursors> & Parameters<typeof Cursors>[0] = { of: board }
Cursors satisfies ComponentType<CursorsOptions & DivProps>
createElement(Cursors, { of: board }, 'content')
// @ts-expect-error: `of` is required.
export const unbound = <Cursors />

Cursors satisfies ForwardRefExoticComponent<CursorsOptions & DivProps>
Avatars.$$typeof satisfies symbol
export const focused = <Cursors of={board} ref={(div) => div?.focus()} />
// @ts-expect-error: not a ref.
export const numbered = <Avatars of={board} ref={1} />
// @ts-expect-error: not a function.
Cursors({ of: board })
// @ts-expect-error: not a function.
Avatars({ of: board })
