// The document of pages.mjs, for its pages and its server.
export const RULES = {
  initial: { list: [], object: {}, text: '' },
  merge: { text: { kind: 'text' } },
}
