#!/usr/bin/env node
// `npm create conflux`: reads the flags, asks for what is missing, and writes the project.
import { readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import * as prompts from '@clack/prompts'
import { fail, projectFiles, writeProject } from './project.js'
import { withVendored } from './vendor.js'

const QUESTIONS = {
  framework: {
    message: 'Framework',
    options: [
      ...['React', 'Vue', 'Svelte', 'Solid', 'None'].map((label) => ({
        value: label.toLowerCase(),
        label,
      })),
      { value: 'next', label: 'Next.js', hint: 'with a login and a room server' },
    ],
  },
  share: {
    message: 'Share the state between',
    options: [
      { value: 'tabs', label: 'Tabs', hint: 'of one browser, without a server' },
      { value: 'devices', label: 'Devices', hint: 'through your own Node.js server' },
    ],
  },
}
const valuesOf = (/** @type {keyof typeof QUESTIONS} */ flag) =>
  QUESTIONS[flag].options.map(({ value }) => value)
const USAGE = `Usage: npm create conflux@latest [NAME] -- [OPTIONS]

  --framework ${valuesOf('framework').join('|')}
  --share ${valuesOf('share').join('|')}
  --document  Shares a document, which you edit like local state. This is the default.
  --reducer   Shares the state of your own actions and reducer.`

const readArguments = () => {
  try {
    const options = /** @type {const} */ ({
      document: { type: 'boolean' },
      reducer: { type: 'boolean' },
      framework: { type: 'string' },
      share: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    })
    // Unlike npm, pnpm and Yarn pass the separator on.
    const { values, positionals } = parseArgs({
      options,
      allowPositionals: true,
      args: process.argv.slice(2).filter((arg) => arg !== '--'),
    })
    // Without the separator, which PowerShell removes, npm keeps the flags and passes only their
    // values.
    const [name, ...rest] = positionals
    const [framework, share] = [valuesOf('framework'), valuesOf('share')].map((known) =>
      rest.find((value) => known.includes(value)),
    )
    if (rest.some((value) => value !== framework && value !== share))
      throw new Error(`Expected one name, but got: ${positionals.join(', ')}`)
    // A flag that has no value is then only in the environment.
    const [document, reducer] = /** @type {const} */ (['document', 'reducer']).map(
      (flag) => values[flag] ?? process.env[`npm_config_${flag}`] === 'true',
    )
    if (document && reducer) throw new Error('Pass either --document or --reducer, not both.')
    return { framework, share, ...values, reducer, name }
  } catch (/** @type {any} */ error) {
    throw fail('INVALID_ARGUMENT', `${error.message}\n${USAGE}`)
  }
}

/**
 * @param {string} what
 * @param {() => Promise<string | symbol>} prompt
 */
const ask = async (what, prompt) => {
  if (!process.stdin.isTTY)
    throw fail(
      'MISSING_ARGUMENT',
      `${what} is missing, and there is no terminal to prompt for it.\n${USAGE}`,
    )
  const answer = await prompt()
  if (typeof answer === 'string') return answer
  prompts.cancel('Nothing was written.')
  return process.exit(130)
}

/**
 * @param {keyof typeof QUESTIONS} flag
 * @param {string} [given]
 */
const choose = async (flag, given) => {
  const value =
    given?.toLowerCase() ?? (await ask(`--${flag}`, () => prompts.select(QUESTIONS[flag])))
  if (valuesOf(flag).includes(value)) return value
  throw fail(
    'INVALID_ARGUMENT',
    `--${flag} must be one of ${valuesOf(flag).join(', ')}, but is ${JSON.stringify(given)}.`,
  )
}

/**
 * Single quotes keep `$` and backticks as text, in POSIX shells and in PowerShell.
 * @param {string} text
 */
const forShell = (text) =>
  /^[\w./-]+$/.test(text)
    ? text
    : `'${text.replaceAll("'", process.platform === 'win32' ? "''" : "'\\''")}'`

const main = async () => {
  const given = readArguments()
  if (given.help) return console.log(USAGE)
  const folder =
    given.name ||
    (await ask('The name', () =>
      prompts.text({ message: 'Project name', placeholder: 'my-app', defaultValue: 'my-app' }),
    ))
  const framework = await choose('framework', given.framework)
  const api = given.reducer ? 'reducer' : 'document'
  const share = await choose('share', given.share ?? (framework === 'next' ? 'devices' : undefined))
  if (framework === 'next' && share !== 'devices')
    throw fail('INVALID_ARGUMENT', 'The Next.js template shares between devices: remove --share.')
  const { version } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8'))
  writeProject(folder, withVendored(projectFiles({ folder, framework, share, api, version })))
  const manager = /^(pnpm|yarn|bun)\//.exec(process.env.npm_config_user_agent ?? '')?.[1] ?? 'npm'
  const cd = folder === '.' ? '' : `  cd ${forShell(folder.replace(/^-/, './-'))}\n`
  console.log(
    `\nDone. Run this, and open the printed address in two tabs:\n\n${cd}  ${manager} install\n  ${manager} run dev\n`,
  )
}

await main().catch(({ code, message }) => {
  console.error(message.startsWith(code) ? message : `${code}: ${message}`)
  process.exitCode = 1
})
