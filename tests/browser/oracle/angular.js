import '@angular/compiler'
import * as ng from '@angular/core'
import { FormsModule } from '@angular/forms'
import { createApplication } from '@angular/platform-browser'
import { sharedSignal } from 'conflux-wasm/angular'
import { LETTERS, initial, updates } from './data.js'

const { computed, effect, linkedSignal, model, signal } = ng
const component = (metadata, type) =>
  ng.Component({ changeDetection: ng.ChangeDetectionStrategy.OnPush, ...metadata })(type)

/** What differs between the two sides. */
const SIDE = new ng.InjectionToken('side')

const Stepper = component(
  {
    selector: 'app-stepper',
    template: '<button type="button" (click)="value.set(value() + 1)">step {{ value() }}</button>',
  },
  class {
    value = model(0)
  },
)
// Angular's build adds these for `model()`.
ng.Input({ isSignal: true, alias: 'value' })(Stepper.prototype, 'value')
ng.Output('valueChange')(Stepper.prototype, 'value')

const field = (name) => `[ngModel]="form().${name}" (ngModelChange)="edit('${name}', $event)"`
const FORM = `
  {{ rendered() }} {{ title() }}
  <input [(ngModel)]="title" />
  <textarea ${field('notes')}></textarea>
  <input type="number" ${field('number')} />
  <input type="checkbox" ${field('isChecked')} />
  <select ${field('option')}>${LETTERS.map((it) => `<option>${it}</option>`).join('')}</select>`
const APP = `
  {{ rendered() }}
  @for (name of names; track name) {
    <button type="button" (click)="actions[name]()">{{ name }}</button>
  }
  <app-stepper [(value)]="count" />
  @for (todo of todos(); track todo.id) {
    <p>{{ todo.text }} {{ todo.at.x }} {{ todo === selected() }}</p>
  }
  @if (isOpen()) { <app-form /> }`

const Form = component(
  { selector: 'app-form', imports: [FormsModule], template: FORM },
  class {
    side = ng.inject(SIDE)
    form = this.side.use('form')
    title = this.side.use('title')
    rendered = () => this.side.log('render the form')
    edit = (name, value) => this.form.update((form) => ({ ...form, [name]: value }))

    constructor() {
      const { forms, log } = this.side
      forms.push(this)
      log('set during construction', this.title.set(`${this.title()}!`), this.title())
    }
  },
)

const App = component(
  { selector: 'app-root', imports: [Stepper, Form], template: APP },
  class {
    side = ng.inject(SIDE)
    count = this.side.use('count')
    todos = this.side.use('todos')
    selected = linkedSignal(() => this.todos()[0])
    isOpen = signal(true)
    rendered = () => this.side.log('render the app')

    constructor() {
      const { use, log, random, forms } = this.side
      const { count, todos, selected, isOpen } = this
      const [again, scores] = [use('count').asReadonly(), use('scores')]
      const length = computed(() => todos().length)
      log('signals', [count, again].map(ng.isSignal), 'set' in again)
      effect(() => log('count', count(), again()))
      effect(() => log('length', length()))
      effect(() => {
        scores.update(({ a }) => ({ a: a + length() }))
        log('write in an effect', ng.untracked(scores))
      })
      const setters = { count: count.update, todos: todos.update, form: use('form').set }
      const common = updates(setters, { random })
      this.actions = {
        ...common,
        'same value': () => todos.set(todos()),
        'read after a write': () => log(common.count(), count(), again()),
        'write in a computed'() {
          try {
            computed(() => count.set(-1))()
          } catch (error) {
            log(error.code, count())
          }
        },
        select: () => selected.set(todos().at(-1)),
        'use the first form': () => forms[0].title.set(`${forms[0].title()}?`),
        open: () => isOpen.update((it) => !it),
      }
      this.names = Object.keys(this.actions)
    }
  },
)

export const mount = async (target, { board, log, random }) => {
  const native = Object.entries(initial()).map(([key, it]) => [key, signal(it)])
  const use = (key) => (board ? sharedSignal(board, key) : new Map(native).get(key))
  const app = await createApplication({
    providers: [
      ng.provideZonelessChangeDetection(),
      { provide: SIDE, useValue: { use, log, random, forms: [] } },
    ],
  })
  const { hostView } = ng.createComponent(App, {
    environmentInjector: app.injector,
    hostElement: target,
  })
  app.attachView(hostView)
  return {
    // `ngModel` writes to its field in a microtask after the render.
    idle: () => app.whenStable().then(() => scheduler.yield()),
    data: () => Object.fromEntries(native.map(([key, get]) => [key, get()])),
    unmount: () => app.destroy(),
  }
}
