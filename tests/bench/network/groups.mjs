// Which cases run, and which of them at the same time.
import { amongCursors, manyCursors } from './cursors.mjs'
import { uploadPhoto } from './files.mjs'
import { loopback } from './loopback.mjs'
import { openBoard, openSmallRoom } from './opening.mjs'
import { CHROMIUM, FAST, NGINX, NODE, SLOW } from './testbed.mjs'
import { IMAGES, snapshot, upload, UPLOADS } from './uploads.mjs'

/** Too slow for the updates of 40 cursors. */
const WEAK = { name: '0.5/0.75 Mbit/s', limits: { rtt: 150, up: 0.5, down: 0.75 } }

/** In ms. `cap` is the longest wait for a small perform. `dragTime` begins with the snapshot. */
const FULL = { cap: 10_000, dragTime: 10_000, cursorTime: 10_000 }
const QUICK = { cap: 3_000, dragTime: 4_000, cursorTime: 4_000 }

/**
 * The groups by name. The cases in each list of `together` are bound by their links, and run at
 * once for all subjects. Those in `alone` need the CPU, and run for one subject at a time.
 */
export const groups = (quick) => {
  const times = quick ? QUICK : FULL
  const networks = quick ? [SLOW] : [SLOW, FAST]
  const uploads = (loads, network, platform) =>
    loads.map((load) => upload(load, network, platform, times))
  const mainUploads = (platform) => [
    ...uploads(IMAGES, FAST, platform),
    ...uploads(UPLOADS, SLOW, platform),
  ]
  const inTabs = (platform) => ({
    needsBrowser: true,
    together: quick
      ? [[upload(UPLOADS[0], SLOW, platform, times)]]
      : [mainUploads(platform), [snapshot(SLOW, platform, times)]],
  })
  const places = [WEAK, SLOW, FAST].map((network) => [network, NODE])
  if (!quick) places.push([WEAK, CHROMIUM], [WEAK, NGINX])
  return {
    upload: { together: [mainUploads(NODE), quick ? [] : uploads(UPLOADS, FAST, NODE)] },
    snapshot: { together: [networks.map((network) => snapshot(network, NODE, times))] },
    cursors: { needsBrowser: !quick, alone: [amongCursors(places, times)] },
    open: { together: [[openBoard(networks, false)], [openBoard(networks, true)]] },
    trips: { together: [[openSmallRoom(false), openSmallRoom(true)]] },
    crowd: { alone: [manyCursors(times)], hasRatios: true },
    loopback: { alone: [loopback], hasRatios: true, rounds: quick ? 2 : 5 },
    files: {
      needsBrowser: !quick,
      together: [
        quick
          ? [uploadPhoto(FAST, NODE, times)]
          : networks.flatMap((network) =>
              [NODE, CHROMIUM, NGINX].map((platform) => uploadPhoto(network, platform, times)),
            ),
      ],
    },
    chromium: inTabs(CHROMIUM),
    nginx: inTabs(NGINX),
  }
}
