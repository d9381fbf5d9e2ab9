import type * as api from './server.js' with { 'resolution-mode': 'import' }

export declare const signToken: typeof api.signToken
export declare const serveRooms: typeof api.serveRooms
