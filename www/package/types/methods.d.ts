import type { Judging, MethodResult, RunsOn } from './index.js'

/** A [Standard Schema](https://standardschema.dev), such as one of zod, Valibot or ArkType. */
export interface Schema {
  readonly '~standard': {
    readonly validate: (value: unknown) => unknown
    readonly types?: { readonly input: unknown; readonly output: unknown } | undefined
  }
}

/** The types of the values that go into the schemas, or come out. */
type Values<S extends readonly Schema[], Side extends 'input' | 'output'> = {
  -readonly [K in keyof S]: NonNullable<S[K]['~standard']['types']>[Side]
}

/** The last arguments can be left out if they can be `undefined`. */
type WithOptional<Args extends unknown[], Optional extends unknown[] = []> = Args extends [
  ...infer First,
  infer Last,
]
  ? undefined extends Last
    ? WithOptional<First, [Last?, ...Optional]>
    : [...Args, ...Optional]
  : [...Args, ...Optional]

/**
 * Validates a method's arguments, with one schema for each. The method gets the schemas' output,
 * and `perform` takes their input types. Invalid arguments reject with `INVALID_ARGUMENT` and the
 * schemas' messages. A message about a value inside an object begins with its path, such as
 * `tags.0:`. Arguments without a schema are dropped. Schemas must be synchronous. They get
 * `undefined` if the caller has passed that, where a plain method gets `null`. A schema that refuses
 * one of the two gets the other. If you wrap the result in your own function, pass on `this`, and
 * keep the arguments in their places.
 */
export declare function withArgs<
  const S extends readonly Schema[],
  R extends MethodResult,
  This = Judging<any>,
>(
  schemas: S,
  method: (this: This, ...args: Values<S, 'output'>) => R,
): ((...args: WithOptional<Values<S, 'input'>>) => R) & RunsOn<This>

/**
 * Restricts a method to callers with the `judge` role: your server's node, and its requests to the
 * HTTP API. Any other perform rejects with `FORBIDDEN`.
 */
export declare function serverOnly<
  Args extends unknown[],
  R extends MethodResult,
  This = Judging<any>,
>(method: ((this: This, ...args: Args) => R) & RunsOn<This>): ((...args: Args) => R) & RunsOn<This>

export {}
