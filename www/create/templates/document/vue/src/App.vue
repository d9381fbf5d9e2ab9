<script setup lang="ts">
import { useShared } from 'conflux-wasm/vue'
import { ref } from 'vue'
import { board } from './board'
import { newId } from './rules'

const todos = useShared(board, 'todos')
const text = ref('')

function add() {
  board.perform('add', [newId(), text.value])
  text.value = ''
}
</script>

<template>
  <form @submit.prevent="add">
    <input v-model="text" aria-label="New to-do" placeholder="What needs doing?" required />
    <button>Add</button>
  </form>
  <ul>
    <li v-for="(todo, index) in todos" :key="todo.id">
      <label>
        <input v-model="todo.done" type="checkbox" />
        {{ todo.text }}
      </label>
      <button :aria-label="`Remove ${todo.text}`" @click="todos.splice(index, 1)">×</button>
    </li>
  </ul>
</template>
