// Prints a component with a first view, as a server renders it.
import 'zone.js/node'
import '@angular/compiler'
import { Component } from '@angular/core'
import { bootstrapApplication } from '@angular/platform-browser'
import { renderApplication } from '@angular/platform-server'
import * as conflux from 'conflux-wasm/angular'
import { createShared } from 'conflux-wasm/shared'

const first = { index: 1, version: 1, state: { title: 'Shopping' } }
const App = Component({
  selector: 'app-root',
  template: '{{ title() }} {{ likes() }} {{ status().hasState }} {{ people().length }}',
})(
  class {
    board = conflux.injectDocument(() =>
      createShared({ room: 'notes', initial: { title: '', likes: 0 } }),
    )
    title = conflux.sharedSignal(() => conflux.withFirstView(this.board(), first), 'title')
    likes = conflux.sharedSignal(this.board, 'likes')
    status = conflux.sharedStatus(this.board)
    people = conflux.sharedPresence(this.board)
  },
)

const bootstrap = (context) => bootstrapApplication(App, { providers: [] }, context)
console.log(await renderApplication(bootstrap, { document: '<app-root></app-root>' }))
