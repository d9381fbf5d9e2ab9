<script setup>
import { usePresence, useProvisional, useStatus } from 'conflux-wasm/vue'
import { ref, watchEffect } from 'vue'
import { Person, fields } from './form.js'
import { node } from './node.js'

const animals = ['Badger', 'Fox', 'Hare', 'Heron', 'Lynx', 'Otter', 'Owl', 'Stork']
const name = ref((localStorage.name ??= animals[Math.floor(Math.random() * animals.length)]))
/** The field in which this user is. */
const here = ref(null)
const problem = ref('')

const form = useProvisional(node)
const status = useStatus(node)
const people = usePresence(node)

watchEffect(() => {
  localStorage.name = name.value
  node.presence.update({ name: name.value, field: here.value })
})
const othersIn = (field) =>
  people.value
    .filter(({ isOwn, value }) => !isOwn && Person.safeParse(value).data?.field === field)
    .map(({ value }) => value.name)

const perform = async (...call) => {
  problem.value = ''
  await node.perform(...call).catch((error) => (problem.value = error.message))
}
// It cannot be taken back, so it shows only when it counts.
const send = () => perform('send', [name.value], { optimistic: false })
</script>

<template>
  <header>
    <h1>Our trip</h1>
    <label>You are <input v-model="name" maxlength="20" /></label>
  </header>
  <form @submit.prevent="send">
    <label v-for="field of fields" :key="field.name" :class="{ busy: othersIn(field.name).length }">
      <span>{{ field.label }} <i v-for="other of othersIn(field.name)" :key="other">{{ other }}</i></span>
      <input
        :name="field.name"
        :type="field.type ?? 'text'"
        :value="form.values[field.name] ?? ''"
        :disabled="form.sentBy !== null"
        @input="perform('fill', [field.name, $event.target.value])"
        @focus="here = field.name"
        @blur="here = null"
      />
    </label>
    <p v-if="form.sentBy" role="status">
      {{ form.sentBy }} has sent the form. <button type="button" @click="perform('startAnew')">Plan another trip</button>
    </p>
    <button v-else>Send</button>
    <p role="alert">{{ problem }}</p>
  </form>
  <footer>{{ status.connected ? `${people.length} here` : 'No connection. What you do now waits until there is one.' }}</footer>
</template>
