// The command line of `create-conflux`.
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { it } from 'node:test'
import { needs, needsLinux, needsUnix } from '../needs.mjs'

const program = path.resolve('www/create/index.js')
const FLAGS = ['--framework', 'vue', '--share', 'devices']

const sandbox = (t) => {
  const cwd = mkdtempSync(path.join(os.tmpdir(), 'conflux-create-'))
  t.after(() => rmSync(cwd, { recursive: true }))
  return {
    cwd,
    at: (name) => path.join(cwd, name),
    read: (name) => readFileSync(path.join(cwd, name), 'utf8'),
    create: (...args) => spawnSync(process.execPath, [program, ...args], { cwd, encoding: 'utf8' }),
  }
}

it(
  'asks for the name, the framework and what to share',
  { skip: needsLinux || needs('script') },
  async (t) => {
    const { cwd, read } = sandbox(t)
    // `script` gives the program a terminal.
    const child = spawn(
      'script',
      ['-qec', `stty cols 80 rows 24; "${process.execPath}" "${program}"`, '/dev/null'],
      { cwd },
    )
    const answers = [
      ['Project name', 'shop\r'],
      ['Framework', '\x1b[B\x1b[B\r'],
      ['Share the state', '\x1b[B\r'],
    ]
    let output = ''
    child.stdout.on(
      'data',
      (chunk) =>
        (output += chunk).includes(answers[0]?.[0] ?? '\0') &&
        child.stdin.write(answers.shift()[1]),
    )
    assert.deepEqual(await once(child, 'exit'), [0, null])
    assert.deepEqual(Object.keys(JSON.parse(read('shop/package.json')).dependencies), [
      'conflux-wasm',
      'zod',
      'svelte',
      'conflux-relay',
      'express',
    ])
    assert.match(read('shop/src/board.ts'), /createShared/)
  },
)

it('creates a document by default, and a reducer with --reducer', (t) => {
  const { at, read, create } = sandbox(t)
  const textOf = (folder) =>
    readdirSync(at(folder), { recursive: true })
      .filter((name) => statSync(at(`${folder}/${name}`)).isFile())
      .map((name) => `${name}\n${read(`${folder}/${name}`)}`)
      .join('\n')
  for (const framework of ['react', 'vue', 'svelte', 'solid', 'none']) {
    for (const share of ['tabs', 'devices']) {
      const [name, flags] = [`${framework}-${share}`, ['--framework', framework, '--share', share]]
      create('--reducer', `a/${name}`, ...flags)
      assert.match(read(`a/${name}/src/reducer.ts`), /function reduce/)
      assert.doesNotMatch(textOf(`a/${name}`), /createShared|useShared|board/)
      create(`b/${name}`, ...flags)
      const address = `${share === 'tabs' ? 'name' : 'room'}: '${name}'`
      assert.ok(read(`b/${name}/src/board.ts`).includes(address), name)
      assert.doesNotMatch(textOf(`b/${name}`), /reduce|store\.ts|\.\/store|__[A-Z]+__/)
    }
  }
})

it('accepts --document as the name of the default, and both flags for Next.js', (t) => {
  const { at, create } = sandbox(t)
  assert.equal(create('app', '--document', ...FLAGS).status, 0)
  assert.ok(existsSync(at('app/src/board.ts')))
  for (const api of ['document', 'reducer'])
    assert.equal(create(api, `--${api}`, '--framework', 'next').stderr, '')
})

it('projects and examples declare the version of Node.js that hosts must run', (t) => {
  const { at, create } = sandbox(t)
  create('vite', ...FLAGS)
  create('next', '--framework', 'next')
  const examples = globSync('www/examples/*/package.json')
  const enginesOf = (file) => JSON.parse(readFileSync(file, 'utf8')).engines
  for (const file of [at('vite/package.json'), at('next/package.json'), ...examples])
    assert.deepEqual(enginesOf(file), enginesOf('package.json'), file)
})

it('finds --reducer in the environment, where npm puts it when the separator is missing', (t) => {
  const { cwd, at } = sandbox(t)
  const create = (name, variables) =>
    spawnSync(process.execPath, [program, name, 'vue', 'tabs'], {
      cwd,
      env: { ...process.env, ...variables },
      encoding: 'utf8',
    })
  for (const value of ['true', 'false', '']) {
    assert.equal(create(`app-${value}`, { npm_config_reducer: value }).status, 0)
    assert.equal(existsSync(at(`app-${value}/src/reducer.ts`)), value === 'true', value)
  }
  const both = create('both', { npm_config_reducer: 'true', npm_config_document: 'true' })
  assert.match(both.stderr, /--document or --reducer/)
})

it('derives a safe name from any folder, and writes beside other files', (t) => {
  const { at, read, create } = sandbox(t)
  for (const [folder, name] of [
    // Windows allows no angle brackets in a file name.
    [process.platform === 'win32' ? "Zoë's App $&" : "Zoë's <App> $&", 'zoe-s-app'],
    ['a/b/日本', 'conflux-app'],
    ['existing', 'existing'],
  ]) {
    if (folder === 'existing') mkdirSync(at('existing/.git'), { recursive: true })
    assert.equal(create(folder, '--', ...FLAGS).status, 0)
    assert.equal(JSON.parse(read(`${folder}/package.json`)).name, name)
    assert.ok(read(`${folder}/src/board.ts`).includes(`room: '${name}'`))
  }
})

it('prints a `cd` that a shell can run, and ignores secrets', { skip: needsUnix }, (t) => {
  const { cwd, at, read, create } = sandbox(t)
  for (const folder of ['cost$HOME', 'a`echo b`', "it's"]) {
    const [cd] = /cd .*/.exec(create(folder, ...FLAGS).stdout)
    assert.equal(
      spawnSync('sh', ['-c', `${cd} && pwd`], { cwd, encoding: 'utf8' }).stdout.trim(),
      realpathSync(at(folder)),
    )
    assert.match(read(`${folder}/.gitignore`), /^\*\.local\n\*\.key$/m)
  }
})

it('understands the values that npm passes when the separator is missing', (t) => {
  const { read, create } = sandbox(t)
  create('app', 'tabs', 'vue')
  assert.deepEqual(Object.keys(JSON.parse(read('app/package.json')).dependencies), [
    'conflux-wasm',
    'zod',
    'vue',
  ])
})

it('writes nothing if a file exists', (t) => {
  const { at, read, create } = sandbox(t)
  for (const name of ['one/src', 'two', 'three']) mkdirSync(at(name), { recursive: true })
  for (const name of ['one/src/board.ts', 'two/src', 'file']) writeFileSync(at(name), 'mine')
  symlinkSync(at('elsewhere'), at('three/index.html'), 'junction')
  const before = readdirSync(at('.'), { recursive: true })
  for (const [folder, named] of [
    ['one', 'board.ts'],
    ['two', 'src'],
    ['three', 'index.html'],
    ['file', 'file'],
  ]) {
    const { status, stderr } = create(folder, ...FLAGS)
    assert.deepEqual(
      [status, stderr.startsWith('FILES_EXIST'), stderr.includes(named)],
      [1, true, true],
      stderr,
    )
  }
  assert.deepEqual(
    [readdirSync(at('.'), { recursive: true }), read('one/src/board.ts')],
    [before, 'mine'],
  )
})

it('explains bad arguments', (t) => {
  const { cwd, create } = sandbox(t)
  for (const [args, message] of [
    [
      ['app', '--framework', 'angular'],
      /^INVALID_ARGUMENT: --framework must be one of react, .* but is "angular"/,
    ],
    [['my', 'app'], /^INVALID_ARGUMENT: Expected one name/],
    [['app', '--template', 'react'], /^INVALID_ARGUMENT: .*--template/],
    [['app', '--document', '--reducer', ...FLAGS], /^INVALID_ARGUMENT: .*--document or --reducer/],
    [['app', '--document=no'], /^INVALID_ARGUMENT: .*--document/],
    [['app', '--framework', 'react'], /^MISSING_ARGUMENT: --share/],
  ])
    assert.match(create(...args).stderr, message)
  assert.deepEqual(readdirSync(cwd), [])
})

it('docs/nextjs.md shows the code of the Next.js template', (t) => {
  const { read, create } = sandbox(t)
  assert.match(create('app', '--framework', 'next', '--share', 'tabs').stderr, /^INVALID_ARGUMENT/)
  create('app', '--framework', 'next')
  const blocks = [
    ...readFileSync('docs/nextjs.md', 'utf8')
      .split('## Use your login')[1]
      .matchAll(/```tsx?\n\/\/ (.*)\n([^]*?)```/g),
  ]
  const flat = (code) => code.replace(/^ +/gm, '')
  assert.equal(blocks.length, 6)
  for (const [, name, code] of blocks)
    assert.ok(flat(read(`app/${name}`)).includes(flat(code)), name)
})
