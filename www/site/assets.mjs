// Keeps a deployment from breaking pages that are cached or open.
//
// The rule: a page loads only files whose content never changes, and these stay online for a while
// after their page is replaced. `node www/site/assets.mjs FOLDER URL` adds those of the live site
// to a new one.
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const LIST = 'assets.json'
/** How long a replaced file stays, in ms. */
const KEEP = 30 * 86_400_000

/**
 * Moves these files of a page's folder to one that is named by their content, and updates the
 * folder's pages.
 * @type {(folder: string, names: string[]) => void}
 */
export const freeze = (folder, names) => {
  const hash = createHash('sha256')
  for (const name of names.toSorted())
    hash.update(name).update(readFileSync(path.join(folder, name)))
  const assets = `assets/${hash.digest('hex').slice(0, 12)}`
  mkdirSync(path.join(folder, assets), { recursive: true })
  for (const name of names) renameSync(path.join(folder, name), path.join(folder, assets, name))
  for (const page of readdirSync(folder)
    .filter((name) => name.endsWith('.html'))
    .map((name) => path.join(folder, name))) {
    writeFileSync(
      page,
      readFileSync(page, 'utf8').replace(/(?<= (?:src|href)=")[^"]+/g, (url) =>
        names.includes(url) ? `${assets}/${url}` : url,
      ),
    )
  }
}

/**
 * Writes the list of a site's own assets. A value is the time at which the file was replaced.
 * @param {string} site
 */
export const listAssets = (site) => {
  const names = readdirSync(site, { recursive: true, encoding: 'utf8' }).map((name) =>
    name.replaceAll(path.sep, '/'),
  )
  writeFileSync(
    path.join(site, LIST),
    JSON.stringify(
      Object.fromEntries(
        names.filter((name) => /(^|\/)assets\/.*\.\w+$/.test(name)).map((name) => [name, null]),
      ),
    ),
  )
}

/**
 * Copies the live site's assets into a new one.
 * @type {(site: string, url: string, now?: number) => Promise<void>}
 */
export const keepAssets = async (site, url, now = Date.now()) => {
  const download = async (/** @type {string} */ name) => {
    const response = await fetch(`${url.replace(/\/$/, '')}/${name}?${now}`)
    if (response.status === 404) return undefined
    if (!response.ok) throw new Error(`${response.url} responded with ${response.status}`)
    return Buffer.from(await response.arrayBuffer())
  }
  const list = JSON.parse(readFileSync(path.join(site, LIST), 'utf8'))
  for (const [name, replaced] of Object.entries(
    JSON.parse(String((await download(LIST)) ?? '{}')),
  )) {
    const bytes =
      !(name in list) &&
      !name.includes('..') &&
      now - (replaced ?? now) < KEEP &&
      (await download(name))
    if (!bytes) continue
    mkdirSync(path.dirname(path.join(site, name)), { recursive: true })
    writeFileSync(path.join(site, name), bytes)
    list[name] = replaced ?? now
  }
  writeFileSync(path.join(site, LIST), JSON.stringify(list))
}

if (process.argv[1] === fileURLToPath(import.meta.url))
  await keepAssets(process.argv[2], process.argv[3])
