import { render } from 'solid-js/web'
import { App } from './App'

const app = document.getElementById('app')
if (!app) throw new Error('index.html has no element with the id "app"')

render(() => <App />, app)
