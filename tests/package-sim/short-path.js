/**
 * Makes `offline: false` give a room's node a journal without a log, as after a failure of IndexedDB,
 * and as in earlier releases. Such a node keeps its cached copy.
 */
export const allowShortPath = (conflux) => {
  const platform = conflux[Symbol.for('conflux.platform')]
  const { mediumOf } = platform
  platform.mediumOf = (host) => {
    const medium = mediumOf(host)
    return medium === 'log' && host.options.offline === false ? 'tail' : medium
  }
}
