import { Avatars, usePending, useStatus, useUndo } from 'conflux-wasm/react'
import { useEffect, useState } from 'react'
import { toJson } from './board'
import { Columns, type Filter } from './Columns'
import { Editor } from './Editor'
import { migrate } from './migrations'
import { Labels } from './parts'
import { announce, logOut, mayWrite, node, undo } from './store'

const Connection = () => {
  const [{ connected, phase }, pending] = [useStatus(node), usePending(node)]
  if (phase === 'refused') return <b className="connection off">You cannot open this board</b>
  const text = [!connected && 'Offline', pending > 0 && `${pending} unsaved`]
    .filter(Boolean)
    .join(', ')
  return phase === 'outdated' ? (
    <dialog ref={(dialog) => dialog?.showModal()}>
      <p>There is a new version of this page.</p>
      <button onClick={() => location.reload()}>Reload</button>
    </dialog>
  ) : (
    <span className={`connection ${connected ? '' : 'off'}`} role="status">
      {text || 'Saved'}
    </span>
  )
}

// The `rejected` listener below shows the error.
const step = (direction: 'undo' | 'redo') => undo[direction]().catch(() => {})

const UndoButtons = () => {
  const { canUndo, canRedo } = useUndo(undo)
  useEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'z') return
      event.preventDefault()
      step(event.shiftKey ? 'redo' : 'undo')
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [])
  return (
    <>
      <button onClick={() => step('undo')} disabled={!canUndo} title="Ctrl+Z">
        Undo
      </button>
      <button onClick={() => step('redo')} disabled={!canRedo} title="Ctrl+Shift+Z">
        Redo
      </button>
    </>
  )
}

const exportBoard = () => {
  const href = URL.createObjectURL(
    new Blob([toJson(node.getProvisionalState())], { type: 'application/json' }),
  )
  Object.assign(document.createElement('a'), { href, download: 'board.json' }).click()
  URL.revokeObjectURL(href)
}

export default function App() {
  // Each user has their own filter and open card, so these are not in the shared state.
  const [filter, setFilter] = useState<Filter>({ text: '', label: null, mine: false })
  const [card, setCard] = useState<string | null>(null)
  const [toast, setToast] = useState<{ text: string }>()
  useEffect(() => announce({ card, field: null }), [card])
  useEffect(() => node.on('rejected', ({ error }) => setToast({ text: error.message })), [])

  const importBoard = () => {
    const input = Object.assign(document.createElement('input'), { type: 'file', accept: '.json' })
    input.onchange = () =>
      input.files?.[0]
        ?.text()
        .then((text) => migrate(JSON.parse(text)))
        .then(
          (board) => void undo.perform('replace', [board]),
          () => setToast({ text: 'This is not a board.' }),
        )
    input.click()
  }

  return (
    <>
      <header>
        <h1>Planning board</h1>
        <input
          type="search"
          placeholder="Search"
          value={filter.text}
          onChange={(event) => setFilter({ ...filter, text: event.target.value })}
        />
        <Labels value={filter.label} onChange={(label) => setFilter({ ...filter, label })} />
        <label className="space">
          <input
            type="checkbox"
            checked={filter.mine}
            onChange={(event) => setFilter({ ...filter, mine: event.target.checked })}
          />{' '}
          Mine
        </label>
        <Connection />
        {mayWrite && (
          <>
            <UndoButtons />
            <button onClick={importBoard}>Import</button>
          </>
        )}
        <button onClick={exportBoard}>Export</button>
        <Avatars of={node} className="people" role="group" aria-label="Who is here" />
        <button onClick={logOut}>Log out</button>
      </header>
      <div className="body">
        <Columns filter={filter} open={setCard} />
        {card && <Editor key={card} id={card} close={() => setCard(null)} />}
      </div>
      {toast && (
        <p
          key={toast.text}
          className="toast"
          role="alert"
          onAnimationEnd={() => setToast(undefined)}
        >
          {toast.text}
        </p>
      )}
    </>
  )
}
