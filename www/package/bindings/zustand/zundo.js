// Keeps zundo from reverting other users' work. It restores snapshots of the store, and to `shared`
// that is an edit like any other.
import { readParts, writeParts } from '../../sync/data/parts.js'
import { getIn } from '../../sync/data/values.js'

/** @import { Part } from '../../sync/data/parts.js' */
/** @import { Slices } from '../../sync/data/values.js' */
/** @import { Api } from './zustand-middleware.js' */

/**
 * Runs a write that is no edit of this user, so that zundo neither records nor reverts it.
 * @type {<T>(api: Api, parts: Part[], write: () => T) => T}
 */
export const bypassingZundo = (api, parts, write) => {
  const { temporal } = api
  if (!temporal?.getState?.().pastStates) return write()
  const [before, { isTracking }] = [api.getState(), temporal.getState()]
  temporal.setState({ isTracking: false })
  try {
    return write()
  } finally {
    const after = api.getState()
    const changed = parts.filter(({ path }) => getIn(before, path) !== getIn(after, path))
    /** @param {Slices} snapshot */
    const refresh = (snapshot) =>
      writeParts(partsIn(snapshot, changed), snapshot, readParts(changed, after))
    const { pastStates, futureStates } = temporal.getState()
    temporal.setState({
      isTracking,
      pastStates: pastStates.map(refresh),
      futureStates: futureStates.map(refresh),
    })
  }
}

/** @type {(snapshot: unknown, parts: Part[]) => Part[]} */
const partsIn = (snapshot, parts) => parts.filter(({ path }) => path[0] in Object(snapshot))

/**
 * Warns once zundo records shared data.
 * @type {(api: Api, parts: Part[], warn: (message: string, topic: string) => void) => void}
 */
export const watchZundo = ({ temporal }, parts, warn) =>
  temporal?.subscribe?.(() => {
    const [part] = partsIn(temporal.getState().pastStates?.at(-1), parts)
    if (part)
      warn(
        `zundo records \`${part.name}\`, but cannot undo it once another user has changed it. Route zundo to the option \`undo\`, as the Zustand guide shows`,
        'zundo',
      )
  })
