import type { Identity } from 'conflux-wasm/backend'

export declare function userOf(request: unknown): Identity | undefined
export declare function mayPublish(user: Identity, room: string): Promise<boolean>
