/**
 * A map that all entries share, although several bundle their own copy of the file that uses it.
 * @type {(name: string) => WeakMap<any, any>}
 */
export const globalMap = (name) =>
  (Object(globalThis)[Symbol.for(`conflux.${name}`)] ??= new WeakMap())
