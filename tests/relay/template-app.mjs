// The app of `npm create conflux -- --share devices`, with the files that the docs add to it.
import { projectFiles } from '../../www/create/project.js'
import { snippets } from '../node/support.mjs'
import { project } from './app-server.mjs'

/** A page's code blocks that begin with the name of their file, by that name. */
export const filesOf = async (page) => {
  const blocks = await snippets(`docs/${page}.md`, 'ts|html')
  const named = blocks.map(({ code }) => [/^(?:\/\/|<!--) (\S+\.\w+)\s/.exec(code)?.[1], code])
  return Object.fromEntries(named.filter(([name]) => name))
}

/** The source files of a project without a framework. */
export const templateFiles = (share = 'devices', api = 'reducer') => {
  const files = projectFiles({ folder: 'app', framework: 'none', share, api, version: '0.0.0' })
  return Object.fromEntries([...files].filter(([name]) => /(?<!\.test)\.(ts|css|html)$/.test(name)))
}

/** A project folder with the template, the files of docs/production.md, and then these files. */
export const templateApp = async (files) =>
  project({ ...templateFiles(), ...(await filesOf('production')), ...files })
