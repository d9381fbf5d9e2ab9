import deletion from './deletion.mjs'
import failures from './failures.mjs'
import handedBack from './handed-back.mjs'
import leaving from './leaving.mjs'
import legacy from './legacy.mjs'
import order from './order.mjs'
import races from './races.mjs'
import refusals from './refusals.mjs'
import unsent from './unsent.mjs'
import users from './users.mjs'
import versions from './versions.mjs'

/** All scenarios, by topic. */
export const SCENARIOS = {
  leaving,
  order,
  races,
  failures,
  users,
  refusals,
  'handed back': handedBack,
  deletion,
  unsent,
  versions,
  legacy,
}
