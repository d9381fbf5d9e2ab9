<script setup>
import { useShared } from 'conflux-wasm/vue'
import { board } from '../board.js'

const cards = useShared(board, 'cards')
const card = cards.value.find(({ id }) => id === 'a')
</script>

<template>
  <div>
    <input v-model="card.title" />
    <p>{{ card.title }}</p>
  </div>
</template>
