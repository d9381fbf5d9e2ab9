<script setup lang="ts">
import { useProvisional } from 'conflux-wasm/vue'
import { ref } from 'vue'
import { node } from './store'

const todos = useProvisional(node)
const text = ref('')

function add() {
  node.perform('add', [text.value])
  text.value = ''
}
</script>

<template>
  <form @submit.prevent="add">
    <input v-model="text" aria-label="New to-do" placeholder="What needs doing?" required />
    <button>Add</button>
  </form>
  <ul>
    <li v-for="todo in todos" :key="todo.id">
      <label>
        <input type="checkbox" :checked="todo.done" @change="void node.perform('setDone', [todo.id, !todo.done])" />
        {{ todo.text }}
      </label>
      <button :aria-label="`Remove ${todo.text}`" @click="void node.perform('remove', [todo.id])">×</button>
    </li>
  </ul>
</template>
