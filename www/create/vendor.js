// A generator that was built from a clone carries Conflux's packages, because npm does not have that
// build. A project gets its own copies, so it still installs when it is moved or in a Docker image.
import { existsSync, readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const carried = fileURLToPath(new URL('vendor', import.meta.url))

const ABOUT_PACKAGES = `
## Conflux's packages

\`vendor\` has a local build of Conflux, which \`package.json\` refers to. Commit that folder. To switch to a release on npm, replace
each \`file:\` dependency with a version, and delete the folder.
`
const ABOUT_RELAY = `
**The relay in \`vendor\` runs only on the operating system and processor that built it.** On Linux, it also needs a compatible C
library. So a build from macOS or Windows installs in a Linux image, but the server does not start there. For another system, run
\`cargo xtask build --relay\` in a clone of Conflux on that system, copy \`target/npm/relay/*.tgz\` into \`vendor\`, and install that file.
`
const COPY_STEP = '# Needed until Conflux comes from npm: see README.md.\nCOPY vendor vendor\n'

/**
 * Returns a project's files with the carried tarballs that it needs, and depending on those.
 * @param {Map<string, string>} project
 * @returns {Map<string, string | Buffer>}
 */
export const withVendored = (project) => {
  if (!existsSync(carried)) return project
  /** @type {Map<string, string | Buffer>} */
  const files = new Map(project)
  const manifest = JSON.parse(project.get('package.json') ?? '')
  for (const tarball of readdirSync(carried)) {
    const [name] = tarball.split(/-\d/)
    if (!(name in manifest.dependencies)) continue
    manifest.dependencies[name] = `file:vendor/${tarball}`
    files.set(path.join('vendor', tarball), readFileSync(path.join(carried, tarball)))
  }
  files.set('package.json', `${JSON.stringify(manifest, null, 2)}\n`)

  const aboutRelay = 'conflux-relay' in manifest.dependencies ? ABOUT_RELAY : ''
  files.set('README.md', `${project.get('README.md')}${ABOUT_PACKAGES}${aboutRelay}`)
  const dockerfile = project.get('Dockerfile')
  if (dockerfile) files.set('Dockerfile', dockerfile.replace(/^RUN npm install/m, `${COPY_STEP}$&`))
  return files
}
