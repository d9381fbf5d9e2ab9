// Angular signals for documents. They take a document, or a function that returns one.
import { DestroyRef, NgZone, computed, effect, inject, signal, untracked } from '@angular/core'
import { scopeOf } from '../sync/data/item-identity.js'
import { fromView, toView } from './angular-items.js'
import { hooksFor, internalsOf, keyOf, ownDocument, subscribeTo } from './bindings.js'

export { withFirstView } from './bindings.js'

/** @import { Signal, WritableSignal } from '@angular/core' */
/** @import * as api from '../types/angular.js' */
/** @import { Source, UseSource } from './bindings.js' */
/** @typedef {Source['watch']} Watch */

/** @type {(value: any) => any} */
const now = (value) => (typeof value === 'function' ? value() : value)

/**
 * The signals that count each document's changes. A document has one subscription of each kind for
 * its whole life, and Angular removes the readers of a signal itself. So the signals below need no
 * injection context, and stay current in an async handler that outlives its component.
 * @type {WeakMap<object, Map<Watch, WritableSignal<number>>>}
 */
const counters = new WeakMap()

/**
 * A document may notify during a computation or a render, where Angular forbids writes.
 * @param {WritableSignal<number>} changes
 */
const increment = (changes) => untracked(() => changes.update((count) => count + 1))

/** @type {(from: any, watch: Watch) => void} */
const track = (from, watch) => {
  const document = /** @type {any} */ (internalsOf(from)?.document)
  const owner = document ?? from
  const known = counters.get(owner) ?? new Map()
  // First, so that the app's listeners read current values, even if they have subscribed earlier.
  if (document && known.size === 0) subscribeTo(from, () => known.forEach(increment), 'first')
  if (!known.has(watch)) {
    const changes = signal(0)
    untracked(() => watch(from, () => increment(changes)))
    counters.set(owner, known.set(watch, changes))
  }
  known.get(watch)()
}

/**
 * It always reads the current value, because hydration in Angular accepts one that differs from the
 * server's. `input` is first called on the first read, when a component has its inputs.
 * @type {UseSource<unknown>}
 */
const signalOf = (input, { watch, read }, _selector, _isEqual, without) => {
  const current = computed(() => now(input))
  return computed(() => {
    const from = current()
    if (!from) return without
    const value = untracked(() => read(from))
    track(from, watch)
    return value
  })
}

const { useStatus, usePresence } = hooksFor(signalOf)

/** @type {typeof api.sharedStatus} */
export const sharedStatus = (/** @type {unknown} */ from) => /** @type {any} */ (useStatus(from))

/** @type {typeof api.sharedPresence} */
export const sharedPresence = (from) => /** @type {any} */ (usePresence(from))

/** @type {typeof api.sharedSignal} */
export const sharedSignal = (shared, key) => {
  const current = computed(() => now(shared))
  const ofKey = keyOf(key, 'sharedSignal')
  /** @type {unknown} */
  let view
  /** @param {any} from */
  const read = (from) => (view = toView(ofKey.read(from), view, scopeOf(from, [key])))
  const source = { ...ofKey, read, watch: subscribeTo }
  const value = /** @type {Signal<any>} */ (signalOf(current, source))
  const latest = () => untracked(() => source.read(current()))
  /** @param {unknown} next */
  const set = (next) => {
    signal(null).set(null) // throws where Angular forbids writes, as in `computed` or a template
    latest() // throws without a document
    untracked(() => current().set(key, fromView(next)))
  }
  /** @param {(value: any) => unknown} change */
  const update = (change) => set(change(latest()))
  return /** @type {any} */ (
    Object.assign(
      computed(() => value()),
      { set, update, asReadonly: () => value },
    )
  )
}

/** @type {typeof api.injectDocument} */
export const injectDocument = (create) => {
  const zone = inject(NgZone)
  let isDestroyed = false
  /** @type {(() => unknown) | undefined} */
  let release
  // Outside the zone, a message or heartbeat that changes no signal runs no change detection.
  const current = computed(() =>
    zone.runOutsideAngular(() => {
      const { shared, retain } = ownDocument(create, 'injectDocument', false)
      untracked(() => {
        release?.()
        release = retain()
        if (isDestroyed) release()
      })
      return shared
    }),
  )
  // Opens and switches the document even if nothing reads it.
  effect(() => void current())
  inject(DestroyRef).onDestroy(() => {
    isDestroyed = true
    release?.()
  })
  return current
}
