import type * as api from './text.js' with { 'resolution-mode': 'import' }

export type SharedText = api.SharedText
export type TextEdit = api.TextEdit
export type TextChange = api.TextChange
export type TextPath = api.TextPath
export type TextStore = api.TextStore
export declare const applyChange: typeof api.applyChange
export declare const bindText: typeof api.bindText
export declare const createEdit: typeof api.createEdit
export declare const invertChange: typeof api.invertChange
export declare const plainText: typeof api.plainText
export declare const textRef: typeof api.textRef
export declare const transformEdit: typeof api.transformEdit
