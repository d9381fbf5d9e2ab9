// Angular apps for cases.mjs, compiled in the page. They use zone.js if the page has loaded it.
import '@angular/compiler'
import * as ng from '@angular/core'
import { bootstrapApplication } from '@angular/platform-browser'
import { injectDocument, sharedPresence, sharedSignal, sharedStatus } from 'conflux-wasm/angular'
import { openHistory } from 'conflux-wasm/history'
import { createShared } from 'conflux-wasm/shared'
import { rules } from './rules.js'

const url = new URLSearchParams(location.search).get('url')
const open = (room, onRejected) =>
  createShared({ ...rules, onRejected, ...(room ? { room, channel: { url } } : { name: 'tabs' }) })

const Board = ng.Component({
  selector: 'app-board',
  changeDetection: ng.ChangeDetectionStrategy.OnPush,
  template: `<h1>{{ room() }}: {{ status().hasState ? title() : 'loading' }}</h1>
    <p>{{ names() }}</p>`,
})(
  class {
    room = ng.input.required()
    board = injectDocument(() => open(this.room()))
    past = ng.signal(undefined)
    title = sharedSignal(() => this.past() ?? this.board(), 'title')
    status = sharedStatus(this.board)
    people = sharedPresence(this.board)
    names = ng.computed(() => this.people().flatMap(({ value }) => value?.name ?? []))

    constructor() {
      globalThis.board = this
    }
  },
)
// Angular's build adds this for `input()`.
ng.Input({ isSignal: true, alias: 'room' })(Board.prototype, 'room')

/** Uses the binding, in a component that an input controls. */
const WithSignals = ng.Component({
  selector: 'app-root',
  imports: [Board],
  template: '@if (room()) { <app-board [room]="room()" /> }',
})(
  class {
    room = ng.signal('a')
  },
)

/** The timers that zone.js would wait for. */
const timers = []
const watchTimers = (run) =>
  globalThis.Zone.current
    .fork({
      name: 'timers',
      onScheduleTask(parent, _current, target, task) {
        if (task.type === 'macroTask') timers.push(task.source)
        return parent.scheduleTask(target, task)
      },
    })
    .run(run)

const Service = ng.Injectable({ providedIn: 'root' })(
  class {
    code = ''
    board = watchTimers(() => open(globalThis.serviceRoom, ({ code }) => (this.code = code)))
  },
)

/** Has no binding and no signals, so only zone.js tells Angular of a change. */
const WithFields = ng.Component({
  selector: 'app-root',
  changeDetection: ng.ChangeDetectionStrategy.Default,
  template: '<h1>{{ state.title }} {{ state.likes }}</h1><p>{{ service.code }}</p>',
})(
  class {
    service = ng.inject(Service)
    board = this.service.board
    state = this.board.get()

    constructor() {
      this.board.subscribe(() => (this.state = this.board.get()))
    }
  },
)

const start = async (name) => {
  const zoneless =
    ng.provideZonelessChangeDetection ?? ng.provideExperimentalZonelessChangeDetection
  document.body.innerHTML = '<app-root></app-root>'
  const app = await bootstrapApplication({ WithSignals, WithFields }[name], {
    providers: ['Zone' in globalThis ? ng.provideZoneChangeDetection() : zoneless()],
  })
  const zone = app.injector.get(ng.NgZone)
  const inZone = (run) => zone.run(() => ('Zone' in globalThis ? watchTimers(run) : run()))
  Object.assign(globalThis, { app, root: app.components[0].instance, inZone })
}

export * from 'conflux-wasm/angular'
export { ng as core, openHistory, open as openRoom, start, timers }
