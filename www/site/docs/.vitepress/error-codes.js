// Gives each code in the tables of docs/errors.md an anchor, so that the search leads to its row.

/**
 * A markdown-it plugin.
 * @param {import('vitepress').MarkdownRenderer} markdown
 */
export const errorAnchors = (markdown) => {
  markdown.core.ruler.push('error-anchors', ({ tokens, env }) => {
    if (env.relativePath !== 'errors.md') return
    /** @type {Map<string, number>} A code can be in several tables. */
    const counts = new Map()
    for (const [index, { children }] of tokens.entries()) {
      if (tokens[index - 2]?.type !== 'tr_open') continue
      for (const token of children?.filter(({ type }) => type === 'code_inline') ?? []) {
        const code = markdown.utils.escapeHtml(token.content)
        const count = (counts.get(code) ?? 0) + 1
        counts.set(code, count)
        const id = count > 1 ? `${code}-${count}` : code
        Object.assign(token, { type: 'html_inline', content: `<code id="${id}">${code}</code>` })
      }
    }
  })
}

/**
 * The codes that have an anchor in this HTML.
 * @param {string} html
 */
export const codesIn = (html) =>
  [...html.matchAll(/<code id="([^"]+)">([^<]+)/g)].map(([, anchor, code]) => ({ anchor, code }))
