import type * as api from './redux.js' with { 'resolution-mode': 'import' }

/** @deprecated Use `Action` from `redux`, with `confluxEnhancer`. */
export type ReduxAction = api.ReduxAction
/** @deprecated Use `Reducer` from `redux`, with `confluxEnhancer`. */
export type Reducer<State, A extends ReduxAction> = api.Reducer<State, A>
/** @deprecated Use `SharedOptions`, with `confluxEnhancer`. */
export type StoreOptions<A extends ReduxAction> = api.StoreOptions<A>
/** @deprecated Use the type of your own Redux store, with `confluxEnhancer`. */
export type ConfluxStore<State, A extends ReduxAction> = api.ConfluxStore<State, A>
/** @deprecated Use `confluxEnhancer` with your own Redux store. */
export declare const reduxOptions: typeof api.reduxOptions
/** @deprecated Use `confluxEnhancer` with your own Redux store. */
export declare const createStore: typeof api.createStore
export type SharedOptions<Shared> = api.SharedOptions<Shared>
export declare const confluxEnhancer: typeof api.confluxEnhancer
export declare const sharedOptions: typeof api.sharedOptions
export declare const sharedChanged: typeof api.sharedChanged
export declare const actionRejected: typeof api.actionRejected
export type ActionMatcher = api.ActionMatcher
export declare const invertSync: typeof api.invertSync
