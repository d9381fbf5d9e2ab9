// Reads what a page has in IndexedDB, while Conflux creates and deletes databases there.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'

/** Runs in the page. */
const readAll = async ([prefix, store]) => {
  const read = (name) =>
    new Promise((resolve, reject) => {
      const opening = indexedDB.open(name)
      // It was deleted since it was listed. Opening it would create one without stores, which
      // Conflux could not use.
      opening.onupgradeneeded = () => {
        opening.transaction.abort()
        resolve([])
      }
      opening.onerror = () => reject(opening.error)
      opening.onsuccess = () => {
        const reading = opening.result.transaction(store).objectStore(store).getAll()
        opening.result.close()
        reading.onerror = () => reject(reading.error)
        reading.onsuccess = () => resolve(reading.result)
      }
    })
  const databases = []
  for (const { name } of await indexedDB.databases()) {
    if (!name.startsWith(prefix)) continue
    const records = (await read(name)).filter((value) => ArrayBuffer.isView(value))
    databases.push({ name, texts: records.map((bytes) => new TextDecoder().decode(bytes)) })
  }
  return databases.filter(({ texts }) => texts.length > 0)
}

/**
 * The databases whose names start with `prefix` and that have binary records in `store`, each with
 * those records as text.
 */
export const readDatabases = (page, prefix, store = 'records') =>
  page.evaluate(readAll, [prefix, store])

/** All records of those databases as one text. */
export const storedText = async (page, prefix) =>
  (await readDatabases(page, prefix)).flatMap(({ texts }) => texts).join()

/** Waits until the text of those databases meets a condition. */
export const untilStored = async (page, prefix, condition) => {
  const deadline = Date.now() + 30_000
  while (!(await condition(await storedText(page, prefix)))) {
    assert.ok(Date.now() < deadline, `still false of ${prefix}* after 30 s: ${condition}`)
    await sleep(20)
  }
}
