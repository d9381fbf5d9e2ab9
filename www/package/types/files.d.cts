import type * as api from './files.js' with { 'resolution-mode': 'import' }

export type FileReference = api.FileReference
export type Files = api.Files
export type FilesOptions = api.FilesOptions
export type Upload = api.Upload
export declare const openFiles: typeof api.openFiles
