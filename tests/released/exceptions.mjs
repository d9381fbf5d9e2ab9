// A release's own tests decide whether the current build breaks its programs. All files of `SUITES`
// run unchanged, except for what this file lists. If one fails and none of `REASONS` applies, fix
// the product.
//
// An exception has one or more of these, where `node/api` is short for tests/node/api.test.mjs:
// - `exclude`: files that do not run
// - `take`: helpers that come from a later release, as [commit, path]
// - `patch`: replacements, as [file, before, after]

/**
 * The other Rust tests link the release's own core, and tests/package-sim depends on internals. For
 * bundlers, the site and installation, the full run and the release run the current tests.
 */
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

const FILE_ROUTES = "['', '/states', '/cleanup'].map((end) => '/api/rooms/{room}/files' + end)"

const DROPPED_WITH_ANY_CODE = {
  reason: 'a list has grown',
  why: 'The helper records `change.dropped` wherever it exists, and now a refused change has it too. The calls of `onRejected` and their codes are the same.',
  patch: [
    [
      'tests/node/documents.mjs',
      'rejected.push(dropped ?',
      'rejected.push(dropped && !/^(REJECTED|FORBIDDEN|TOO_LARGE|NOT_JSON)$/.test(code) ?',
    ],
  ],
}

const BEFORE_802B3C9 = [
  {
    reason: 'internals',
    why: "It selects the demo's own elements for cursors and avatars, which are now the package's.",
    patch: [
      ['browser/demo', "'.cursor", "'[part=name]"],
      ['browser/demo', '#people li[', '#people ['],
    ],
  },
  {
    reason: 'a list has grown',
    why: 'There is the entry `shared`. The bindings export more for it, and use more of their frameworks.',
    patch: [
      ['node/package', "'./openapi.json',", "'./openapi.json', './shared',"],
      ['node/package', "'exports.useCallback =", "'exports.createElement = exports.useCallback ="],
      ['node/package', "'computed, get", "'computed, customRef, h, onBeforeUnmount, get"],
      ['node/package', "'useConflux', 'useNode',", "'useConflux', 'useDocument', 'useNode',"],
      ['node/package', "'useProvisional', 'use", "'useProvisional', 'useShared', 'use"],
      ...['react', 'vue'].map((it) => [
        'node/package',
        `/${it}': [`,
        `/${it}': ['Avatars', 'Cursors', `,
      ]),
      ...['svelte', 'solid'].map((it) => [
        'node/package',
        `/${it}': [`,
        `/${it}': ['avatars', 'cursors', `,
      ]),
      [
        'node/package',
        "'stores.d.ts',",
        `'stores.d.ts', 'react.js.map', 'shared.d.cts', 'shared.d.ts', 'sharednode.cjs',
        ...['', 'engine', 'node'].flatMap((it) => ['.js', '.js.map'].map((end) => 'shared' + it + end)),`,
      ],
    ],
  },
  {
    reason: 'a list has grown',
    why: 'There is the entry `backend`, the bindings export `withFirstView`, and the server includes `ws`.',
    patch: [
      ['node/package', "'./openapi.json',", "'./openapi.json', './backend',"],
      ['node/package', "'useUndo']", "'useUndo', 'withFirstView']"],
      [
        'node/package',
        "'stores.d.ts',",
        "'stores.d.ts', 'relaysocket.cjs', ...['cjs', 'd.cts', 'd.ts', 'js', 'js.map'].map((end) => 'backend.' + end),",
      ],
    ],
  },
  {
    reason: 'a list has grown',
    why: 'There is the entry `view`, the bindings export `useView`, and a node has `seal` and `unseal`.',
    patch: [
      ['node/package', "'./openapi.json',", "'./openapi.json', './view',"],
      ['node/package', "'useUndo', 'with", "'useUndo', 'useView', 'with"],
      [
        'node/package',
        "'stores.d.ts',",
        "'stores.d.ts', ...['cjs', 'd.cts', 'd.ts', 'js', 'js.map'].map((end) => 'view.' + end),",
      ],
      [
        'node/api',
        "'settled', 'simulate', 'status', 'subscribe',",
        "'seal', 'settled', 'simulate', 'status', 'subscribe', 'unseal',",
      ],
    ],
  },
  {
    reason: 'corrected result',
    why: 'They expect a new version to replay old actions after `close()`. It now gets their state, and replays only after a crash.',
    patch: [
      [
        'node/upgrades',
        'perform(...perform)\n',
        'perform(...perform)\nnode.simulate({ isolated: true })\n',
      ],
      [
        'node/sync',
        "notes.reducer } })\n  first.dispatch(added('a'))\n",
        `notes.reducer } })
        first.dispatch(added('a'))
        await first.node.settled()
        first.node.simulate({ isolated: true })\n`,
      ],
    ],
  },
  {
    reason: 'internals',
    why: "It counts the calls of a storage's `replace`, and `close()` now saves the state with one more.",
    patch: [['node/storage', 'kept.replaced], [1, 1]', 'kept.replaced], [1, 2]']],
  },
  {
    reason: 'internals',
    why: "It assumes that the end of a session is stored before the service's report.",
    patch: [
      [
        'relay/lifecycle',
        '// The relay may wake a room again',
        'await state(server); await idle(service) //',
      ],
    ],
  },
  {
    reason: 'internals',
    why: 'It assumes that no entry without an action, such as a check, follows the last action.',
    patch: [
      [
        'relay/services',
        "await next.perform('append', [21])\n    await service.close()",
        `let committed
        next.on('commit', ({ index, action }) => action === 21 && (committed = index))
        await next.perform('append', [21])
        await service.close()
        await eventually(() => next.status().lastApplied >= calls[2].index)`,
      ],
      [
        'relay/services',
        '21), next.status().lastApplied',
        '21), Math.max(committed, calls[2].index)',
      ],
    ],
  },
  {
    reason: 'internals',
    why: 'It assumes that a judge appends nothing in the second after an action, when it now saves its state.',
    patch: [
      ['node/relay-page', 'await sh(backup.', 'node.simulate({ paused: true }); await sh(backup.'],
      ['node/relay-page', 'await sh(save)', 'node.simulate({ paused: false }); await sh(save)'],
    ],
  },
]

/** `version` is the one that the release reports. */
const inAll = (version) => [
  {
    reason: 'wording',
    why: "It compares the version in the release's docs with the package's.",
    patch: [['docs/quick-start.md', `conflux-wasm@${version}`, 'conflux-wasm@0.5.0']],
  },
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

const MIGRATION_FILE = {
  reason: 'a list has grown',
  why: 'A document loads the code that converts old edits from a file of its own.',
  patch: [
    [
      'node/package',
      "'slim.d.ts',",
      "'sharedmigration.js', 'sharedmigration.js.map', 'slim.d.ts',",
    ],
  ],
}

const FIRST_VIEW_FILE = {
  reason: 'a list has grown',
  why: 'A document with the option `firstView` loads a file of its own.',
  patch: [
    [
      'node/package',
      "'slim.d.ts',",
      "'sharedfirstview.js', 'sharedfirstview.js.map', 'slim.d.ts',",
    ],
  ],
}

const NEW_FUNCTIONS = {
  reason: 'a list has grown',
  why: 'There are the functions `fromAtoms`, `saveChanges`, `deleteRoom` and `revokeAccess`.',
  patch: [
    [
      'node/package',
      'assert.deepEqual(JSON.parse(out), pinned)',
      `for (const [entry, ...names] of [
        ['react', 'fromAtoms'],
        ['shared', 'saveChanges'],
        ['server', 'deleteRoom', 'revokeAccess'],
        ['backend', 'deleteRoom', 'revokeAccess'],
      ]) {
        pinned['conflux-wasm/' + entry]?.push(...names)
        pinned['conflux-wasm/' + entry]?.sort()
      }
      assert.deepEqual(JSON.parse(out), pinned)`,
    ],
  ],
}

const ANGULAR_ENTRY = {
  reason: 'a list has grown',
  why: 'There is the entry `angular`.',
  patch: [
    ['node/package', "'./openapi.json',", "'./openapi.json', './angular',"],
    ['node/package', "'slim.d.ts',", "'angular.d.ts', 'angular.js', 'slim.d.ts',"],
  ],
}

const VUE_STUB = {
  reason: 'a list has grown',
  why: "The test's stub of Vue lists what the binding imports, which includes one more function.",
  patch: [['node/package', 'getCurrentInstance, ', 'getCurrentInstance, hasInjectionContext, ']],
}

const BEFORE_430E2C1 = [
  VUE_STUB,
  ANGULAR_ENTRY,
  NEW_FUNCTIONS,
  MIGRATION_FILE,
  FIRST_VIEW_FILE,
  {
    reason: 'size',
    why: 'Only the limits in xtask/size.mjs apply to the current build.',
    patch: ['node/bundles', 'node/redux-page'].map((file) => [
      file,
      'assert.ok(bytes <',
      '// assert.ok(bytes <',
    ]),
  },
  {
    reason: 'a list has grown',
    why: 'React and Solid have hooks for the records of a document.',
    patch: [
      [
        'node/package',
        'assert.deepEqual(JSON.parse(out), pinned)',
        `for (const entry of ['conflux-wasm/react', 'conflux-wasm/solid'])
          pinned[entry] = [...pinned[entry], 'useSharedIds', 'useSharedItem'].sort()
        assert.deepEqual(JSON.parse(out), pinned)`,
      ],
    ],
  },
  {
    reason: 'a list has grown',
    why: 'Vue and Svelte have adapters for stores, and source maps. Documents have an entry for development. The bindings use more of their frameworks.',
    patch: [
      [
        'node/package',
        'assert.deepEqual(JSON.parse(out), pinned)',
        `for (const [entry, name] of [['vue', 'fromPinia'], ['svelte', 'fromWritables']])
          pinned['conflux-wasm/' + entry] = [...pinned['conflux-wasm/' + entry], name].sort()
        assert.deepEqual(JSON.parse(out), pinned)`,
      ],
      [
        'node/package',
        'exports.useEffect =',
        'exports.forwardRef = exports.useImperativeHandle = exports.useEffect =',
      ],
      [
        'node/package',
        'onMounted, shallowRef',
        'onMounted, effectScope, inject, isReactive, isRef, markRaw, reactive, ssrContextKey, toRaw, shallowRef',
      ],
      ['node/package', "'createEffect, ", "'batch, createComputed, createEffect, "],
      ['node/package', "'export const ' +", "'export const SvelteMap = Map, ' +"],
      ['node/package', "'slim.d.ts',", "'sharedinline.js', 'sharedinline.js.map', 'slim.d.ts',"],
      ['node/package', "'toStore'", "'get, toStore'"],
      ['node/package', "'slim', 'undo', ", "'slim', 'svelte', 'undo', 'vue', "],
    ],
  },
  {
    reason: 'internals',
    why: 'It loads a module that the package does not export, and which has another name now.',
    patch: [
      [
        'node/large-states',
        "{ createViews } = await load('views.js')",
        "{ createFrozenCopies: createViews } = await load('frozen-copies.js')",
      ],
    ],
  },
]

const SINCE_4DCC88E = {
  reason: 'internals',
  why: 'They test single modules, or need builds of still earlier releases.',
  exclude: [
    'node/journal-state',
    'node/mirror',
    'node/ownership',
    'node/sync-releases',
    'node/yjs-releases',
  ],
}

/** `others` are the files that only some releases have. */
const outsideTheGate = (...others) => ({
  reason: 'outside the gate',
  why: 'The full run has their current versions.',
  exclude: [
    'browser/lab',
    'browser/last-click',
    'browser/recipe-faults',
    'browser/recipes',
    'browser/slow-disk',
    'browser/static-room',
    'browser/tabs',
    ...others,
  ],
})

export const EXCEPTIONS = {
  '430e2c1': [
    ...inAll('0.4.0'),
    VUE_STUB,
    ANGULAR_ENTRY,
    NEW_FUNCTIONS,
    MIGRATION_FILE,
    FIRST_VIEW_FILE,
    {
      reason: 'size',
      why: 'Only the limits in xtask/size.mjs apply to the current build.',
      patch: [['node/bundles', 'assert.deepEqual(exceeded, [])', '']],
    },
    DROPPED_WITH_ANY_CODE,
    SINCE_4DCC88E,
    outsideTheGate('browser/conformance-1', 'browser/conformance-2'),
    {
      reason: 'internals',
      why: 'They need builds of still earlier releases. `older-releases` runs their current versions.',
      exclude: ['node/document-releases', 'node/merge-releases'],
    },
    {
      reason: 'corrected result',
      why: 'It expects `?latest=true` to stay stale for 10 s beside a judge, which now saves on request. `save=false` still shows when it saves unasked.',
      patch: [['relay/quiet-rooms', '{ latest: true }', '{ latest: true, save: false }']],
    },
    {
      reason: 'corrected result',
      why: 'An unsent edit that could not be converted was saved in its old shape. The page now keeps the state that it needs, so this one is converted.',
      patch: [
        [
          'browser/document-work',
          "text: 'saved unsent',\n      warning:",
          "text: 'SAVED UNSENT',\n      unused:",
        ],
      ],
    },
    {
      reason: 'corrected result',
      why: 'Typing in a deleted card was lost silently, and is now handed back.',
      patch: [
        [
          'node/document-text',
          "bob.rejected], ['', [], [], []])",
          "bob.rejected.map(([code]) => code)], ['', [], [], ['SYNC_CONFLICT']])",
        ],
        [
          'node/merge-text-random',
          'page.rejected.splice(0).sort()',
          "page.rejected.splice(0).filter(([code]) => code !== 'SYNC_CONFLICT').sort()",
        ],
      ],
    },
  ],
  '802b3c9': [
    ...inAll('0.3.0'),
    DROPPED_WITH_ANY_CODE,
    ...BEFORE_430E2C1,
    SINCE_4DCC88E,
    outsideTheGate('browser/conformance', 'browser/tutorial'),
    {
      reason: 'internals',
      why: 'It assumes that a returning member loses an election, and at times hangs with 802b3c9 too.',
      patch: [
        [
          'node/deployments',
          "site.start('blue2')",
          "site.start('blue2', { electionTimeout: { min: 60_000, max: 61_000 } })",
        ],
      ],
    },
  ],
  '4dcc88e': [
    ...inAll('0.2.0'),
    ...BEFORE_430E2C1,
    ...BEFORE_802B3C9,
    SINCE_4DCC88E,
    outsideTheGate('browser/conformance', 'browser/tutorial'),
    {
      reason: 'a list has grown',
      why: 'The devtools have a source map.',
      patch: [
        [
          'node/package',
          "'conflux', 'effects', 'inline'",
          "'conflux', 'devtools', 'effects', 'inline'",
        ],
      ],
    },
    {
      reason: 'a list has grown',
      why: 'There are three routes for all files of a room.',
      patch: [
        [
          'relay/access',
          '[...routes,',
          '[...routes.filter((it) => !/files(\\/[a-z]+)?$/.test(it)),',
        ],
        ['relay/openapi', 'routes.filter(', `routes.concat(${FILE_ROUTES}).filter(`],
      ],
    },
    {
      reason: 'conflict',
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
    ...inAll('0.2.0'),
    ...BEFORE_430E2C1,
    ...BEFORE_802B3C9,
    {
      reason: 'internals',
      why: 'The lab shows the simulator, and uses neither the package nor the rooms of a relay.',
      exclude: ['browser/lab'],
    },
    {
      reason: 'wording',
      why: 'Messages were reworded. Their codes are the same.',
      patch: [
        [
          'browser/elastic',
          'is that of another application: its state began as a list, and here it begins as',
          "belongs to another application: its initial state was a list, and this application's is",
        ],
        ['node/api', 'which JSON cannot carry', 'which is not JSON-serializable'],
        ['node/api', 'is part of itself', 'is a circular reference'],
        ['node/api', 'knows the events', 'accepts the events'],
        [
          'node/bindings',
          'what the cluster has committed stays',
          'DevTools can inspect committed actions',
        ],
        ['node/channels', 'refuses what this node', 'refuses a command that this node'],
        ['node/cluster', 'lost its memory and waits', 'lost its data and waits'],
        ['node/files', 'has node `a` of the cluster .* and', 'to node `a` of the cluster .* but'],
        ['node/files', 'which JSON cannot carry', 'which is not JSON-serializable'],
        ['node/guide', 'it has not been connected yet', 'the connection is not open yet'],
        ['node/large-states', 'is part of itself', 'is a circular reference'],
        ['node/lines', 'the most that the relay takes', "the relay's limit"],
        ['node/mutation', 'has changed the old state', 'mutated the previous state'],
        ['node/storage', ': fix that', ': fix the error'],
        ['relay/api', 'takes no GET', 'does not support GET'],
        ['relay/history', 'that is so old', 'that far back'],
        ['relay/idempotency', '/forgotten.*', '/deleted by --forget-after.*'],
        ['relay/rotation', 'this has', 'got'],
        ['relay/several', 'relay has this cluster', 'relay hosts this cluster'],
        ['relay/tests/tokens.rs', 'cannot accept', 'is invalid'],
      ],
    },
    {
      reason: 'a list has grown',
      why: 'There are more methods, events, exports, files, routes and dependencies of a new project.',
      patch: [
        ['node/api', "'ready', 'seal'", "'ready', 'reconnect', 'seal'"],
        ['node/api', "'close', 'constructor'", "'broadcast', 'close', 'constructor'"],
        ['node/api', 'presence, provisional', 'presence, broadcast, provisional'],
        [
          'node/create',
          "'svelte', 'conflux-relay'",
          "'svelte', 'conflux-relay', 'express', 'ws', 'zod'",
        ],
        ['node/package', "'./yjs',", "'./yjs', './files', './methods', './vite',"],
        ['node/package', "['serveRooms',", "['createServer', 'serveRooms',"],
        ['node/package', 'assert.deepEqual(files.toSorted(), [', 'assert.deepEqual([], ['],
        ['node/package', '\n      ].toSorted())', '].filter((name) => !files.includes(name)))'],
        ['relay/access', '[...routes,', '[...routes.filter((it) => !/files|PUT.*state/.test(it)),'],
        [
          'relay/openapi',
          'routes.filter(',
          `routes.concat('/api/rooms/{room}/files/{id}', ${FILE_ROUTES}).filter(`,
        ],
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
      reason: 'internals',
      why: 'Its xtask ran the type tests. The next release has the same steps as a test file.',
      take: [['4dcc88e', 'tests/types/types.test.mjs']],
    },
    {
      reason: 'internals',
      why: "The tests' own client reads only the first message of a frame. Its pages read all.",
      take: [['4dcc88e', 'relay/tests/common/guest.rs']],
    },
    {
      reason: 'corrected result',
      why: "A stuck tab's stored perform came after later ones. They now keep their order.",
      patch: [['browser/reload', "State()'), ['b', 'c'])", "State()'), ['a', 'b', 'c'])"]],
    },
    {
      reason: 'corrected result',
      why: "A remote edit pushed the user's text out of view. The field now scrolls with it.",
      patch: [
        [
          'browser/fields',
          '{ ...before, value:',
          '{ ...before, scrollLeft: after.scrollLeft, value:',
        ],
      ],
    },
    {
      reason: 'corrected result',
      why: 'Edits that no longer fit and replaced loads were lost silently, and are now reported.',
      patch: [
        [
          'node/sync-random',
          'const rejected = []',
          `const rejected = []
          const note = ({ label, dropped }) =>
            dropped?.every(({ path }) => path.includes('contested')) || rejected.push(label)`,
        ],
        ['node/sync-random', '{ label }) => rejected.push(label)', 'action) => note(action)'],
        [
          'node/sync-random',
          'rejected.push(action.payload.action.label)',
          'note(action.payload.action)',
        ],
        [
          'node/sync-random',
          '(warned, [])',
          '(warned.filter((it) => !/contested|onUnshared/.test(it)), [])',
        ],
      ],
    },
    {
      reason: 'conflict',
      why: '`room forget` refuses to make later states unavailable, as 4dcc88e promises.',
      patch: [['relay/history', "'forget', 'doc-1',", "'forget', 'doc-1', '--force',"]],
    },
  ],
}
