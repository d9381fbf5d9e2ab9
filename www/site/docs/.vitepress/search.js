// What the search indexes, and how it ranks: an error code's row, then a topic's own guide, then
// the sections of the guides, and last the reference pages, the API and the internals.
//
// VitePress sends these functions to the browser as text. Those that run there (`tokenize`,
// `processTerm` and the `searchOptions`) can use nothing else in this file.
import path from 'node:path'
import { codesIn } from './error-codes.js'

/** @typedef {{ anchor?: string, titles: string[], text: string }} Section */

/** @param {string} html */
const textOf = (html) => html.replace(/<[^>]*>/g, '').replaceAll('&ZeroWidthSpace;', '')

/**
 * A section for each heading and each error code.
 * @param {string} html
 * @returns {Generator<Section>}
 */
function* sectionsOf(html) {
  /** @type {string[]} */
  const parents = []
  const headings =
    /<h(\d) id="([^"]*)"[^>]*>(.*?)<a class="header-anchor".*?<\/h\1>([^]*?)(?=<h\d id=|$)/g
  for (const [, level, anchor, title, body] of html.matchAll(headings)) {
    parents.length = Number(level) - 1
    const titles = [...parents.filter(Boolean), textOf(title).trim()]
    parents.push(textOf(title).trim())
    yield { anchor, titles, text: textOf(body) }
    for (const { anchor, code } of codesIn(body))
      yield { anchor, titles: [...titles, code], text: '' }
  }
}

/**
 * @param {string} contents The text of docs/index.md, whose tables say what each guide covers.
 * @returns {import('vitepress').DefaultTheme.LocalSearchOptions}
 */
export const searchOptions = (contents) => {
  const rows = contents.matchAll(/^\| \[.*?\]\(([\w-]+)\.md\) \| (.*) \|$/gm)
  const covers = new Map([...rows].map(([, name, text]) => [name, text]))

  const guides = [...covers.keys()]

  /** @type {(section: any, field: string) => string | number} */
  const extractField = ({ id, title, titles, text }, field) => {
    const [page, anchor] = id.split('#')
    const name = path.posix.basename(page, '.html')
    const isReference = /\/(api|internals|reference)\//.test(page)
    const isGuide = titles.length === 0 && !isReference && covers.has(name)
    const isCode = name === 'errors' && /^[A-Z]/.test(anchor)
    // Of two guides on a topic, the earlier one in the contents is the more basic.
    const weight = isGuide ? 3 - (2 * guides.indexOf(name)) / guides.length : 1
    /** @type {Record<string, any>} */
    const fields = {
      id,
      title,
      titles,
      weight: isReference ? 0.4 : weight,
      code: isCode && title,
      file: isGuide && !name.includes('-') && name,
      guide: isGuide && `${name} ${title}`,
      // The tutorial touches many topics, and is the guide to none.
      covers: isGuide && name !== 'tutorial' && covers.get(name),
      heading: !isCode && title,
      text: isCode ? title : text,
    }
    return fields[field] || ''
  }

  return {
    miniSearch: {
      // The contents would match every topic.
      _splitIntoSections: (file, html) =>
        file.endsWith(`docs${path.sep}index.md`) ? [] : sectionsOf(html),
      options: /** @type {any} */ ({
        fields: ['code', 'file', 'guide', 'covers', 'heading', 'titles', 'text'],
        storeFields: ['title', 'titles', 'weight'],
        extractField,
        tokenize: (/** @type {string} */ text) => text.match(/[\p{L}\p{N}_]+/gu) ?? [],
        /** @type {(term: string, field?: string) => string | string[] | null} */
        processTerm: (term, field) => {
          const word = term.toLowerCase()
          if (/^(a|an|and|the|of|to|in|on|for|with|how|do|i|my|is|what)$/.test(word)) return null
          // "install", "installing" and "installation" are one word.
          const stem = word.replace(/(?<=^[a-z]{3,}?)(ations?|ments?|ings?|ed|es|e|(?<!s)s)$/, '')
          // Only capitals tell the code `RELAY` from the topic. A query has no field.
          if (field === 'code') return term
          return !field && /^[A-Z]{3,}$|_/.test(term) ? [term.toUpperCase(), stem] : stem
        },
      }),
      searchOptions: {
        boost: { code: 200, file: 12, guide: 10, covers: 8, heading: 4, titles: 1, text: 1 },
        fuzzy: (term) => (/^[a-z]{5,}$/.test(term) ? 0.2 : false),
        prefix: (term) => !/^[A-Z]+$/.test(term),
        boostDocument: (_id, _term, section) => Number(section?.weight),
      },
    },
  }
}
