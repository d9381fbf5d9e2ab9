// The project's description and URLs, from the `[package]` table of Cargo.toml.
import { execFileSync } from 'node:child_process'

/**
 * Only the description is there until an owner sets the others.
 * @returns {{ description: string, repository?: string, homepage?: string, scope?: string }}
 */
export const project = () => {
  const json = execFileSync(
    process.env.CARGO ?? 'cargo',
    ['metadata', '--no-deps', '--format-version=1'],
    { encoding: 'utf8', cwd: new URL('..', import.meta.url) },
  )
  const { description, repository, homepage, metadata } = JSON.parse(json).packages.find(
    (/** @type {any} */ { name }) => name === 'conflux-wasm',
  )
  return {
    description,
    repository: repository?.replace(/(\.git)?\/?$/, ''),
    homepage: homepage?.replace(/\/?$/, '/'),
    scope: metadata?.npm?.scope?.replace(/^@?/, '@'),
  }
}

/** The fields that every npm manifest gets. npm checks the repository against the provenance. */
export const links = () => {
  const { repository, homepage } = project()
  return { repository: repository && { type: 'git', url: `git+${repository}.git` }, homepage }
}
