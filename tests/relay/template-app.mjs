// The app of `npm create conflux -- --share devices`, with the files that the docs add to it.
import { readFileSync, readdirSync } from 'node:fs'
import { snippets } from '../node/support.mjs'
import { project } from './app-server.mjs'

/** A page's code blocks that begin with the name of their file, by that name. */
export const filesOf = async (page) => {
  const blocks = await snippets(`docs/${page}.md`, 'ts|html')
  const named = blocks.map(({ code }) => [/^(?:\/\/|<!--) (\S+\.\w+)\s/.exec(code)?.[1], code])
  return Object.fromEntries(named.filter(([name]) => name))
}

export const templateFiles = (share = 'devices') => {
  const files = {}
  for (const layer of ['shared', 'none', share]) {
    const folder = `www/create/templates/${layer}`
    for (const name of readdirSync(folder, { recursive: true })) {
      if (!/\.(ts|css|html)$/.test(name) || name.endsWith('.test.ts')) continue
      files[name] = readFileSync(`${folder}/${name}`, 'utf8').replace('__ENTRY__', 'main.ts')
    }
  }
  return files
}

/** A project folder with the template, the files of docs/production.md, and then these files. */
export const templateApp = async (files) =>
  project({ ...templateFiles(), ...(await filesOf('production')), ...files })
