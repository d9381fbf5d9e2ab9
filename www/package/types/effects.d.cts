import type * as api from './effects.js' with { 'resolution-mode': 'import' }
import type { Methods } from './index.js' with { 'resolution-mode': 'import' }

export type EffectOptions<
  State,
  M extends Methods,
  Item extends { id: string | number },
> = api.EffectOptions<State, M, Item>
export declare const runEffects: typeof api.runEffects
