// Linters check what is new. The files in older-files.json were there before the linters, and each
// leaves that list when it is split or written anew.
import { readFileSync } from 'node:fs'
import js from '@eslint/js'
import svelte from 'eslint-plugin-svelte'
import vue from 'eslint-plugin-vue'
import globals from 'globals'
import typescript from 'typescript-eslint'

const older = JSON.parse(readFileSync(new URL('older-files.json', import.meta.url), 'utf8'))
const unused = ['error', { varsIgnorePattern: '^_', argsIgnorePattern: '^_' }]

export default [
  { ignores: ['target/', 'dist/', 'fuzz/', ...older] },
  js.configs.recommended,
  {
    languageOptions: { globals: { ...globals.browser, ...globals.node } },
    rules: { 'no-unused-vars': unused },
  },
  ...vue.configs['flat/essential'].map((config) => ({ ...config, files: ['**/*.vue'] })),
  ...svelte.configs.recommended.map((config) => ({ files: ['**/*.svelte'], ...config })),
  // Unlike ESLint's own parser, this one counts `<Card />` as a use of `Card`.
  { files: ['**/*.{jsx,tsx}'], languageOptions: { parser: typescript.parser } },
  {
    files: ['**/*.{vue,svelte}'],
    languageOptions: { parserOptions: { parser: typescript.parser } },
  },
  // ESLint's own rules misread types, such as the parameters of a function type or a global type.
  { ...typescript.configs.eslintRecommended, files: ['**/*.tsx'] },
  {
    files: ['**/*.{tsx,vue,svelte}'],
    plugins: { '@typescript-eslint': typescript.plugin },
    rules: { 'no-unused-vars': 'off', '@typescript-eslint/no-unused-vars': unused },
  },
  // Nuxt names a page after its route, and imports its own functions.
  {
    files: ['tests/engines/nuxt/**'],
    languageOptions: { globals: { onNuxtReady: 'readonly' } },
    rules: { 'vue/multi-word-component-names': 'off' },
  },
  // These run a part of their code in a page, which has a node.
  {
    files: ['tests/released/*.mjs'],
    languageOptions: { globals: { app: 'readonly', node: 'readonly' } },
  },
  { files: ['**/*.cjs'], languageOptions: { sourceType: 'commonjs' } },
]
