'use client'
import { Avatars, useShared } from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'

const board = createShared({ name: 'board', initial: { title: 'from initial' } })

export default function Page() {
  const [title] = useShared(board, 'title')
  return (
    <main>
      {title} <Avatars of={board} />
    </main>
  )
}
