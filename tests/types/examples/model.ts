// The language model of docs/effects.md.
export declare const generate: (question: string, signal: AbortSignal) => AsyncIterable<string>
