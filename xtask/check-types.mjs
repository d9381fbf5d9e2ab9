// Checks the types of the repository's JavaScript. Left out are tests, examples, templates (their
// projects check them), what older-files.json lists, and browser.js, which only names what is
// built. A file may import one of these: then only its own types are checked.
import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

const tracked = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  encoding: 'utf8',
}).split('\n')
const older = new Set(JSON.parse(readFileSync('older-files.json', 'utf8')))
const isNew = (/** @type {string} */ name) =>
  /\.[cm]?js$/.test(name) &&
  !/^(tests\/|www\/examples\/|www\/create\/templates\/|browser\.js)/.test(name) &&
  !older.has(name)

const files = tracked.filter(isNew)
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
const elsewhere = (/** @type {string} */ error) => {
  const file = /^(.+?)\(\d+,\d+\): /.exec(error)?.[1]
  return file !== undefined && !files.includes(file)
}
// The demo and the playground import the built package.
const isUnbuilt = (/** @type {string} */ error) =>
  /^www\/(demo|site)\/.*Cannot find module '(\.\/)?conflux-wasm\//.test(error)
const found = errors.filter((error) => !elsewhere(error) && !isUnbuilt(error))
if (found.length > 0) console.error(found.join('\n'))
console.log(`types: ${files.length} files, ${found.length} errors`)
if (found.length > 0 || (status !== 0 && errors.length === 0)) process.exitCode = 1
