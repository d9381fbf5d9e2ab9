// The team chat of docs/effects.md.
export declare const postToChat: (
  text: string,
  options: { idempotencyKey: string; signal: AbortSignal },
) => Promise<void>
