import type { Plugin } from 'vite'

export interface PluginOptions {
  /**
   * The path of a module, such as `src/server.ts`, whose default export is the options of
   * `createServer`. It may also export `routes`, a function that gets the server and returns a
   * middleware with your own routes, such as an Express app. Only the plugin calls `routes`: in
   * production, mount it yourself.
   */
  server: string
}

/**
 * Runs your server inside `vite dev` and `vite preview`. In `vite dev`, it restarts when the module
 * or one of its imports changes, and the rooms are kept. Vite never serves the server's key or the
 * rooms' files. Needs Vite 6.1 or newer.
 */
export declare function conflux(options: PluginOptions): Plugin
export default conflux
