// VitePress fixes the site's path at build time. The docs are built for a placeholder instead,
// which is replaced here by relative URLs, so that the same folder works under any path.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'

export const BASE = '/__base__/'
/** The real path at run time. */
const RUNTIME_BASE = 'window.__VP_SITE_DATA__.base'

/** @type {import('vitepress').Plugin} */
export const relocateScripts = {
  name: 'relocate',
  enforce: 'pre',
  config: () => ({
    experimental: { renderBuiltUrl: (_, { ssr }) => (ssr ? undefined : { relative: true }) },
  }),
  transform(code, id, options) {
    if (options?.ssr) return undefined
    // The search index is one string, with the URL of each section.
    if (id.endsWith('@localSearchIndexroot'))
      return `${code}.replaceAll('${BASE}', ${RUNTIME_BASE})`
    return id.includes('/vitepress/dist/client/')
      ? code.replaceAll('import.meta.env.BASE_URL', RUNTIME_BASE)
      : undefined
  },
}

/**
 * Rewrites the pages, and the text files for language models.
 * @param {string} folder
 * @param {string} [url] its public URL
 */
export const relocateFiles = (folder, url) => {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.(html|md|txt)$/.test(name),
  )) {
    const file = path.join(folder, name)
    const relative = '../'.repeat(name.split(path.sep).length - 1) || './'
    const text = readFileSync(file, 'utf8')
    // Inline scripts run before the app's module. Links become absolute, because the router changes
    // the page's URL.
    const script = `<script>${RUNTIME_BASE}=new URL('${relative}',location).pathname;for(const a of document.querySelectorAll('[href^="."]'))a.href=a.href;for(const i of document.images)i.src=i.src</script>`
    writeFileSync(
      file,
      name.endsWith('.html')
        ? text.replaceAll(BASE, relative).replace('</body>', `${script}</body>`)
        : text.replaceAll(BASE, url ?? relative),
    )
  }
}
