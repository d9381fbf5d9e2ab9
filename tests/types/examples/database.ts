// The pool of docs/backend.md, which docs/files.md imports.
export declare const database: import('pg').Pool
