// Linters check what is new. The files in older-files.json were there before the linters, and each
// leaves that list when it is split or written anew.
import { readFileSync } from 'node:fs'
import js from '@eslint/js'
import globals from 'globals'

const older = JSON.parse(readFileSync(new URL('older-files.json', import.meta.url), 'utf8'))

export default [
  { ignores: ['target/', 'dist/', 'fuzz/', ...older] },
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    rules: { 'no-unused-vars': ['error', { varsIgnorePattern: '^_', argsIgnorePattern: '^_' }] },
  },
  // These run a part of their code in a page, which has a node.
  {
    files: ['tests/released/*.mjs'],
    languageOptions: { globals: { app: 'readonly', node: 'readonly' } },
  },
  { files: ['**/*.cjs'], languageOptions: { sourceType: 'commonjs' } },
]
