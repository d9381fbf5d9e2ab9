<script setup>
import { useShared } from 'conflux-wasm/vue'
import { board } from '../board.js'

const likes = useShared(board, 'likes')
</script>

<template>
  <button @click="likes++">{{ likes }} likes</button>
</template>
