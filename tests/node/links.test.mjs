// Every link between the Markdown pages leads to a file, and to a heading if it names one.
import assert from 'node:assert/strict'
import { access, readFile, readdir } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'

const inDocs = (await readdir('docs', { recursive: true })).filter((name) => name.endsWith('.md'))
const pages = ['README.md', 'ARCHITECTURE.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'www/examples/README.md', ...inDocs.map((name) => `docs/${name}`)]

/** The anchors of a page's headings, as GitHub makes them. */
const anchors = async (page) => {
  const text = (await readFile(page, 'utf8')).replace(/^```[\s\S]*?^```/gm, '')
  const headings = [...text.matchAll(/^#+ (.*)$/gm)].map(([, heading]) => heading.toLowerCase())
  const ids = [...text.matchAll(/<a id="([^"]+)">/g)].map(([, id]) => id)
  const slugs = headings.map((heading) => heading.replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-'))
  // Repeated headings are numbered: `read`, `read-1`.
  const numbered = slugs.map((slug, i) => {
    const earlier = slugs.slice(0, i).filter((one) => one === slug).length
    return earlier ? `${slug}-${earlier}` : slug
  })
  return [...numbered, ...ids]
}

for (const page of pages) {
  it(`the links in ${page} lead somewhere`, async () => {
    const text = (await readFile(page, 'utf8')).replace(/^```[\s\S]*?^```/gm, '').replace(/`[^`\n]*`/g, '')
    for (const [, link] of text.matchAll(/\]\(([^)\s]+)\)/g)) {
      if (/^[a-z]+:/.test(link)) continue
      const [file, anchor] = link.split('#')
      const target = file ? path.join(path.dirname(page), file) : page
      await assert.doesNotReject(access(target), `${link}: there is no such file`)
      if (anchor) assert.ok((await anchors(target)).includes(anchor), `${link}: there is no such heading`)
    }
  })
}
