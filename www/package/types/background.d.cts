import type * as api from './background.js' with { 'resolution-mode': 'import' }

export declare const adoptUnsent: typeof api.adoptUnsent
export declare const closeInBackground: typeof api.closeInBackground
export declare const listUnsent: typeof api.listUnsent
export declare const logout: typeof api.logout
export declare const pendingInBackground: typeof api.pendingInBackground
export declare const sendUnsent: typeof api.sendUnsent
