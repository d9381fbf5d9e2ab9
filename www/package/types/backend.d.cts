import type * as api from './backend.js' with { 'resolution-mode': 'import' }

export declare const connectServer: typeof api.connectServer
export declare const deleteRoom: typeof api.deleteRoom
export declare const revokeAccess: typeof api.revokeAccess
export type Identity = api.Identity
