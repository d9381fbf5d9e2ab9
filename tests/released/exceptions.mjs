// A release's own tests decide whether the current build breaks its programs. All files of `SUITES`
// run unchanged, except for what this file lists. If one fails and none of `REASONS` applies, fix
// the product.
//
// An exception has one or more of these, where `node/api` is short for tests/node/api.test.mjs:
// - `exclude`: files that do not run
// - `skip`: single tests, as [file, end of the title]
// - `patch`: replacements, as [file, before, after]

export const SUITES = [
  'tests/node/*.test.mjs',
  'tests/relay/*.test.mjs',
  'tests/types/*.test.mjs',
  'tests/browser/*.test.mjs',
  'relay/tests/*.rs',
]

export const REASONS = [
  'wording',
  'a list has grown',
  'size',
  'internals',
  'corrected result',
  // Two releases disagree. docs/upgrading.md lists each one under "Known breaks".
  'conflict',
  // Of a release's browser tests, only those of its gate are required.
  'outside the gate',
]

const IN_BOTH = [
  {
    reason: 'internals',
    why: 'They test single modules, which the package does not export.',
    exclude: [
      'node/channels-alone',
      'node/files-alone',
      'node/shell-alone',
      'node/storage-faults',
      'node/tabs-alone',
      'node/websocket-alone',
    ],
  },
  {
    reason: 'internals',
    why: "They test the release's own sources, docs and build tools, and not the current build.",
    exclude: [
      'node/asks',
      'node/benchmark-report',
      'node/link-names',
      'node/links',
      'node/order-functions',
      'node/workflows',
    ],
  },
  {
    reason: 'internals',
    why: 'They need builds of still earlier releases. `older-releases` runs their current versions.',
    exclude: ['node/room-releases', 'browser/mixed-releases'],
  },
]

export const EXCEPTIONS = {
  '4dcc88e': [
    ...IN_BOTH,
    {
      reason: 'internals',
      why: 'They test single modules, or need builds of still earlier releases.',
      exclude: [
        'node/journal-state',
        'node/mirror',
        'node/ownership',
        'node/sync-releases',
        'node/yjs-releases',
      ],
    },
    {
      reason: 'outside the gate',
      why: 'The full run has their current versions.',
      exclude: [
        'browser/conformance',
        'browser/lab',
        'browser/last-click',
        'browser/recipe-faults',
        'browser/recipes',
        'browser/slow-disk',
        'browser/static-room',
        'browser/tabs',
        'browser/tutorial',
      ],
    },
    {
      reason: 'corrected result',
      why: 'Production builds have their guards again. The option keeps all that these tests expect.',
      patch: [
        [
          'node/production',
          '{ methods, ...options }',
          '{ methods, productionGuards: false, ...options }',
        ],
        [
          'node/enhancer-production',
          'counted }, ...member',
          'counted }, productionGuards: false, ...member',
        ],
      ],
    },
  ],
  d5a1734: [
    ...IN_BOTH,
    {
      reason: 'internals',
      why: 'The lab shows the simulator, and uses neither the package nor the rooms of a relay.',
      exclude: ['browser/lab'],
    },
    {
      reason: 'wording',
      why: 'Messages were reworded. Their codes are the same.',
      patch: [
        ['node/api', 'which JSON cannot carry', 'which is not JSON-serializable'],
        ['node/api', 'is part of itself', 'is a circular reference'],
        ['node/api', 'knows the events', 'accepts the events'],
        [
          'node/bindings',
          'what the cluster has committed stays',
          'DevTools can inspect committed actions',
        ],
        ['node/files', 'which JSON cannot carry', 'which is not JSON-serializable'],
        ['node/guide', 'it has not been connected yet', 'the connection is not open yet'],
        ['node/large-states', 'is part of itself', 'is a circular reference'],
        ['node/mutation', 'has changed the old state', 'mutated the previous state'],
      ],
    },
    {
      reason: 'a list has grown',
      why: 'A node has more methods and events.',
      patch: [
        ['node/api', "'ready', 'settled'", "'ready', 'reconnect', 'settled'"],
        ['node/api', "'close', 'constructor'", "'broadcast', 'close', 'constructor'"],
        ['node/api', 'presence, provisional', 'presence, broadcast, provisional'],
      ],
    },
    {
      reason: 'internals',
      why: 'It expects a seeded room without waiting for the service, so it depends on which connects first.',
      patch: [['node/yjs', '=> code, backend)\n', '=> code, backend); await service.ready\n']],
    },
    {
      reason: 'internals',
      why: 'They intercept the IndexedDB call that writes a journal, which is now `add`.',
      patch: ['browser/offline', 'browser/slow-disk'].flatMap((file) => [
        [file, 'const { put } = IDB', 'const { add: put } = IDB'],
        [file, 'prototype.put =', 'prototype.add ='],
      ]),
    },
    {
      reason: 'size',
      why: 'The entries for stores now include the merge engine.',
      patch: [['node/redux-page', 'bytes < 10_000', 'bytes < 27_000']],
    },
  ],
}
