import type { Methods } from './index.js' with { 'resolution-mode': 'import' }
import type * as api from './shared.js' with { 'resolution-mode': 'import' }

export type DocumentMethods<State> = api.DocumentMethods<State>
export type DocumentRules<State> = api.DocumentRules<State>
export type Shared<State, M extends Methods = any> = api.Shared<State, M>
export type SharedOptions<State, M extends Methods = Methods> = api.SharedOptions<State, M>

export declare const avatars: typeof api.avatars
export declare const createShared: typeof api.createShared
export declare const cursors: typeof api.cursors
export declare const saveChanges: typeof api.saveChanges
