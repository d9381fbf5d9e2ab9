// The oldest supported version of each framework, which package.json installs under an alias.
// browser/oldest-frameworks.test.mjs runs other test files with them.

export const OLDEST = {
  vue: 'vue-3.3',
  pinia: 'pinia-2.1',
  svelte: 'svelte-5.7',
  'solid-js': 'solid-1.6',
  jotai: 'jotai-2.6',
}

/** Aliases for esbuild, which are empty in an ordinary run. */
export const FRAMEWORKS = process.env.CONFLUX_FRAMEWORKS === 'oldest' ? OLDEST : {}

/** A hook for Node.js's `register`, which does the same for the imports of a test. */
export const resolve = (specifier, context, next) => {
  const [name] = specifier.split('/')
  const isAliased = Object.hasOwn(FRAMEWORKS, name)
  return next(isAliased ? specifier.replace(name, FRAMEWORKS[name]) : specifier, context)
}
