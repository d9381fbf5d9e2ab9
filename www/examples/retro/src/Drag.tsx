import { DragDropContext, Draggable, type DropResult, Droppable } from '@hello-pangea/dnd'
import { type ReactNode, useEffect, useRef } from 'react'
import { useBoard, useCanEdit } from './board'
import type { Card } from './state'

function move(columns: Record<string, Card[]>, { source: from, destination: to }: DropResult) {
  if (!to) return columns
  const card = columns[from.droppableId][from.index]
  const rest = {
    ...columns,
    [from.droppableId]: columns[from.droppableId].toSpliced(from.index, 1),
  }
  return { ...rest, [to.droppableId]: rest[to.droppableId].toSpliced(to.index, 0, card) }
}

export function DragArea({ children }: { children: ReactNode }) {
  const board = useBoard()
  const endHold = useRef<() => void>(undefined)
  useEffect(() => () => endHold.current?.(), [])
  return (
    <DragDropContext
      // The library remembers indexes, so other users' changes wait until the drop.
      onBeforeDragStart={() => (endHold.current = board.gesture({ hold: true }))}
      onDragEnd={(result) => {
        board.set('columns', (columns) => move(columns, result))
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
  const canEdit = useCanEdit()
  return (
    <Draggable draggableId={id} index={index} isDragDisabled={!canEdit}>
      {({ innerRef, draggableProps, dragHandleProps }) => (
        <li ref={innerRef} {...draggableProps}>
          {canEdit && <span className="handle" aria-label="Move card" {...dragHandleProps} />}
          {children}
        </li>
      )}
    </Draggable>
  )
}
