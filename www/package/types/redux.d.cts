import type * as api from './redux.js' with { 'resolution-mode': 'import' }

export type SharedOptions<Shared> = api.SharedOptions<Shared>
export declare const confluxEnhancer: typeof api.confluxEnhancer
export declare const sharedOptions: typeof api.sharedOptions
export declare const sharedChanged: typeof api.sharedChanged
export declare const actionRejected: typeof api.actionRejected
export type ActionMatcher = api.ActionMatcher
export declare const invertSync: typeof api.invertSync
