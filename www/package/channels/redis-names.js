// Names of Redis channels. Pub/Sub ignores the selected database, so the name contains its number,
// except for database 0.
//
// Legacy nodes, those of earlier releases, use the name of database 0 on every database. A node
// that finds some on its own database uses both names until they are gone, so a cluster can be
// upgraded one node at a time.

/**
 * The channel for broadcasts, and the prefix of all others.
 * @param {string} room
 * @param {number} database
 */
export const prefixOf = (room, database) =>
  database === 0 ? `conflux:${room}` : `conflux:${room}:@db${database}`

/**
 * Nothing is published here. Subscribing to it distinguishes a node from legacy nodes.
 * @param {string} prefix
 */
const markerOf = (prefix) => `${prefix}:`

/**
 * @param {string} prefix
 * @param {string} id
 */
export const subscriptionsOf = (prefix, id) => [prefix, `${prefix}:${id}`, markerOf(prefix)]

/**
 * Whether legacy nodes use this room on this database. Rejects if the server refuses to say.
 * @param {{ sendCommand(words: string[]): Promise<any> }} client
 * @param {string} room
 * @param {number} database
 */
export const hasLegacyNodes = async (client, room, database) => {
  const prefix = prefixOf(room, 0)
  const [, subscribers, , marked] = await client.sendCommand([
    'PUBSUB',
    'NUMSUB',
    prefix,
    markerOf(prefix),
  ])
  if (subscribers === marked) return false
  // Redis lists how many channels a client has, but not which. A legacy node has exactly two.
  const clients = await client.sendCommand(['CLIENT', 'LIST', 'TYPE', 'pubsub'])
  return String(clients).includes(` db=${database} sub=2 psub=0 `)
}
