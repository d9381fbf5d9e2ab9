// The cases of browser-formats.mjs. Each step runs in a new page, and gets browser-apps.mjs.
//
// These steps write a fixture:
// - `seed`: in another browser
// - `write`: in the browser whose storage is kept. With `crashes`, its page never closes.
//
// These check it:
// - `offline`: in that browser, without a relay
// - `online`: in that browser, with the relay
// - `elsewhere`: in another browser, which sees only what has reached the room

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

  'unsent-patches': unsentEdits((app, isOld) =>
    openBothStores(app, app.inRoom, { offline: 'ann', ...(!isOld && upgraded) }),
  ),

  // A saved state, and patches behind it.
  'tab-patches': {
    crashes: true,
    async write(app) {
      const stores = openBothStores(app, app.inTabs)
      await writeSaved(stores)
      await app.pause()
      await writeEdits(app, stores)
      await Promise.all(stores.map(({ node }) => node.settled()))
    },
    offline: (app) => expectOneMore(app, openBothStores(app, app.inTabs, upgraded)),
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
}
