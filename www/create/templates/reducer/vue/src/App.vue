<script setup lang="ts">
import { useProvisional } from 'conflux-wasm/vue'
import { submitText } from './feedback'
import { node } from './store'

const todos = useProvisional(node)
const add = submitText((text) => node.perform('add', [text]))
</script>

<template>
  <form @submit="add">
    <input aria-label="New to-do" placeholder="What needs doing?" />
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
