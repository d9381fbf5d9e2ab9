import { useStatus } from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'
import { createContext, useContext } from 'react'
import { useListed } from './list'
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
  const listed = useListed()?.role === 'viewer' ? 'read' : 'write' // until the server answers
  return (access ?? listed) === 'write' && !outdated && !error
}
