import type { Methods, Node } from './index.js'
import type { DocumentSource, Shared, SharedSource } from './shared.js'

/** A point in a history. */
export interface Moment {
  /** Increases with each action, though not always by one. */
  index: number
  /** In ms since 1970. */
  time: number
}

/** A committed action. */
export interface Entry<Action = any> extends Moment {
  /** Who performed it. `name` and `profile` come from a room's token. */
  performer: { id: string; name?: string; profile?: { id: string } } | null
  action: Action
}

/** What a history can show. */
export interface Range {
  first: Moment
  last: Moment
  /** Pairs of indexes between which actions are missing. */
  gaps: { after: number; before: number }[]
}

/**
 * A read-only node that shows a past state. Hooks accept it like any node or document. Its
 * performs reject with `FORBIDDEN`, `set` is ignored, `destroy()` throws `UNSUPPORTED`, and its presence stays empty.
 */
export interface History<State, M extends Methods = Methods>
  extends Node<State, M>, SharedSource<State> {
  /**
   * The moment whose state is shown, or `null` while the history has none. `isMigrated` is `true`
   * if the moment belongs to an older app `version`, so its state has passed through `migrate`.
   * `isInexact` is `true` if replaying the actions around the moment does not reach the next saved
   * state, usually because the reducer has changed. `isSubstitute` is `true` if this moment is
   * earlier than the one that `goTo` was asked for, usually because the actions in between need an
   * older version's reducer. Do not offer to restore a substitute.
   */
  readonly moment:
    (Moment & { isMigrated: boolean; isInexact: boolean; isSubstitute?: boolean }) | null
  /**
   * Shows the state at an entry's index or at a time. If the history starts later, it shows the
   * first moment. Resolves when the state is shown, or when a later call has replaced this one.
   * Rejects with `NOT_FOUND` if the history has the action, but no saved state to replay it from,
   * with `MIGRATION_FAILED` if `migrate` throws or only the server has it, and with `OUTDATED` for
   * a moment of a newer app `version`. The history then stays at its previous moment.
   */
  goTo(moment: number | Date): Promise<void>
  /** The last `limit` actions before an index, oldest first. `limit` is 100 by default. */
  entries(options?: { before?: number; limit?: number }): Promise<Entry[]>
  /** The first and last moments and the gaps, or `null` if the history has no state yet. */
  range(): Promise<Range | null>
  /**
   * Deletes everything before an index or a `Date`, and keeps all later moments. In a room, the token
   * needs the role `judge`. Rejects with `INVALID_ARGUMENT` for a time in ms or in the future.
   */
  forget(before: number | Date): Promise<void>
}

/**
 * Opens the history of a room, or the one that `recordHistory` keeps for tabs, at its last moment.
 * Rejects with `UNSUPPORTED` for other nodes, or if the relay runs without `--history`, and with
 * `FORBIDDEN` if the token lacks the claim `history: true`.
 */
export declare function openHistory<State, M extends Methods>(
  source: Node<State, M> | Shared<State, M> | DocumentSource<State, M>,
): Promise<History<State, M>>

/**
 * Keeps the history of a cluster of tabs in IndexedDB, until the node closes. Call it in each tab,
 * right after creating the node or document. It does nothing in a room or on a server. Beyond `maxBytes`, 50 MB
 * by default, the oldest part is deleted.
 */
export declare function recordHistory(
  source: Node<any, any> | DocumentSource<any>,
  options?: { maxBytes?: number },
): void

export interface TimelineOptions {
  /** A name for the entry's author. By default it is the token's `name`, or "Someone". */
  nameOf?: (entry: Entry) => string | undefined
  /** A CSS color for the entry's author. */
  colorOf?: (entry: Entry) => string | undefined
  /**
   * Adds a button that calls this. Perform your own method here, with `history.getState()`. The
   * button is disabled while the chosen moment cannot be shown.
   */
  onRestore?: () => unknown
}

/** Opens a document's history, and creates its timeline. `history` resolves with the one that it moves. */
export declare function timeline<State>(
  shared: Shared<State>,
  options?: TimelineOptions,
): HTMLElement & { readonly history: Promise<History<State>> }
/**
 * Creates a `<conflux-timeline>` element: a slider, a play button, and the changes grouped by
 * person and time. It lists the changes that exist when it is created, and follows `goTo` and the
 * page's `color-scheme`. Browsers only.
 */
export declare function timeline(history: History<any, any>, options?: TimelineOptions): HTMLElement
