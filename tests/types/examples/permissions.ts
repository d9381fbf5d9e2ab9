// What the OIDC example imports from the app.
export declare const roleOf: (sub: string, room: string) => Promise<'read' | 'write' | undefined>
