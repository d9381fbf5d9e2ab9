<script setup>
import { board } from './board.js'

onNuxtReady(() => (globalThis.board = board))
</script>

<template><NuxtPage /></template>
