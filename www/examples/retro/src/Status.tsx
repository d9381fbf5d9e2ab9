import { useStatus } from 'conflux-wasm/react'
import { type ReactNode, useEffect, useState } from 'react'
import { useBoard } from './board'
import type { Card } from './state'

type Columns = Record<string, Card[]>

/** Whether a condition has held for two seconds. Saving a key or reconnecting takes less. */
function useLasting(condition: boolean) {
  const [hasLasted, setHasLasted] = useState(false)
  useEffect(() => {
    if (!condition) return
    const timer = setTimeout(setHasLasted, 2000, true)
    return () => {
      clearTimeout(timer)
      setHasLasted(false)
    }
  }, [condition])
  return condition && hasLasted
}

/**
 * When the server removes a member or changes their role, Conflux drops the page's copy of the
 * board. This returns the last cards until they are back.
 */
function useLastCards() {
  const board = useBoard()
  const [lastCards, setLastCards] = useState<Columns>()
  useEffect(() => {
    let last: Columns | undefined
    function update() {
      // Only the node tells of the drop. The document's own `hasState` stays true.
      const hasCopy = board.node?.status().hasState
      if (hasCopy) last = board.get().columns
      if (!board.status().hasState) last = undefined // the user has logged out
      setLastCards(hasCopy ? undefined : last)
    }
    update()
    return board.subscribe(update)
  }, [board])
  return lastCards
}

function LastCards({ columns }: { columns: Columns }) {
  return (
    <main className="last">
      {Object.entries(columns).map(([name, cards]) => (
        <section key={name}>
          <h2>{name}</h2>
          <ul>
            {cards.map(({ id, text }) => (
              <li key={id}>
                <textarea aria-label="Card" value={text} readOnly />
              </li>
            ))}
          </ul>
        </section>
      ))}
    </main>
  )
}

/** Shows the board with a line about its status, or else why there is no board. */
export function Status({ children }: { children: ReactNode }) {
  const status = useStatus(useBoard())
  const { hasState, connected, pending, access, denial, outdated, error } = status
  const lastCards = useLastCards()
  const isOffline = useLasting(!connected)
  const isUnsaved = useLasting(pending > 0)
  const isUnsentElsewhere = useLasting(status.unsentElsewhere > 0)
  const [hadAccess, setHadAccess] = useState(false)
  if (connected && !hadAccess) setHadAccess(true)
  useEffect(() => {
    // A service worker would answer the next reload with this release again.
    if (outdated) navigator.serviceWorker?.getRegistration().then((it) => it?.unregister())
  }, [outdated])

  if (error?.code === 'ROOM_DELETED') return <Notice title="This board was deleted" />
  if (denial === 'forbidden')
    return hadAccess || pending > 0 ? (
      <Notice title="You no longer have access">
        The owner has removed you, or has deleted the board.
      </Notice>
    ) : (
      <Notice title="You cannot open this board">
        Ask its owner for an invitation. It may also have been deleted.
      </Notice>
    )

  function describe() {
    if (outdated) return 'There is a new version. Please reload the page.'
    if (error) return 'This board has stopped working. Please reload the page.'
    if (access === 'denied') return 'The server cannot check your access. Trying again…'
    if (isOffline && !hasState) return 'Connecting…'
    if (isOffline && pending > 0) return 'Offline. Your changes are kept here, and are sent later.'
    if (isOffline) return 'Offline. Reconnecting…'
    if (isUnsaved) return 'Saving your changes…'
    if (isUnsentElsewhere) return 'Another of your boards has unsent changes.'
    return hasState ? '' : 'Loading…'
  }
  return (
    <>
      {access === 'read' && <p className="banner">You can only view this board.</p>}
      {hasState && children}
      {lastCards && <LastCards columns={lastCards} />}
      <p className="status" role="status">
        {describe()}
      </p>
    </>
  )
}

export function Notice({ title, children }: { title: string; children?: ReactNode }) {
  return (
    <div className="panel" role="alert">
      <h1>{title}</h1>
      {children && <p>{children}</p>}
      <a href="/">Go to your boards</a>
    </div>
  )
}
