// The cases of browser-formats.mjs. Each step runs in a new page, and gets browser-apps.mjs.
//
// These steps write a fixture:
// - `seed`: in another browser
// - `write`: in the browser whose storage is kept. With `crashes`, its page never closes. With
//   `isRetired`, the current build can no longer run it.
//
// These check it, or that of the case in `fixture`:
// - `offline`: in that browser, without a relay
// - `online`: in that browser, with the relay
// - `elsewhere`: in another browser, which sees only what has reached the room

import { afterEdits, beforeEdits, empty, laterRules, newerEdits } from './newer-edits.mjs'

const card = (id, text = id) => ({ id, text })
const saved = { title: 'Plan', cards: [card('a'), card('b'), card('c')] }
/** Each edit builds on the one before. Together they turn `saved` into `edited`. */
const edits = [
  ({ cards }) => ({ cards: [...cards, card('d')] }),
  ({ cards: [a, , c, d] }) => ({ cards: [c, a, d] }),
  ({ cards: [c, a] }) => ({ title: 'Plan B', cards: [c, a, card('d', 'edited')] }),
]
const edited = { title: 'Plan B', cards: [card('c'), card('a'), card('d', 'edited')] }
const oneMore = ({ cards }) => ({ cards: [...cards, card('more')] })
const withOneMore = (state) => ({ ...state, ...oneMore(state) })

/** The upgrade step for `sync` without `merge`. */
const upgraded = { merge: true, version: 2 }

const textFile = (text) => new Blob([text], { type: 'text/plain' })
const readFile = async (files, file) =>
  (await files.get(file, { signal: AbortSignal.timeout(30_000) })).text()
const asStore = (board) => ({ node: board.node, get: board.get, edit: board.set })

const writeSaved = async (stores) => {
  for (const { node, edit } of stores) {
    await node.ready
    edit(() => saved)
  }
}

const writeEdits = async (app, stores) => {
  for (const change of edits) {
    await app.pause(50)
    for (const { edit } of stores) edit(change)
  }
}

/** Checks that all stores show a state, and have nothing pending or rejected. */
const expectSaved = (app, what, stores, state) =>
  app.expect(
    what,
    () => [stores.map(({ get, node }) => [get(), node.status().pending]), app.rejections],
    [stores.map(() => [state, 0]), []],
  )

const expectOneMore = async (app, stores, state = edited) => {
  await expectSaved(app, 'the stored edits', stores, state)
  for (const { edit } of stores) edit(oneMore)
  await Promise.all(stores.map(({ node }) => node.settled()))
  await expectSaved(app, 'one more edit', stores, withOneMore(state))
}

/** A case whose stores leave `edits` unsent. `open` gets whether it is for writing the fixture. */
const unsentEdits = (open) => ({
  async write(app) {
    const stores = await open(app, true)
    await writeSaved(stores)
    await app.goOffline(...stores.map(({ node }) => node))
    await writeEdits(app, stores)
    await app.pause()
  },
  async offline(app) {
    const stores = await open(app)
    const shown = () => stores.map(({ get }) => get())
    await app.expect('the cached rooms with their edits', shown, [edited, edited])
  },
  online: async (app) => expectOneMore(app, await open(app)),
  elsewhere: async (app) => expectSaved(app, 'the rooms', await open(app), withOneMore(edited)),
})

const openLoaded = async (app, options) => {
  const board = app.openDocument(options)
  await board.loaded()
  return board
}

const openBothStores = (app, place, options) => [
  app.openRedux({ ...place('redux'), ...options }),
  app.openZustand({ ...place('zustand'), sync: ['title', 'cards'], ...options }),
]

const methods = {
  add(id) {
    return { cards: [...this.getProvisionalState().cards, card(id)] }
  },
}
/** Version 2 of the app renames `cards` to `notes`. */
const renamed = {
  version: 2,
  initial: { title: '', notes: [] },
  migrate: ({ title, cards }) => ({ title, notes: cards }),
  methods: {
    add(id) {
      return { notes: [...this.getProvisionalState().notes, card(id)] }
    },
  },
}
const converted = { title: edited.title, notes: edited.cards }
const openKept = async (app, options) =>
  asStore(await openLoaded(app, { ...app.inRoom('kept'), offline: 'ann', ...options }))

const openAsUser = async (app, user) =>
  asStore(await openLoaded(app, { ...app.inRoom('left', user), offline: true }))

const openGallery = async (app) => {
  const options = { ...app.inRoom('gallery'), offline: 'ann', initial: { files: [] } }
  const board = await openLoaded(app, options)
  const files = app.openFiles(board)
  const add = async (text) => {
    const file = await files.add(textFile(text))
    board.set('files', (list) => [...list, file])
  }
  const read = () => Promise.all(board.get().files.map((file) => readFile(files, file)))
  const isSaved = () => board.status().pending === 0 && files.uploads().length === 0
  return { board, add, read, isSaved }
}

const own = { title: 'Plan', cards: [card('mine')] }
const united = { ...saved, cards: [...saved.cards, ...own.cards] }
const openLoaders = async (app, first) => {
  const offers = {}
  const options = (room) => ({ ...app.inRoom(room), onUnshared: (it) => (offers[room] = it) })
  const board = await openLoaded(app, options('document'))
  const store = app.openRedux({ ...options('redux'), merge: true }, first)
  return { offers, board, stores: [asStore(board), store] }
}
const expectOffers = (app, offers) =>
  app.expect('the offers', () => [offers.document?.data, offers.redux?.data], [
    { cards: own.cards },
    { board: own },
  ])

const openKeys = (app, room, options = { keys: ['title', 'cards'] }) =>
  app.openZustand({ ...app.inRoom(room), offline: 'ann', ...options })
const movedToSync = { sync: ['title', 'cards'], ...upgraded }

const openAs = (app, room, user, options) =>
  openLoaded(app, { ...app.inRoom(room, user), ...options })

/** Checks that a user neither sees nor sends the unsent work in a room, and closes their document. */
const expectForeign = async (app, room, user, count) => {
  const board = await openAs(app, room, user)
  await board.ready()
  const read = () => [board.get(), board.status().pending, board.status().unsentByOthers]
  await app.expect(`${user} in ${room}`, read, [saved, 0, count])
  await board.close()
}

const refusing = {
  validate: (_change, _state, _performer, { title }) => title !== 'Plan B' || 'Not that title',
  methods: { book: (seat) => new Error(`Seat ${seat} is taken`) },
}
const handedBack = [
  {
    code: 'REJECTED',
    message: 'Not that title',
    applied: 'no',
    dropped: [{ path: ['title'], value: 'Plan B' }],
  },
  { code: 'METHOD_FAILED', message: 'Seat 7 is taken', applied: 'no', method: 'book', args: [7] },
]
const entriesOf = (board) => board.status().handedBack.map(({ id: _, time: __, ...rest }) => rest)

/** A schema that shows what it has got. */
const spelled = { '~standard': { version: 1, validate: (value) => ({ value: `${value}` }) } }
const openMarked = (app, room, rules) =>
  openAs(app, room, 'ann', {
    initial: { calls: [] },
    methods: { call: app.withArgs([spelled, spelled, spelled], (...calls) => ({ calls })) },
    validate: () => true,
    methodsOnly: ['calls'],
    ...rules,
  })
/** What the app's next build lacks in each room. */
const lacking = { same: {}, validate: { validate: undefined }, only: { methodsOnly: undefined } }
const called = { calls: ['undefined', 'null', '7'] }

const openNewer = async (app, merge) =>
  asStore(await openAs(app, 'newer', 'ann', { initial: empty, merge }))
/** As JSON, because the order of keys matters. */
const expectNewer = (app, what, { get, node }, pending) =>
  app.expect(what, () => [JSON.stringify(get()), node.status().pending, app.rejections], [
    JSON.stringify(afterEdits),
    pending,
    [],
  ])

export const cases = {
  // Cached rooms and journals, with both kinds of owner.
  documents: unsentEdits(async (app) => [
    asStore(await openLoaded(app, { ...app.inRoom('named'), offline: 'ann' })),
    asStore(await openLoaded(app, { ...app.inRoom('unnamed'), offline: true })),
  ]),

  'logged-out': {
    async write(app) {
      const store = await openAsUser(app, 'ann')
      await writeSaved([store])
      await app.goOffline(store.node)
      await writeEdits(app, [store])
      await app.pause()
      await app.logout()
    },
    async online(app) {
      const ofBob = await openAsUser(app, 'bob')
      await ofBob.node.ready
      await ofBob.node.settled()
      await expectSaved(app, 'another user sees only the room', [ofBob], saved)
      await app.logout()
      await ofBob.node.close()
      await expectOneMore(app, [await openAsUser(app, 'ann')])
      const earlierDatabases = async () => {
        globalThis.document.dispatchEvent(new Event('visibilitychange'))
        const all = await globalThis.indexedDB.databases()
        return all.filter(({ name }) => name.startsWith('conflux:queue:ws'))
      }
      await app.expect("a room's own database is deleted once it is empty", earlierDatabases, [])
    },
    elsewhere: async (app) =>
      expectSaved(app, 'the room', [await openAsUser(app, 'bob')], withOneMore(edited)),
  },

  // The edits change a card that an unsent method has added. Only a kept state has that card.
  'kept-states': {
    async write(app) {
      const board = await openLoaded(app, { ...app.inRoom('kept'), offline: 'ann', methods })
      await writeSaved([asStore(board)])
      await app.goOffline(board.node)
      board.perform('add', ['d'])
      for (const change of edits.slice(1)) await app.pause(50).then(() => board.set(change))
      await app.pause()
    },
    async online(app) {
      const store = await openKept(app, renamed)
      await expectSaved(app, 'the converted edits', [store], converted)
      store.edit('title', 'Plan C')
      await store.node.settled()
    },
    elsewhere: async (app) =>
      expectSaved(app, 'the room', [await openKept(app, renamed)], {
        ...converted,
        title: 'Plan C',
      }),
  },

  'unsent-patches': {
    isRetired: true,
    ...unsentEdits((app, isOld) =>
      openBothStores(app, app.inRoom, { offline: 'ann', ...(!isOld && upgraded) }),
    ),
  },

  'migrated-patches': {
    isRetired: true,
    fixture: 'unsent-patches',
    async online(app) {
      const shout = (board) => ({ ...board, title: board.title.toUpperCase() })
      const migrate = (old) => (old.board ? { board: shout(old.board) } : shout(old))
      const stores = openBothStores(app, app.inRoom, { offline: 'ann', ...upgraded, migrate })
      await expectOneMore(app, stores, shout(edited))
    },
  },

  // A saved state, and patches behind it.
  'tab-patches': {
    isRetired: true,
    crashes: true,
    async write(app) {
      const stores = openBothStores(app, app.inTabs)
      await writeSaved(stores)
      await app.pause()
      await writeEdits(app, stores)
      await Promise.all(stores.map(({ node }) => node.settled()))
    },
    async offline(app) {
      for (const { node } of openBothStores(app, app.inTabs)) {
        const { code, message } = await node.ready.catch((error) => error)
        const read = () => [code, /increase `version`/.test(message)]
        await app.expect('without a higher `version`', read, ['CANNOT_LOAD', true])
        await node.close()
      }
      await expectOneMore(app, openBothStores(app, app.inTabs, upgraded))
    },
  },

  // A document between tabs, with its history and a file.
  'tab-history': {
    async write(app) {
      const board = app.openDocument({ name: 'planner' })
      app.recordHistory(board)
      await board.ready()
      const file = await app.openFiles(board).add(textFile('between tabs'))
      for (const change of [{ title: 'one', file }, { title: 'two' }, { title: 'three' }]) {
        board.set(change)
        await board.settled()
      }
      await app.pause()
    },
    async offline(app) {
      const board = app.openDocument({ name: 'planner' })
      app.recordHistory(board)
      await board.ready()
      const file = await readFile(app.openFiles(board), board.get().file)
      await app.expect('a file', () => file, 'between tabs')
      board.set('title', 'more')
      const titles = async () => {
        const [history, found] = [await app.openHistory(board), []]
        for (const { index } of await history.entries()) {
          await history.goTo(index)
          found.push(history.getState().title)
        }
        await history.close()
        return found
      }
      await app.expect('the history, with one more edit', titles, ['one', 'two', 'three', 'more'])
    },
  },

  files: {
    async seed(app) {
      const { board, add, isSaved } = await openGallery(app)
      await board.ready()
      await add('downloaded')
      await app.expect('the upload', isSaved, true)
    },
    async write(app) {
      const { board, add, read } = await openGallery(app)
      await app.expect('the download', read, ['downloaded'])
      await app.goOffline(board.node)
      await add('not uploaded')
      await app.pause()
    },
    async offline(app) {
      await app.expect('unsent work', () => app.unsentOf('ann'), [{ room: 'gallery', pending: 2 }])
      const { read } = await openGallery(app)
      await app.expect('both files', read, ['downloaded', 'not uploaded'])
    },
    async online(app) {
      const { board, add, isSaved } = await openGallery(app)
      await board.ready()
      await add('more')
      await app.expect('the uploads', () => isSaved() && app.unsentOf('ann'), [])
    },
    async elsewhere(app) {
      const { read } = await openGallery(app)
      await app.expect('the files', read, ['downloaded', 'not uploaded', 'more'])
    },
  },

  // A document's `load` and a store's initial state, which the app has not yet added or discarded.
  unshared: {
    async seed(app) {
      const { stores } = await openLoaders(app)
      await writeSaved(stores)
      await app.pause()
    },
    async write(app) {
      const { board, offers } = await openLoaders(app, own)
      await board.load(own)
      await expectOffers(app, offers)
      await app.pause()
    },
    async online(app) {
      const { offers, stores } = await openLoaders(app)
      await expectOffers(app, offers)
      await Promise.all([offers.document.add(), offers.redux.add()])
      await expectSaved(app, 'the added data', stores, united)
    },
    elsewhere: async (app) =>
      expectSaved(app, 'the rooms', (await openLoaders(app)).stores, united),
  },

  // A cluster of `reduxOptions` and `createStore`: a saved state, and an action behind it.
  'redux-options': {
    isRetired: true,
    crashes: true,
    async write(app) {
      const store = app.openReplicated(app.inTabs('todos'))
      await store.perform({ type: 'todos/added', text: 'one' })
      await app.pause()
      await store.perform({ type: 'todos/added', text: 'two' })
    },
    async offline(app) {
      const store = app.openEnhanced(app.inTabs('todos'))
      await app.expect('the slices', store.getState, { todos: ['one', 'two'], count: 2 })
      store.dispatch({ type: 'todos/added', text: 'more' })
      await store.node.settled()
      await app.expect('one more action', () => store.node.getState().todos, ['one', 'two', 'more'])
    },
  },

  // Zustand's plain `set` on `keys`: a saved state, and actions behind it. The app moves to `sync`.
  'tab-plain-set': {
    isRetired: true,
    crashes: true,
    async write(app) {
      const store = app.openZustand({ ...app.inTabs('keys'), keys: ['title', 'cards'] })
      await writeSaved([store])
      await app.pause()
      await writeEdits(app, [store])
      await store.node.settled()
    },
    offline: (app) =>
      expectOneMore(app, [app.openZustand({ ...app.inTabs('keys'), ...movedToSync })]),
  },

  // The same `set`, unsent. The app either keeps its keys and edits them with
  // operations, or moves them to `sync`.
  'plain-set': {
    isRetired: true,
    async write(app) {
      const stores = [openKeys(app, 'keys'), openKeys(app, 'moved')]
      await writeSaved(stores)
      await app.goOffline(...stores.map(({ node }) => node))
      for (const { edit } of stores) edit({ title: 'Plan B' })
      await app.pause()
    },
    async online(app) {
      const keys = openKeys(app, 'keys')
      await expectSaved(app, 'with `keys`', [keys], { ...saved, title: 'Plan B' })
      keys.store.getState().retitle('!')
      await keys.node.settled()
      const moved = openKeys(app, 'moved', movedToSync)
      // The key is no longer shared by actions, so the app gets the value back.
      await app.expect('with `sync`', () => [moved.get(), app.rejections], [
        saved,
        [['REJECTED', { type: '@@conflux/set', payload: { title: 'Plan B' } }]],
      ])
    },
    elsewhere: (app) =>
      expectSaved(app, 'the room', [openKeys(app, 'keys')], { ...saved, title: 'Plan B!' }),
  },

  // An edit from before any token, which is that of the next user, Bob. Then Ann's edits, with an
  // `offline` name that is bound to her.
  owners: {
    async seed(app) {
      await writeSaved([asStore(await openAs(app, 'early')), asStore(await openAs(app, 'named'))])
      await app.pause()
    },
    async write(app) {
      const early = await openLoaded(app, app.inRoom('early', null))
      early.set(oneMore)
      await app.pause()
      await early.close()
      const ofBob = await openAs(app, 'other', 'bob')
      await ofBob.ready()
      await ofBob.close()
      const named = await openAs(app, 'named', 'ann', { offline: 'laptop' })
      await named.ready()
      await app.goOffline(named.node)
      await writeEdits(app, [asStore(named)])
      await app.pause()
    },
    async offline(app) {
      const lists = () => Promise.all(['ann', 'bob'].map(app.unsentOf))
      await app.expect('whose work it is', lists, [
        [{ room: 'named', pending: 3 }],
        [{ room: 'early', pending: 1 }],
      ])
      const named = await openAs(app, 'named', 'ann', { offline: 'laptop' })
      await app.expect("the name's room", named.get, edited)
    },
    async online(app) {
      await expectForeign(app, 'early', 'ann', 1)
      await expectForeign(app, 'named', 'bob', 3)
      const early = await openAs(app, 'early', 'bob')
      await expectSaved(app, "Bob's edit", [asStore(early)], withOneMore(saved))
      await early.close()
      await expectOneMore(app, [asStore(await openAs(app, 'named'))])
    },
    async elsewhere(app) {
      await expectSaved(app, 'early', [asStore(await openAs(app, 'early'))], withOneMore(saved))
      await expectSaved(app, 'named', [asStore(await openAs(app, 'named'))], withOneMore(edited))
    },
  },

  // A rejected edit and a rejected call, which Ann has not dismissed.
  'handed-back': {
    async write(app) {
      const board = await openAs(app, 'refusing', 'ann', refusing)
      await board.ready()
      board.set('title', 'Plan B')
      await board.settled()
      board.perform('book', [7])
      await app.expect('the entries', () => entriesOf(board), handedBack)
      await app.pause()
    },
    async offline(app) {
      const board = await openAs(app, 'refusing', 'ann', refusing)
      await app.expect('the entries', () => entriesOf(board), handedBack)
    },
    async online(app) {
      const ofBob = await openAs(app, 'refusing', 'bob', refusing)
      await ofBob.ready()
      await app.expect('another user has none', () => entriesOf(ofBob), [])
      await ofBob.close()
      const board = await openAs(app, 'refusing', 'ann', refusing)
      await app.expect('the entries', () => entriesOf(board), handedBack)
      board.status().handedBack[0].dismiss()
      await app.expect('one is dismissed', () => entriesOf(board), handedBack.slice(1))
    },
  },

  // Unsent calls that name their page's rules and their `undefined` arguments. One has expired.
  marks: {
    async write(app) {
      const boards = await Promise.all(Object.keys(lacking).map((room) => openMarked(app, room)))
      await Promise.all(boards.map((board) => board.ready()))
      await app.goOffline(...boards.map(({ node }) => node))
      for (const board of boards) board.perform('call', [undefined, null, 7])
      await app.pause()
      // So that the deadline has passed on any later day.
      Date.now = () => Date.UTC(2025, 0)
      boards[0].perform('call', ['too', 'late', 8], { timeout: 60_000 })
      await app.pause()
    },
    async online(app) {
      const rooms = Object.entries(lacking)
      const boards = await Promise.all(rooms.map((it) => openMarked(app, ...it)))
      const outcomeOf = (board) => [board.get(), entriesOf(board).map(({ code }) => code)]
      await app.expect('the outcomes', () => boards.map(outcomeOf), [
        [called, ['NOT_SENT']],
        [{ calls: [] }, ['INVALID_OPTIONS']],
        [{ calls: [] }, ['INVALID_OPTIONS']],
      ])
      await boards[0].settled()
    },
    elsewhere: async (app) =>
      expectSaved(app, 'the room', [asStore(await openMarked(app, 'same'))], called),
  },

  // The edits of newer-edits.mjs, unsent. The room does not have their rules yet.
  'newer-edits': {
    async seed(app) {
      const { node, edit } = await openNewer(app)
      await node.ready
      edit(beforeEdits)
      await app.pause()
    },
    async write(app) {
      const { node, edit } = await openNewer(app, laterRules)
      await node.ready
      await app.goOffline(node)
      for (const change of newerEdits) await app.pause(50).then(() => edit(change))
      await app.pause()
    },
    offline: async (app) =>
      expectNewer(app, 'the cached room', await openNewer(app, laterRules), newerEdits.length),
    online: async (app) => expectNewer(app, 'the saved edits', await openNewer(app, laterRules), 0),
    elsewhere: async (app) => expectNewer(app, 'the room', await openNewer(app, laterRules), 0),
  },
}
