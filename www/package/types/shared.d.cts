import type * as api from './shared.js' with { 'resolution-mode': 'import' }

export type Shared<State> = api.Shared<State>
export type SharedOptions<State> = api.SharedOptions<State>

export declare const avatars: typeof api.avatars
export declare const createShared: typeof api.createShared
export declare const cursors: typeof api.cursors
