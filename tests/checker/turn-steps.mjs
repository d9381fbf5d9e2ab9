// Chooses the steps with which accounts take turns in one browser. turns.mjs plays them.
export const SHARED = 'family'
export const ACCOUNTS = ['dan', 'eve']
/** Can log in, but has no access to the room. */
export const STRANGER = 'max'
const LINKS = ['offline', 'offline', 'down', 'stalled', 'deaf']
/** What ends the connections of an expired session. */
const ENDS = ['cut', 'cut', 'revocation', 'nothing']

/** One account leaves work behind, and the same or another logs in. The tools are from steps.mjs. */
export async function* handover({ random, pick, choose, has, setLink, inPage, edit, anything }) {
  const anyTab = () => ({ user: SHARED, ...(random(2) && { tab: 2 }) })
  const step = (name, more) => ({ ...anyTab(), do: name, ...more })
  const inOpenTab = (name, more) => inPage(anyTab(), { do: name, ...more })
  const hurry = () => has('hurry') && random(3) === 0 && { hurry: true }
  async function* meanwhile(most) {
    for (let turns = random(most + 1); turns > 0; turns--)
      yield* choose([
        [3, () => edit(anyTab())],
        [2, () => edit({ user: 'ann' })],
        [2, () => anything(anyTab())],
        [2, () => [step('reload')]],
        [has('close') && 1, () => [step('close')]],
        [has('crash') && 1, () => [step('crash')]],
        [2, () => [setLink(SHARED, pick(['up', 'up', ...LINKS]))]],
      ])
  }

  yield* edit(anyTab())
  if (random(5)) yield setLink(SHARED, pick(LINKS))
  for (let turns = 1 + random(3); turns > 0; turns--) yield* edit(anyTab())
  if (has('hold') && random(3) === 0) {
    const page = anyTab()
    yield* inPage(page, { do: 'hold' })
    yield* edit(page)
  }
  for (let account = STRANGER; account === STRANGER;) {
    yield* meanwhile(1)
    yield* choose([
      [3, () => inOpenTab('logout', { first: pick(['session', 'library']) })],
      [3, () => [{ user: SHARED, do: 'expire', ends: pick(ENDS), ...hurry() }]],
      [1, () => []],
    ])
    yield* meanwhile(2)
    account = pick([...ACCOUNTS, ...ACCOUNTS, STRANGER])
    yield { user: SHARED, do: 'login', as: account }
    if (random(2)) yield setLink(SHARED, pick(['up', 'up', 'down']))
    yield* choose([
      [3, () => [step('reload', hurry())]],
      [3, () => inOpenTab('reconnect')],
      [1, () => []],
    ])
    yield* meanwhile(2)
  }
  if (random(4) === 0) return
  yield setLink(SHARED, 'up')
  yield* inOpenTab('reconnect')
}
