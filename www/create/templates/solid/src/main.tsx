import { render } from '@solidjs/web'
import { App } from './App'

const app = document.getElementById('app')
if (!app) throw new Error('index.html has no element with the id "app"')

render(() => <App />, app)
