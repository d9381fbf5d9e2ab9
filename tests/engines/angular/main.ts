import { Component, provideZonelessChangeDetection, signal } from '@angular/core'
import { bootstrapApplication } from '@angular/platform-browser'
import conflux from 'conflux-wasm'

const node = conflux({
  cluster: 'angular',
  channel: { name: 'broadcast' },
  methods: { add: (n: number) => n },
  reduce: (sum: number = 0, n) => sum + (n ?? 0),
})

@Component({
  selector: 'app-root',
  template: '<button (click)="add()">state {{ state() }}</button>',
})
class App {
  state = signal(node.getState())
  add = () => node.perform('add', [7])

  constructor() {
    node.subscribe(() => this.state.set(node.getState()))
  }
}

bootstrapApplication(App, {
  providers: 'Zone' in globalThis ? [] : [provideZonelessChangeDetection()],
})
