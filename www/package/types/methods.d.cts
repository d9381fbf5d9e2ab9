import type * as api from './methods.js' with { 'resolution-mode': 'import' }

export type Schema = api.Schema
export declare const withArgs: typeof api.withArgs
export declare const serverOnly: typeof api.serverOnly
