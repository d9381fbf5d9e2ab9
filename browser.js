// For pages without a bundler: they name this file by its path, also when the package was installed
// from git.
export { conflux, default } from './dist/browser.js'
