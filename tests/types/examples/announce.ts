// The team chat of docs/effects.md.
export declare const announce: (text: string, signal: AbortSignal) => Promise<void>
