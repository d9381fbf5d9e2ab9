// The docs link to files elsewhere in the repository, of which the site has only the examples.
import { existsSync } from 'node:fs'
import path from 'node:path'

/** How the guides send a reader to the repository. */
const MENTION = /(?<=\b(?:clone|clone of) )the repository|(?<=\bin )a clone\b(?! of the repo)/gi

/**
 * The URL of an example's source, relative to the site, or `undefined` for any other path.
 * @param {string} target A path in the repository.
 */
const exampleUrl = (target) => {
  const [isExample, name, file] = /^www\/examples(?:\/([^/#]*)\/?([^#]*))?/.exec(target) ?? []
  if (!isExample) return undefined
  if (!name || name === 'README.md') return 'examples/'
  return `examples/${name}.html${file && `#${file}`}`
}

/**
 * A markdown-it plugin that points those links to the site's examples or to the repository, or
 * leaves only their text if its URL is unknown. It also links each mention of a clone.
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
      const example = exampleUrl(target)
      if (example) {
        const site = '../'.repeat((env.relativePath ?? '').split('/').length)
        // As HTML, because VitePress takes a link token for one to a page of the docs.
        const content = `<a href="${site}${example}" target="_self">`
        Object.assign(token, { type: 'html_inline', content })
        continue
      }
      if (repository) {
        token.attrSet('href', `${repository}/blob/HEAD/${target}`)
        continue
      }
      for (const tag of [token, inline.slice(index).find(({ type }) => type === 'link_close')])
        Object.assign(tag ?? {}, { type: 'text', content: '' })
    }
  })
  const { text } = markdown.renderer.rules
  if (!repository || !text) return
  markdown.renderer.rules.text = (tokens, index, ...rest) => {
    const html = text(tokens, index, ...rest)
    const isInLink = tokens[index].level > 0
    return isInLink ? html : html.replace(MENTION, `<a href="${repository}">$&</a>`)
  }
}
