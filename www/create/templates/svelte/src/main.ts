import { mount } from 'svelte'
import App from './App.svelte'

const app = document.getElementById('app')
if (!app) throw new Error('index.html has no element with the id "app"')

mount(App, { target: app })
