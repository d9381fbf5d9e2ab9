// What the docs' servers import from the app.
export declare const userOf: (request: unknown) => Promise<string | undefined>
export declare const roleOf: (sub: string, room: string) => Promise<'read' | 'write' | undefined>
export declare const authorize: import('conflux-wasm/server').Authorize
