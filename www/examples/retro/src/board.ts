import { useStatus } from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'
import { createContext, useContext } from 'react'
import { onRejected } from './rejected'
import { rules } from './rules'
import { user } from './user'

export const openBoard = (id: string) =>
  createShared({
    ...rules,
    room: `retro-${id}`,
    firstView: true,
    offline: user,
    onRejected,
  })

export const BoardContext = createContext<ReturnType<typeof openBoard>>(null!)
export const useBoard = () => useContext(BoardContext)

export function useCanEdit() {
  const { access, outdated, error } = useStatus(useBoard())
  return (access ?? 'write') === 'write' && !outdated && !error
}
