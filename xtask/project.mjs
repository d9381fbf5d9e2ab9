// The project's description and URLs, from the `[package]` table of Cargo.toml.
import { execFileSync } from 'node:child_process'

/** `repository` and `homepage` are absent until an owner sets them. @returns {{ description: string, repository?: string, homepage?: string }} */
export const project = () => {
  const metadata = execFileSync(process.env.CARGO ?? 'cargo', ['metadata', '--no-deps', '--format-version=1'], { encoding: 'utf8' })
  const { description, repository, homepage } = JSON.parse(metadata).packages.find((/** @type {any} */ { name }) => name === 'conflux-wasm')
  return { description, repository: repository?.replace(/(\.git)?\/?$/, ''), homepage: homepage?.replace(/\/?$/, '/') }
}
