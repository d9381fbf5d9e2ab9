import { eventually } from '../relay/support.mjs'

/** Waits until a page has begun to cache its room. Its node writes the rest when it closes. */
export const hasCachedCopy = (page) =>
  eventually(() =>
    page.evaluate(async () => {
      const done = (request) =>
        new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
      const found = (await indexedDB.databases()).find(({ name }) =>
        name.startsWith('conflux:room:'),
      )
      if (!found) return false
      const database = await done(indexedDB.open(found.name))
      const [name] = database.objectStoreNames
      return done(database.transaction(name).objectStore(name).count()).finally(() =>
        database.close(),
      )
    }),
  )
