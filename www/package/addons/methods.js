// Wrappers for methods, which check the caller or the arguments first.
import { fail } from '../common/errors.js'
import { badArgument, isMissing } from '../common/options.js'
import { isServer } from '../common/roles.js'

/** @import { Callback, Judge } from '../api/context.js' */
/** @import { Schema } from '../types/methods.js' */
/**
 * A result of a Standard Schema (https://standardschema.dev).
 * @typedef {{ message: string, path?: Iterable<PropertyKey | { key: PropertyKey }> }} Issue
 * @typedef {{ value?: unknown, issues?: Iterable<Issue> }} Result
 */

/** A rejection names so many issues, each with so many characters at most. */
const [MAX_ISSUES, MAX_LENGTH] = [3, 200]

/** @param {Issue} issue */
const describeIssue = ({ message, path = [] }) => {
  const place = [...path].map((key) => String(typeof key === 'object' ? key.key : key)).join('.')
  // ArkType's messages begin with the path.
  const text = !place || message.startsWith(`${place} `) ? message : `${place}: ${message}`
  return text.length > MAX_LENGTH
    ? `${[...text.slice(0, MAX_LENGTH)].slice(0, -1).join('')}…`
    : text
}

/**
 * @param {Schema} schema
 * @param {unknown} value
 * @returns {Result}
 */
const run = (schema, value) => {
  const result = /** @type {Result | Promise<Result>} */ (schema['~standard'].validate(value))
  if (result instanceof Promise) {
    result.catch(() => {})
    // A TypeError, so that a server reports it as a bug. zod also gets here if a refinement throws.
    const bug = new TypeError('a schema returned a Promise: it must be synchronous, and not throw')
    throw Object.assign(bug, { code: 'ASYNC_METHOD' })
  }
  return result
}

/**
 * A `null` stands for `undefined` if the caller says so. HTTP requests and old stored performs
 * cannot say it, so a schema that refuses one of the two gets the other.
 * @type {(schema: Schema, value: unknown, wasUndefined: boolean) => Result}
 */
const validate = (schema, value, wasUndefined) => {
  if (value !== null) return run(schema, value)
  const [first, second] = wasUndefined ? [undefined, null] : [null, undefined]
  const result = run(schema, first)
  if (!result.issues) return result
  const other = run(schema, second)
  return other.issues ? result : other
}

/**
 * The arguments as the perform's caller passed them (common/args.js), unless another method has
 * called this one with `null` in other places.
 * @type {(node: any, args: unknown[]) => unknown[]}
 */
const asPassed = (node, args) => {
  /** @type {unknown[] | undefined} */
  const passed = node?.[Symbol.for('conflux.args')]
  if (passed?.length !== args.length) return args
  return passed.every((arg, i) => isMissing(arg) === isMissing(args[i])) ? passed : args
}

/** @type {(schemas: readonly Schema[], method: Callback) => Callback} */
export const withArgs = (schemas, method) => {
  if (!Array.isArray(schemas) || !schemas.every((schema) => schema?.['~standard']?.validate))
    throw badArgument('withArgs', 'a list with a Standard Schema for each argument', schemas)
  if (typeof method !== 'function') throw badArgument('withArgs', 'a method', method)
  /**
   * @this {Judge}
   * @param {unknown[]} args
   */
  return function (...args) {
    const passed = asPassed(this, args)
    const results = schemas.map((schema, i) => validate(schema, args[i], passed[i] === undefined))
    if (!results.some(({ issues }) => issues)) {
      const values = results.map(({ value }) => value)
      return method.apply(this, values)
    }
    const issues = results.flatMap(({ issues = [] }) => [...issues])
    const more = issues.length > MAX_ISSUES ? [`and ${issues.length - MAX_ISSUES} more`] : []
    const texts = [...issues.slice(0, MAX_ISSUES).map(describeIssue), ...more]
    return fail('INVALID_ARGUMENT', texts.join('; '))
  }
}

/** @type {(method: Callback) => Callback} */
export const serverOnly = (method) => {
  if (typeof method !== 'function') throw badArgument('serverOnly', 'a method', method)
  /**
   * @this {Judge}
   * @param {unknown[]} args
   */
  return function (...args) {
    if (isServer(this)) return method.apply(this, args)
    return fail('FORBIDDEN', 'only the server can call this method')
  }
}
