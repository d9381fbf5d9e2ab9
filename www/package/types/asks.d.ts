// What the core asks of a browser, and what it is answered. The same list in Rust is
// `src/host/web/asks.rs`.
import type { Status } from './index.js'

/** A question, and the value that comes with it. */
export interface Asks {
  /** Read the registry. Answer: `registry`. */
  read: undefined
  /** Found a cluster with this incarnation and this node, if there is none. Answer: `registry`. */
  found: string
  /**
   * Put a node of this incarnation on the registry. Answer: `registered`, or `lost` if the cluster
   * is over.
   */
  register: string
  /** Write a new node: the incarnation, and the first term and log. Answer: `created`. */
  create: [incarnation: string, hard: Uint8Array | undefined, entries: Uint8Array | undefined]
  /** Take a node over, and read it. Answer: `loaded`. */
  load: undefined
  /** Delete a node. Answer: `deleted`. */
  delete: undefined
  /** Delete everything, if this incarnation is stored or none is given. Answer: `deleted`. */
  deleteAll: string | undefined
  /**
   * Ask for the lock of a node if it is free, wait for it, take it away, or let go of it. Answer:
   * `lock`, later `lost`.
   */
  try: undefined
  await: undefined
  /** Nothing is taken if the lock manager needs more than so many ms to answer. */
  steal: number
  unlock: undefined
  unlockAll: undefined
}

/** An answer, and the value that comes with it. */
export interface Answers {
  registry: { incarnation: string; nodes: string[] } | undefined
  registered: undefined
  created: undefined
  loaded: StoredNode | undefined
  deleted: undefined
  /** Everything up to this write is durable. */
  persisted: number
  /** Whether this page has the lock. */
  lock: boolean
  /** Another page has the node now. */
  lost: undefined
  /** All that the cluster had stored was deleted. */
  storageLost: undefined
  /** Another page has called `destroy()`. */
  destroyed: undefined
  /** This did not work, for this reason, and may work later. */
  failed: string
  /** What is stored is of a later release. */
  unreadable: string
  /** The cluster is another application's. */
  foreign: string
}

/** A node as it is stored. */
export interface StoredNode {
  incarnation: string
  epoch: number
  hard?: Uint8Array
  snapshot?: Uint8Array
  log?: (Uint8Array | number)[]
}

/** The core, as far as a browser talks to it. */
export interface Core {
  answer(what: keyof Answers, generation: number, node: string, value: unknown): void
  turn(due: boolean): void
  visible(visible: boolean): void
  suspend(): void
  resume(): void
  restored(file?: Uint8Array): void
  /** Everything up to this record is durable. */
  recorded(seq: number): void
  /** Whether nothing of these bytes is damaged but for an unfinished end. */
  isWhole(file: Uint8Array): boolean
  /** One value of a node's log that has the same effect as these, written in order. */
  mergeEntries(values: Uint8Array[]): Uint8Array
  broken(code: string, message: string): void
  /** The journals' methods are described in `src/js/journals.rs`. */
  useJournals(keeps: boolean): void
  stopKeeping(): void
  kept(journal: number, number: number): void
  seal(): Uint8Array | undefined
  reclaim(): void
  startNextJournal(next: number, kept: number): void
  left(log: Uint8Array, tail: Uint8Array): any[]
  predictions(): any[]
  storedBefore(): number
  sentBefore(): number
  hide(isHidden: boolean): void
  recover(
    journal: number,
    log: Uint8Array,
    tail: Uint8Array,
    age: number,
    isInDoubt: boolean,
    firstTicket: number,
  ): void
  follow(journal: number): void
  hasPassed(journal: number, log: Uint8Array, tail: Uint8Array): boolean
  watchJournal(journal: number): void
  release(journal: number): void
  postpone(journal: number, isYounger: boolean): void
  mustRestart(): boolean
  discard(journal: number): void
  status(): Omit<Status, 'access' | 'reason'>
  statusJson(): string
  pending(): number
  connected(): boolean
  acceptedBytes(): number
  firstBytes(): number | undefined
  revoked(): void
  hold(isHeld: boolean): void
  nextJournal(): number | undefined
  connectAs(journal: number): void
  forget(): void
  /** Replaces a pending perform's method and arguments. Empty `args` drop it. */
  amend(ticket: number, name: string, args: string): void
}

/** The whole core of a node: see `src/js/node.rs`. Arguments, actions and claims are JSON. */
export interface CoreNode extends Core {
  state(): unknown
  provisional(): unknown
  /** Returns the ticket of the perform that this one replaces, or 0. */
  perform(
    ticket: number,
    name: string,
    args: string,
    timeout?: number,
    optimistic?: boolean,
    key?: number,
  ): number
  replaceable(key?: number): string | undefined
  isNearLimit(): boolean
  performer(): [id: string, name: string, claims: string, performId: string] | undefined
  read(ticket: number): void
  present(json: string): void
  broadcast(json: string): boolean
  /** Keeps the leadership in this tab until `unpin`. Returns `false` during a handover. */
  pin(): boolean
  unpin(): void
  receive(frame: Uint8Array): void
  changed(): void
  limit(max: number): void
  wantSnapshot(): void
  watch(isWatched: boolean): void
  simulate(paused: boolean, isolated: boolean): void
  /** Only a stopped core uses the ticket, to reject it. */
  destroy(ticket: number): void
  approveReplay(hasCopy: boolean): void
  lastSaved(
    logs: (StoredNode | Uint8Array | undefined)[],
    newest: number,
  ): [] | [version: number, state: string, ...actions: string[]]
  showSaved(state: unknown): void
  close(patience?: number): void
  free(): void
}

/** What the nodes of one WebAssembly instance share. */
export interface Instance {
  /** Stops each node after a crash. */
  ends: Map<object, (error?: Error & { code: string }) => void>
  /** What was thrown when the instance crashed. */
  cause?: unknown
}

/** The class that the WebAssembly bindings export. */
export interface CoreClass {
  new (
    options: object,
    channel: object | undefined,
    hooks: object,
    initial: unknown,
    hidden: boolean,
  ): CoreNode
  connection(hasTokens: boolean): { free(): void }
  instance?: Instance
}

/** Tells the user of an error. */
export type Report = (code: string, message: string) => void
