import type { Methods } from './index.js' with { 'resolution-mode': 'import' }
import type * as api from './undo.js' with { 'resolution-mode': 'import' }

export type Inverse<M extends Methods> = api.Inverse<M>
export type UndoOptions<State, M extends Methods> = api.UndoOptions<State, M>
export type UndoStatus = api.UndoStatus
export type Undo<M extends Methods> = api.Undo<M>
export declare const createUndo: typeof api.createUndo
