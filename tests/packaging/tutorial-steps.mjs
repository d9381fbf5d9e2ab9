// Follows docs/tutorial.md: writes its code blocks, applies its diffs and copies the files that it links.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'

export const EXAMPLE = 'www/examples/retro'
const text = readFileSync('docs/tutorial.md', 'utf8')

const linesOf = (hunk, marks) =>
  hunk
    .split('\n')
    .filter((line) => line && marks.includes(line[0]))
    .map((line) => `\n${line.slice(1)}`)
    .join('')

/** New imports have no place in a diff. They are sorted by module, packages first. */
const withImports = (code, imports) => {
  const [old] = /^(\nimport .*)*/.exec(code)
  const key = (line) => /'(.*)'$/.exec(line)[1].toLowerCase().replace(/^\./, '~')
  const lines = (old + imports).trim().split('\n')
  return `\n${lines.sort((a, b) => (key(a) < key(b) ? -1 : 1)).join('\n')}${code.slice(old.length)}`
}

/** Blank lines separate a diff's hunks. Each must fit in exactly one place. */
const patch = (name, code, diff) => {
  let result = `\n${code}`
  for (const hunk of diff.split('\n\n')) {
    const [before, after] = [linesOf(hunk, ' -'), linesOf(hunk, ' +')]
    if (before) {
      const parts = result.split(`${before}\n`)
      assert.equal(parts.length, 2, `${name} must have these lines once:${before}`)
      result = parts.join(`${after}\n`)
    } else result = withImports(result, after)
  }
  return result.slice(1)
}

const files = {}

/** Each numbered step, with the app's files after it, and its shell commands. */
export const steps = text
  .split(/^## \d+\. /m)
  .slice(1)
  .map((section) => {
    for (const [, name] of section.matchAll(/\]\(\.\.\/www\/examples\/retro\/(.*?)\)/g))
      files[name] = readFileSync(`${EXAMPLE}/${name}`, 'utf8')
    const commands = []
    for (const [, language, block] of section.matchAll(/^```(\w+)\n([^]*?)^```/gm)) {
      if (language === 'sh') {
        commands.push(...block.trim().split('\n'))
        continue
      }
      const [, name, code] = /^ ?\/\/ (.*)\n([^]*)/.exec(block)
      files[name] = language === 'diff' ? patch(name, files[name], code) : code
    }
    return { title: section.split('\n')[0], files: { ...files }, commands }
  })
