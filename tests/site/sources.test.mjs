// How a visitor of the website gets the source of the examples and of Conflux.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, readdirSync } from 'node:fs'
import { it } from 'node:test'
import { ZipEntry } from 'node:zlib'
import { repositoryLinks } from '../../www/site/docs/.vitepress/links.js'
import { createMarkdownRenderer } from '../../www/site/node_modules/vitepress/dist/node/index.js'
import { openContext, openPage } from '../browser/support.mjs'
import { folder, openWebsite } from './host.mjs'

const { url, browser } = await openWebsite()
const read = (file) => readFileSync(file, 'utf8')
const guides = [
  ...readdirSync('docs'),
  ...readdirSync('docs/reference').map((name) => `reference/${name}`),
].filter((name) => name.endsWith('.md'))

it('the list leads to every file of every example, as a page and as a download', async (t) => {
  const page = await openPage(await openContext(t, browser), `${url}examples/`)
  const tracked = execFileSync('git', ['ls-files', '*/*'], {
    cwd: 'www/examples',
    encoding: 'utf8',
  })
  const examples = Map.groupBy(tracked.trim().split('\n'), (file) => file.split('/')[0])
  assert.ok(examples.size >= 6)
  for (const [name, files] of examples) {
    const expected = Object.fromEntries(
      files.map((file) => [file, read(`www/examples/${file}`).trimEnd()]),
    )
    await page.click(`a[href="${name}.html"]`)
    await page.waitForURL(`${url}examples/${name}.html`)
    const shown = await page.$$eval('.file', (all) =>
      all.map((it) => [it.id, it.querySelector('pre').textContent]),
    )
    assert.deepEqual(
      Object.fromEntries(shown.map(([file, text]) => [`${name}/${file}`, text])),
      expected,
    )
    const [download] = await Promise.all([page.waitForEvent('download'), page.click('a[download]')])
    const entries = [...ZipEntry.read(readFileSync(await download.path()))]
    assert.deepEqual(
      Object.fromEntries(entries.map((it) => [it.name, String(it.contentSync()).trimEnd()])),
      expected,
    )
    await page.goBack()
  }
})

it("each link of a guide to an example's file leads to that file", () => {
  const links = guides.flatMap((guide) =>
    [...read(`docs/${guide}`).matchAll(/\]\(((?:\.\.\/)+)www\/examples\/([\w-]+)\/([^)#]+)/g)].map(
      ([, root, name, file]) => ({ guide, root, name, file }),
    ),
  )
  assert.ok(links.length > 10)
  for (const { guide, root, name, file } of links) {
    const html = read(`${folder}/docs/${guide.replace(/md$/, 'html')}`)
    assert.ok(html.includes(`href="${root}examples/${name}.html#${file}"`), `${guide}: ${file}`)
    assert.ok(read(`${folder}/examples/${name}.html`).includes(`id="${file}"`), file)
  }
})

it('with `repository`, each paragraph that asks for a clone says where it is', async () => {
  const repository = 'https://example.test/conflux'
  const markdown = await createMarkdownRenderer('docs', {
    languageAlias: { caddyfile: 'nginx' },
    config: (markdown) => markdown.use(repositoryLinks, { root: '.', repository }),
  })
  const paragraphs = guides
    .flatMap((name) =>
      markdown.render(read(`docs/${name}`), { relativePath: name }).match(/<p>[^]*?<\/p>/g),
    )
    .filter((html) => /\b(a clone|clone the repository)\b/i.test(html.replace(/<.*?>/g, '')))
  assert.ok(paragraphs.length >= 4)
  for (const html of paragraphs) {
    const isInstruction = html.includes('rustup')
    const hasDetour = !isInstruction && html.includes('#build-from-a-clone')
    assert.ok(html.includes(`href="${repository}"`) || hasDetour, html)
  }
})
