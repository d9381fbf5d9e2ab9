// What only clusters need in a browser. A document in a room does not download it, and the other entries
// for browsers each bundle it, so that they load no further file.
import { browser } from '../browser/platform.js'
import { introduce } from '../browser/tab-page.js'
import { Tabs } from '../browser/tabs.js'
import { CLUSTER_CHANNELS } from '../channels/cluster-channels.js'

/** @import { Core, Report } from '../types/asks.js' */

/** The platform of the full WebAssembly module. */
export const withTabs = {
  ...browser,
  channels: CLUSTER_CHANNELS,
  introduce,
  /**
   * @param {ConstructorParameters<typeof Tabs>[0]} options
   * @param {Core} core
   * @param {Report} report
   */
  tabs: (options, core, report) => new Tabs(options, core, report),
}
