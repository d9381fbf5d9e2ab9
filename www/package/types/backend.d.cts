import type * as api from './backend.js' with { 'resolution-mode': 'import' }

export declare const connectServer: typeof api.connectServer
export type Identity = api.Identity
