import type { Node, WebsocketChannel } from './index.js'
import type { DocumentSource } from './shared.js'

/** Identifies a file. It is plain JSON, so you can put it into actions and the state. */
export interface FileReference {
  /** The SHA-256 of the content, in hexadecimal digits. */
  id: string
  /** The MIME type that the uploader has given. Nothing checks it against the content. */
  type: string
  /** The size in bytes. */
  size: number
}

/** A file that the relay does not have yet. */
export interface Upload extends FileReference {
  /** The number of bytes that have been uploaded. */
  sent: number
}

/** The options of `openFiles`. */
export interface FilesOptions {
  /** The largest file that `add` accepts. Default: 25 MiB, like the relay's `--max-file`. */
  maxFileBytes?: number
  /**
   * The limit for the downloads of all rooms in this browser. The least recently used ones are
   * deleted first. Default: 200 MiB in a page, and 0 elsewhere.
   */
  maxCacheBytes?: number
}

/** The options of `files.copy`. */
export interface CopyOptions {
  /** The room that has the file, on the same server. Between tabs, it is the name of a cluster. */
  from: string
  /**
   * A token for that room. By default, a channel such as `{ room: 'board' }` asks its server for one,
   * and a channel with its own `token` uses that. A copy that continues after a reload gets the default.
   */
  token?: WebsocketChannel['token']
}

/** The files of a room, or of a cluster of tabs. */
export interface Files {
  /**
   * Stores a file in the browser, and resolves with its reference. In a room it is then uploaded in
   * the background, and counts in `status().pending`. If the relay refuses it, the node emits
   * `rejected` with the name `files.add`.
   *
   * Without browser storage, as in Node.js, this waits for the upload, and rejects if the relay
   * refuses the file.
   */
  add(blob: Blob): Promise<FileReference>
  /**
   * Resolves with a file's content. It waits for the connection, and for an upload that has not
   * finished. Rejects with `NOT_FOUND` if the file was removed.
   *
   * A type in which a browser could run scripts, such as HTML or SVG, is replaced with
   * `application/octet-stream`, so the blob's object URL is safe to open.
   */
  get(file: FileReference, options?: { signal?: AbortSignal }): Promise<Blob>
  /**
   * Gets a file from another room, and adds it to this one. The reference stays the same, so you can
   * put it into the state at once. Until the file is uploaded, it counts in `status().pending`.
   *
   * A file that this user has in the browser, cached or still unsent, is copied without a connection.
   * Any other is downloaded first. That rejects with `FORBIDDEN` if the user cannot read the room,
   * and with `NOT_FOUND` if the room lacks the file. Remove the reference from the state then, or other
   * users keep waiting for the file.
   *
   * It resolves when `add` would, so the other room is no longer needed. If the node closes before
   * that, it rejects with `CLOSED`, but a page continues the copy like an upload, also after a reload.
   */
  copy(file: FileReference, options: CopyOptions): Promise<FileReference>
  /**
   * Deletes a file for everybody. Undo and the history cannot bring it back, but the same content
   * can be added again. In a room, this waits for the connection. With tokens, it rejects with
   * `FORBIDDEN` unless the role is `judge`.
   */
  remove(file: FileReference): Promise<void>
  /**
   * Shows a file in an `<img>`, and sets its `data-state` to `loading`, `ready` or `failed`. While
   * the file's upload has not begun, the element also has the attribute `data-missing`. A cached
   * image is shown at once, and is withdrawn if the file was removed or the user has lost access.
   * @returns a function that cancels the download and releases the URL
   */
  show(image: HTMLImageElement, file: FileReference): () => void
  /** This user's unfinished uploads. The array is stable until one of them changes. */
  uploads: () => readonly Upload[]
  /**
   * Calls `callback` when `uploads()` changes.
   * @returns a function that removes the callback
   */
  subscribe: (callback: () => void) => () => void
}

/**
 * Returns the files of a node or a document, and resumes the uploads that earlier pages have left.
 * Later calls for it return the same object. Throws `UNSUPPORTED` for a fixed cluster. A document's
 * files wait for its engine, and report a refused upload to its `onRejected`.
 */
export function openFiles(
  source: Node<any, any> | DocumentSource<any>,
  options?: FilesOptions,
): Files
