// Checks the types of the repository's JavaScript. Left out are tests, examples, templates (their
// projects check them), what older-files.json lists, and browser.js, which only names what is
// built. A file may import one of these: then only its own types are checked.
//
// tests/conformance.ts compares the package's entries with their public declarations.
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { sources } from './sources.mjs'

const CONFORMANCE = 'tests/conformance.ts'
const LEFT_OUT = /^(tests\/|www\/examples\/|www\/create\/templates\/|browser\.js)/

const files = [...sources(/\.[cm]?js$/).filter((name) => !LEFT_OUT.test(name)), CONFORMANCE]
const options = [
  '--allowJs',
  '--checkJs',
  '--strict',
  '--noEmit',
  '--skipLibCheck',
  '--module',
  'nodenext',
  '--target',
  'es2023',
  '--lib',
  'es2023,dom,dom.iterable',
  '--types',
  'node',
  '--pretty',
  'false',
  '--ignoreConfig',
]
const { stdout, status } = spawnSync(
  process.execPath,
  ['node_modules/typescript-7/bin/tsc', ...options, ...files],
  { encoding: 'utf8' },
)
// An error begins a line with its file, and may go on in lines that are indented.
const errors = stdout.split(/\n(?! )/).filter((error) => error.trim())
/** @param {string} error */
const elsewhere = (error) => {
  const file = /^(.+?)\(\d+,\d+\): /.exec(error)?.[1]
  return file !== undefined && !files.includes(file)
}
/**
 * The demo and the playground import the built package.
 * @param {string} error
 */
const isUnbuilt = (error) =>
  /^www\/(demo|site)\/.*Cannot find module '(\.\/)?conflux-wasm\//.test(error)
const found = errors.filter((error) => !elsewhere(error) && !isUnbuilt(error))

// A new entry must not escape the comparison.
const compared = readFileSync(CONFORMANCE, 'utf8')
for (const name of new Set(readFileSync('package.json', 'utf8').match(/[\w.-]+(?=\.d\.ts")/g))) {
  if (!compared.includes(`/types/${name}.js'`)) found.push(`${CONFORMANCE}: add ${name}.d.ts`)
}

if (found.length > 0) console.error(found.join('\n'))
console.log(`types: ${files.length} files, ${found.length} errors`)
if (found.length > 0 || (status !== 0 && errors.length === 0)) process.exitCode = 1
