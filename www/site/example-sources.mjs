// Builds a page with the files of each example, and a ZIP archive of them.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { zipFiles } from 'node:zlib'
import { bundledLanguages, codeToHtml } from 'shiki'
import { withHeader } from './header.js'

const EXAMPLES = fileURLToPath(new URL('../examples', import.meta.url))

/**
 * Asks Git, which leaves out the packages and the data of an example that has been run.
 * @param {string} folder
 */
const filesIn = (folder) =>
  execFileSync('git', ['ls-files', '-z'], { cwd: folder, encoding: 'utf8' })
    .split('\0')
    .filter((file) => file && existsSync(path.join(folder, file)))

/** @type {(folder: string, file: string) => Promise<string>} */
const sectionOf = async (folder, file) => {
  const [bytes, extension] = [readFileSync(path.join(folder, file)), path.extname(file).slice(1)]
  const code = bytes.includes(0)
    ? '<p>This binary file is in the download.</p>'
    : await codeToHtml(String(bytes).trimEnd(), {
        lang: extension in bundledLanguages ? extension : 'text',
        themes: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
        defaultColor: false,
      })
  return `<section class="file" id="${file}"><h2><code>${file}</code><a href="#files">All files</a></h2>${code}</section>`
}

/** @type {(name: string, files: string[]) => Promise<string>} */
const mainOf = async (name, files) => {
  const folder = path.join(EXAMPLES, name)
  const { description } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))
  const links = files.map((file) => `<li><a href="#${file}"><code>${file}</code></a></li>`)
  const sections = await Promise.all(files.map((file) => sectionOf(folder, file)))
  return `<main class="compact">
    <section>
      <h1>The ${name} example</h1>
      <p class="lead">${description}.</p>
      <p class="row"><a class="button primary" href="${name}.zip" download>Download ${name}.zip</a></p>
      <p>Unpack it, <a href="../docs/quick-start.html#build-from-a-clone">install Conflux</a> in its folder, and run <code>npm start</code>.</p>
      <ul class="files" id="files">${links.join('')}</ul>
    </section>
    ${sections.join('')}
  </main>`
}

/**
 * @param {string} outdir Gets `NAME.html` and `NAME.zip` for each example.
 * @param {string} [repository]
 */
export const buildSources = async (outdir, repository) => {
  const list = readFileSync(new URL('home/examples.html', import.meta.url), 'utf8')
  const manifests = filesIn(EXAMPLES).filter((file) => /^[^/]+\/package\.json$/.test(file))
  for (const name of manifests.map(path.posix.dirname)) {
    const files = filesIn(path.join(EXAMPLES, name))
    const main = await mainOf(name, files)
    // A function, because source code has `$&` and the like.
    const page = withHeader(list, 'examples/', repository)
      .replace(/(?<=<title>)[^<]*/, `The ${name} example | Conflux`)
      .replace(/<main[^]*<\/main>/, () => main)
    await writeFile(path.join(outdir, `${name}.html`), page)
    const entries = new Map(files.map((it) => [path.join(EXAMPLES, name, it), `${name}/${it}`]))
    await writeFile(path.join(outdir, `${name}.zip`), zipFiles(entries))
  }
}
