// A Signal Form over a document's list, as in docs/angular.md.
import '@angular/compiler'
import { Component } from '@angular/core'
import { FormField, form } from '@angular/forms/signals'
import { bootstrapApplication } from '@angular/platform-browser'
import { injectDocument, sharedSignal } from 'conflux-wasm/angular'
import { createShared } from 'conflux-wasm/shared'

const rules = { initial: { notes: [] }, merge: { 'notes.*.text': { kind: 'text' } } }

const Notes = Component({
  selector: 'app-root',
  imports: [FormField],
  template: '@for (note of fields; track note) { <input [formField]="note.text" /> }',
})(
  class {
    board = injectDocument(() => (globalThis.board = createShared({ name: 'notes', ...rules })))
    notes = (globalThis.notes = sharedSignal(this.board, 'notes'))
    fields = form(this.notes)
  },
)
document.body.innerHTML = '<app-root></app-root>'
export const started = bootstrapApplication(Notes)
