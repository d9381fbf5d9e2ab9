// The part of docs/angular.md's project that `ng new` writes.
import { Component, provideZonelessChangeDetection } from '@angular/core'
import { bootstrapApplication } from '@angular/platform-browser'
import { RouterOutlet, provideRouter, withComponentInputBinding } from '@angular/router'
import { routes } from './app/app.routes'

@Component({ selector: 'app-root', imports: [RouterOutlet], template: '<router-outlet />' })
class App {}

bootstrapApplication(App, {
  providers: [
    provideRouter(routes, withComponentInputBinding()),
    'Zone' in globalThis ? [] : provideZonelessChangeDetection(),
  ],
}).then((app) => Object.assign(globalThis, { app }))
