// Which build of the app this is. It can be neither: a page without a bundler, or a test.

const nodeEnv = () => {
  try {
    // Bundlers replace this expression. Without one, a browser has no `process`.
    return process.env.NODE_ENV
  } catch {
    return undefined
  }
}

/**
 * A bundler cannot evaluate this. To keep code out of a production build, follow it with
 * `&& process.env.NODE_ENV !== 'production'`.
 */
export const isDevelopment = () => nodeEnv() === 'development'

export const isProduction = () => nodeEnv() === 'production'

/**
 * Whether the app has asked to run without the guards that keep it from changing its node's state.
 * @param {{ productionGuards?: boolean }} options
 */
export const skipsGuards = ({ productionGuards }) => productionGuards === false && isProduction()
