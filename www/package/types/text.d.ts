import type { ConfluxError, Methods, Node } from './index.js'
import type { Undo } from './undo.js'

/**
 * A text in the state. It starts as a plain string, and `applyChange` adds a history of its last
 * 200 edits. Read it with `plainText`.
 */
export type SharedText = string | { text: string; history: string }

/**
 * What a perform carries: replacements in the text that their author saw. Pass it to
 * `transformEdit`.
 */
export type TextEdit = {
  id: string
  steps: {
    length: number
    at: number
    remove: string
    insert: string
    before: string
    after: string
    view?: { revision: number; seen: string[] }
  }[]
  /** The whole text before the steps, if the author was offline. */
  base?: string
}

/**
 * What an action carries: an edit that fits the text it was transformed for. Pass it to
 * `applyChange`.
 */
export type TextChange = {
  id: string
  steps: {
    revision: number
    seen: string[]
    length: number
    at: number
    remove: string
    insert: string
  }[]
  /**
   * `true` if the edit's position is an estimate, because the text no longer remembers the version
   * that the author saw. Ask the user to check the result. Estimates are less reliable in a text with
   * more characters than a sixth of `maxActionBytes`.
   */
  isApproximate: boolean
}

/** The text as a string. */
export declare function plainText(text: SharedText): string

/**
 * Call this in a method. Adjusts an edit to the current text, which may contain other edits that
 * its author had not seen. Throws `INVALID_ARGUMENT` for a malformed edit, and `TEXT_CONFLICT` if
 * an edit from `createEdit` or `invertChange` does not find the text that it removes.
 */
export declare function transformEdit(text: SharedText, edit: TextEdit): TextChange

/** Call this in the reducer, with the text that the method saw. Returns the new text. */
export declare function applyChange(text: SharedText, change: TextChange): SharedText

/**
 * Call this in undo's `invert`. Returns the edit that reverses a change and keeps other people's
 * later edits.
 */
export declare function invertChange(before: SharedText, change: TextChange): TextEdit

/**
 * Creates an edit from code instead of a field. The edit replaces the part in which the two strings
 * differ, even if other edits have moved that part meanwhile.
 */
export declare function createEdit(from: string, to: string): TextEdit

/** A method's parameters before the edit. */
type Leading<F> = F extends (...args: [...infer A, TextEdit]) => unknown ? A : never

/** Which text a field shows, and how it is edited. */
export interface TextFieldOptions<State, M extends Methods, K extends keyof M & string> {
  node: Node<State, M>
  /**
   * Returns the text. It must not throw if its item is missing:
   * `(state) => state.cards[id]?.notes`.
   */
  select(state: State): SharedText | undefined
  /**
   * The method to perform. It gets `args`, and then the edit. The page needs it too, to show the
   * edit at once.
   */
  method: K
  /** Identifies the text, such as `[id, 'notes']`. Default: none. */
  args?: Leading<M[K]>
  /**
   * Records the edits in this undo history, which the field's shortcuts then use. By default the
   * field has its own.
   */
  undo?: Undo<M>
  /**
   * Called for each rejected edit, which disappears from the field. Default: `console.warn`. The
   * node also emits `rejected`.
   */
  onError?(error: ConfluxError): void
}

/**
 * A top-level key, or a path such as `['cards', id, 'text']`. A list item is named by its id, or without
 * one by its index. `'*'` searches all items or properties, as in `['columns', '*', 'cards', id, 'text']`,
 * and tries one with the id `'*'` first. `{ key }` names an ordinary key or id, and never searches.
 */
export type TextPath = string | readonly (string | number | { key: string | number })[]

/** A document, or a Redux or Zustand store with `sync`. */
export interface TextStore {
  getState(): unknown
  subscribe(listener: () => void): () => void
}

/**
 * Binds an `<input>` or `<textarea>` to a string with the rule `{ kind: 'text' }`, and returns a function
 * that unbinds it. The binding owns the field's `value`. The field refuses input with `access: 'read'`, and
 * while its item is missing, unless `set` creates it.
 * @param set Stores the new string, synchronously. Redux needs it. By default, the binding sets the path.
 */
export declare function bindText(
  field: HTMLInputElement | HTMLTextAreaElement,
  store: TextStore,
  path: TextPath,
  set?: (text: string) => void,
): () => void
/**
 * Binds an `<input>` or `<textarea>` to a shared text, and returns a function that unbinds it. The
 * binding owns the field's `value`: it undoes a form reset, and a change by a script that
 * dispatches no `input` event.
 */
export declare function bindText<State, M extends Methods, K extends keyof M & string>(
  field: HTMLInputElement | HTMLTextAreaElement,
  options: TextFieldOptions<State, M, K>,
): () => void

/** `bindText` as a callback ref for React and Vue. It can be created on every render. */
export declare function textRef(
  store: TextStore,
  path: TextPath,
  set?: (text: string) => void,
): (field: unknown) => void
/** The same for a `SharedText` in the state of a node. */
export declare function textRef<State, M extends Methods, K extends keyof M & string>(
  options: TextFieldOptions<State, M, K>,
): (field: unknown) => void
