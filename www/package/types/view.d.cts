import type * as api from './view.js' with { 'resolution-mode': 'import' }

export declare const watchView: typeof api.watchView
