import type * as api from './react.js' with { 'resolution-mode': 'import' }

export declare const useConflux: typeof api.useConflux
export declare const useNode: typeof api.useNode
export declare const usePending: typeof api.usePending
export declare const usePresence: typeof api.usePresence
export declare const useProvisional: typeof api.useProvisional
export declare const useStatus: typeof api.useStatus
export declare const useUndo: typeof api.useUndo
export declare const useView: typeof api.useView
export declare const useShared: typeof api.useShared
export declare const useDocument: typeof api.useDocument
export declare const Cursors: typeof api.Cursors
export declare const Avatars: typeof api.Avatars
export declare const fromAtoms: typeof api.fromAtoms
export declare const withFirstView: typeof api.withFirstView
