// Each test checks that it starts from nothing, and then leaves something behind. The setup file of
// docs/testing.md has to clean that up.
import { createHook } from 'node:async_hooks'
import { act, fireEvent, render, screen } from '@testing-library/react'
import { StrictMode } from 'react'
import { afterAll, beforeEach, expect, test } from 'vitest'

/**
 * The timers and handles that Conflux has created, with their stacks. In a test runner it unrefs
 * them, so `process.getActiveResourcesInfo` would not list them.
 */
const resources = new Map()
createHook({
  init(id, type) {
    // These end only when they are garbage collected.
    if (['PROMISE', 'RANDOMBYTESREQUEST'].includes(type)) return
    const { stack } = new Error(type)
    if (stack.includes('node_modules/conflux-wasm/')) resources.set(id, stack)
  },
  destroy: (id) => resources.delete(id),
}).enable()

/** Node.js reports the end of a resource in a later turn of its event loop. */
const expectNoResources = async () => {
  for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate)
  expect([...resources.values()]).toEqual([])
}
beforeEach(expectNoResources)
afterAll(expectNoResources)

const click = () => fireEvent.click(screen.getByRole('button'))
const LEFT_BEHIND = {
  async 'a saved state, an undo step and presence'(board) {
    click()
    act(() => board.set('likes', (likes) => likes + 10))
    board.presence.set({ name: 'Ann' })
    await act(board.settled)
    expect(board.getState()).toEqual({ likes: 11, fan: 'ann' })
  },
  'a pending perform': click,
  'pending work while offline'(board) {
    act(() => board.node.simulate({ isolated: true }))
    click()
    act(() => board.set('likes', 7))
  },
  'pending work in a frozen page'(board) {
    act(() => board.node.simulate({ paused: true }))
    click()
  },
  'a held gesture, which has a timer'(board) {
    act(() => void board.gesture({ hold: true }))
    expect([...resources.values()].join()).toContain('Error: Timeout')
  },
  nothing() {},
}

for (const component of ['App', 'Notes']) {
  for (const [name, leave] of Object.entries(LEFT_BEHIND)) {
    test(`${component} starts from nothing, and leaves ${name}`, async () => {
      const [{ [component]: Page }, documents] = [
        await import('./App.jsx'),
        await import('./board.js'),
      ]
      render(<Page />, { wrapper: StrictMode })
      await screen.findByText('0 likes')
      const board = component === 'App' ? documents.board : documents.openNotes()
      await act(board.settled)
      expect(board.getState()).toEqual({ likes: 0, fan: null })
      expect(board.status()).toMatchObject({ hasState: true, pending: 0, canUndo: false })
      expect(board.presence.all()).toEqual([])
      await leave(board)
    })
  }
}
