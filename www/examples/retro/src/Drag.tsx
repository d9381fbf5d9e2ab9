import { DragDropContext, Draggable, type DropResult, Droppable } from '@hello-pangea/dnd'
import { type ReactNode, useEffect, useRef } from 'react'
import { board } from './board'

function move({ source: from, destination: to }: DropResult) {
  if (!to) return
  board.set('columns', (columns) => {
    const card = columns[from.droppableId][from.index]
    const rest = {
      ...columns,
      [from.droppableId]: columns[from.droppableId].toSpliced(from.index, 1),
    }
    return { ...rest, [to.droppableId]: rest[to.droppableId].toSpliced(to.index, 0, card) }
  })
}

export function DragArea({ children }: { children: ReactNode }) {
  const endHold = useRef<() => void>(undefined)
  useEffect(() => () => endHold.current?.(), [])
  return (
    <DragDropContext
      // The library remembers indexes, so other users' changes wait until the drop.
      onBeforeDragStart={() => (endHold.current = board.gesture({ hold: true }))}
      onDragEnd={(result) => {
        move(result)
        endHold.current?.()
      }}
    >
      <main>{children}</main>
    </DragDropContext>
  )
}

export function DropList({ id, children }: { id: string; children: ReactNode }) {
  return (
    <Droppable droppableId={id}>
      {({ innerRef, droppableProps, placeholder }) => (
        <ul ref={innerRef} {...droppableProps}>
          {children}
          {placeholder}
        </ul>
      )}
    </Droppable>
  )
}

type ItemProps = { id: string; index: number; children: ReactNode }

export function DragItem({ id, index, children }: ItemProps) {
  return (
    <Draggable draggableId={id} index={index}>
      {({ innerRef, draggableProps, dragHandleProps }) => (
        <li ref={innerRef} {...draggableProps}>
          <span className="handle" aria-label="Move card" {...dragHandleProps} />
          {children}
        </li>
      )}
    </Draggable>
  )
}
