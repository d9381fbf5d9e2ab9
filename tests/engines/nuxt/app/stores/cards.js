import { useShared } from 'conflux-wasm/vue'
import { defineStore } from 'pinia'
import { board } from '../board.js'

export const useCards = defineStore('cards', () => {
  const cards = useShared(board, 'cards')
  const add = () => cards.value.push({ id: crypto.randomUUID(), title: 'New' })
  return { cards, add }
})
