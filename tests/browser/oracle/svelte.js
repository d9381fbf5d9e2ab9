import * as svelte from 'svelte'
import App from './App.svelte'

export const mount = (target, props) => {
  const app = svelte.mount(App, { target, props })
  return {
    idle: () => scheduler.yield(),
    data: () => app.all,
    unfinished: app.unfinished,
    rows: () => app.all.rows,
    unmount: () => svelte.unmount(app),
  }
}
