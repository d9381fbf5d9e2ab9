<script setup lang="ts">
import { textRef } from 'conflux-wasm/text'
import { Avatars, Cursors, useShared, useUndo } from 'conflux-wasm/vue'
import { board } from './board'
import { submitText } from './feedback'
import { newId } from './rules'

const todos = useShared(board, 'todos')
const history = useUndo(board)

const add = submitText((text) => board.perform('add', [newId(), text]))
</script>

<template>
  <Cursors :of="board">
    <header>
      <Avatars :of="board" />
      <button :disabled="!history.canUndo" @click="board.undo">Undo</button>
      <button :disabled="!history.canRedo" @click="board.redo">Redo</button>
    </header>
    <form @submit="add">
      <input aria-label="New to-do" placeholder="What needs doing?" />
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
    <textarea :ref="textRef(board, 'notes')" aria-label="Notes" placeholder="Shared notes" />
  </Cursors>
</template>
