<script setup>
import { useCards } from '../stores/cards.js'

const store = useCards()
</script>

<template>
  <div>
    <input v-model="store.cards[0].title" />
    <button @click="store.add()">Add</button>
    <p>{{ store.cards.map(({ title }) => title).join() }}</p>
  </div>
</template>
