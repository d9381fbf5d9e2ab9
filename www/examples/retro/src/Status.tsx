import { useStatus } from 'conflux-wasm/react'
import { type ReactNode, useEffect, useState } from 'react'
import { useBoard } from './board'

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

/** Shows the board with a line about its status, or else why there is no board. */
export function Status({ children }: { children: ReactNode }) {
  const { hasState, connected, pending, access, denial, outdated, error } = useStatus(useBoard())
  const isOffline = useLasting(!connected)
  const isUnsaved = useLasting(pending > 0)
  const [hadAccess, setHadAccess] = useState(false)
  if (connected && !hadAccess) setHadAccess(true)

  if (error?.code === 'ROOM_DELETED') return <Notice title="This board was deleted" />
  // The board stays while it has unsaved text, which the user may want to copy.
  if (denial === 'forbidden' && pending === 0)
    return hadAccess ? (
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
    if (denial === 'forbidden') return 'You no longer have access. Copy your unsaved text.'
    if (access === 'denied') return 'The server cannot check your access. Trying again…'
    if (isOffline && !hasState) return 'Connecting…'
    if (isOffline && pending > 0) return 'Offline. Your changes are kept here, and are sent later.'
    if (isOffline) return 'Offline. Reconnecting…'
    if (isUnsaved) return 'Saving your changes…'
    if (access === 'read') return 'You can only view this board.'
    return hasState ? '' : 'Loading…'
  }
  return (
    <>
      {(hasState || pending > 0) && children}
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
