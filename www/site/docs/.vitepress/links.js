// The docs link to files elsewhere in the repository, which are not on the site.
import { existsSync } from 'node:fs'
import path from 'node:path'

/**
 * A markdown-it plugin that points those links to the repository, or leaves only their text if its
 * URL is unknown.
 * @param {import('vitepress').MarkdownRenderer} markdown
 * @param {{ root: string, repository?: string }} options
 */
export const repositoryLinks = (markdown, { root, repository }) => {
  markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
    const inline = tokens.flatMap(({ children }) => children ?? [])
    for (const [index, token] of inline.entries()) {
      const href = token.type === 'link_open' && token.attrGet('href')
      if (!href || !href.startsWith('../')) continue
      const target = path.posix.join('docs', path.posix.dirname(env.relativePath ?? '.'), href)
      if (target.startsWith('docs/')) continue
      if (!existsSync(path.join(root, target.split('#')[0])))
        throw new Error(`${env.relativePath} links to ${href}, which does not exist`)
      if (repository) {
        token.attrSet('href', `${repository}/blob/HEAD/${target}`)
        continue
      }
      for (const tag of [token, inline.slice(index).find(({ type }) => type === 'link_close')])
        Object.assign(tag ?? {}, { type: 'text', content: '' })
    }
  })
}
