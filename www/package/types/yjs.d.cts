import type * as api from './yjs.js' with { 'resolution-mode': 'import' }
import type { Methods } from './index.js' with { 'resolution-mode': 'import' }

export type StoredDoc = api.StoredDoc
export type YjsEdit = api.YjsEdit
export type YjsChange = api.YjsChange
export type ProviderOptions = api.ProviderOptions
export type ConfluxProvider<
  State = StoredDoc,
  M extends Methods = api.YjsMethods,
  Source = unknown,
> = api.ConfluxProvider<State, M, Source>
export declare const ConfluxProvider: typeof api.ConfluxProvider
export declare const fromDoc: typeof api.fromDoc
export declare const prepareUpdate: typeof api.prepareUpdate
export declare const storeUpdate: typeof api.storeUpdate
export declare const toDoc: typeof api.toDoc
export declare const yjsOptions: typeof api.yjsOptions
