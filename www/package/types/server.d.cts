import type * as api from './server.js' with { 'resolution-mode': 'import' }

export declare const signToken: typeof api.signToken
export declare const serveRooms: typeof api.serveRooms
export declare const createServer: typeof api.createServer
export declare const deleteRoom: typeof api.deleteRoom
export declare const revokeAccess: typeof api.revokeAccess
export type Authorize = api.Authorize
export type Server = api.Server
