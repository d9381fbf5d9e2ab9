// Builds the Markdown files in docs/ with VitePress. The sidebar is read from docs/index.md.
import { readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { slug } from 'github-slugger'
import { defineConfig } from 'vitepress'
import llms from 'vitepress-plugin-llms'
import { project } from '../../../../xtask/project.mjs'
import { SECTIONS } from '../../header.js'
import { errorAnchors } from './error-codes.js'
import { playgroundLinks } from './examples.js'
import { repositoryLinks } from './links.js'
import { BASE, relocateScripts } from './relocate.js'
import { searchOptions } from './search.js'

const root = fileURLToPath(new URL('../../../..', import.meta.url))
const srcDir = path.join(root, 'docs')
const { description, repository } = project()

const read = (/** @type {string} */ name) => readFileSync(path.join(srcDir, name), 'utf8')
const itemOf = (/** @type {string} */ name) => ({
  text: /^# (.*)/m.exec(read(name))?.[1].replace(/[`\\]/g, '') ?? name,
  link: `/${name.replace(/\.md$/, '')}`,
})

const sidebar = read('index.md')
  .split(/^## /m)
  .slice(1)
  .map((section) => ({
    text: section.split('\n')[0],
    collapsed: false,
    items: [...section.matchAll(/\]\((\w[\w/-]*\.md)\)/g)].map(([, name]) => itemOf(name)),
  }))
const modules = readdirSync(path.join(srcDir, 'api')).filter((name) => name !== 'readme.md')
sidebar.push({
  text: 'API modules',
  collapsed: true,
  items: modules.map((name) => itemOf(`api/${name}`)),
})

export default defineConfig({
  title: 'Conflux',
  description,
  srcDir,
  base: BASE,
  head: [['link', { rel: 'icon', href: `${BASE}../icon.svg`, type: 'image/svg+xml' }]],
  // VitePress checks the links between pages.
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    // The same anchors as on GitHub, where the files are also read.
    anchor: { slugify: slug },
    languageAlias: { caddyfile: 'nginx' },
    // Braces are never attributes.
    attrs: { disable: true },
    config(markdown) {
      markdown.use(repositoryLinks, { root, repository }).use(playgroundLinks).use(errorAnchors)
      // Vue would evaluate double braces in inline code.
      markdown.renderer.rules.code_inline = (tokens, index) =>
        `<code v-pre>${markdown.utils.escapeHtml(tokens[index].content)}</code>`
    },
  },
  themeConfig: {
    logo: '/../icon.svg',
    logoLink: { link: `${BASE}../`, target: '_self' },
    nav: SECTIONS.map(([text, folder]) =>
      folder === 'docs/'
        ? { text, link: '/', activeMatch: '/' }
        : { text, link: `/../${folder}`, target: '_self' },
    ),
    sidebar,
    search: { provider: 'local', options: searchOptions(read('index.md')) },
    ...(repository && {
      socialLinks: [{ icon: 'github', link: repository }],
      editLink: { pattern: `${repository}/blob/HEAD/docs/:path` },
    }),
  },
  vite: {
    plugins: [
      relocateScripts,
      /** @type {any} */ (llms({ title: 'Conflux', description, injectLLMHint: false })),
    ],
    // The pages lie outside this folder, and must not get the repository's copy.
    resolve: { dedupe: ['vue'] },
    build: { chunkSizeWarningLimit: 2_000 },
  },
})
