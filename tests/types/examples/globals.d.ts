// What the guide's examples use and do not define.
declare function reducer(
  state: string[] | undefined,
  action: { type: 'add'; text: string },
): string[]
declare function notify(message: string): void
declare function draw(id: string, shape: unknown): void

// As in `vite/client`.
interface ImportMeta {
  readonly hot?: { readonly data: any }
}
