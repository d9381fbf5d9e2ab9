import type * as api from './server.js' with { 'resolution-mode': 'import' }

export declare const signToken: typeof api.signToken
export declare const serveRooms: typeof api.serveRooms
export declare const createServer: typeof api.createServer
export type Authorize = api.Authorize
export type Server = api.Server
