import { useProvisional } from 'conflux-wasm/react'
import { textRef } from 'conflux-wasm/text'
import type { Field } from './board'
import { Badges, Labels } from './parts'
import { announce, mayWrite, me, node, undo } from './store'

const Text = ({ id, field }: { id: string; field: Field }) => (
  <label className={field}>
    <span>{field}</span>{' '}
    <Badges when={(here) => here.card === id && here.field === field} doing="typing" />
    <textarea
      ref={textRef({
        node,
        undo,
        select: (board) => board.cards[id]?.[field],
        method: 'write',
        args: [id, field],
      })}
      rows={field === 'title' ? 2 : 12}
      readOnly={!mayWrite}
      onFocus={() => announce({ field })}
      onBlur={() => announce({ field: null })}
    />
  </label>
)

export const Editor = ({ id, close }: { id: string; close: () => void }) => {
  const card = useProvisional(node, (board) => board.cards[id])
  const isMine = card?.owner === me.user
  return (
    card && (
      <aside aria-label="Card" onKeyDown={(event) => event.key === 'Escape' && close()}>
        <Text id={id} field="title" />
        <Text id={id} field="notes" />
        {mayWrite && (
          <>
            <Labels
              value={card.label}
              onChange={(label) => undo.perform('mark', [id, { label }])}
            />
            <button onClick={() => undo.perform('mark', [id, { owner: isMine ? null : me.user }])}>
              {isMine ? 'Unassign me' : 'Assign to me'}
            </button>
            <button onClick={() => undo.perform('removeCard', [id])}>Delete</button>
          </>
        )}
        <button onClick={close}>Close</button>
      </aside>
    )
  )
}
