'use client'
import type { FirstView } from 'conflux-wasm'
import {
  Avatars,
  Cursors,
  useDocument,
  useShared,
  useStatus,
  withFirstView,
} from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'
import { textRef } from 'conflux-wasm/text'
import { useEffect, useState } from 'react'
import { publish } from '@/app/actions'
import type { User } from '@/lib/session'
import { type Doc, rules } from '@/rooms/document'
import { Body } from './body'
import { Boundary } from './boundary'

type Props = { room: string; url: string; user: User; first: FirstView<Doc> }

export function Document({ room, url, user, first }: Props) {
  const [problem, setProblem] = useState<string>()
  // The title is bound during hydration, which can erase earlier typing.
  const [isHydrated, setHydrated] = useState(false)
  useEffect(() => setHydrated(true), [])
  const shared = useDocument(
    () =>
      createShared({
        room,
        channel: { url, tokenUrl: '/api/token' },
        offline: user.sub,
        ...rules,
        onRejected: (error) => setProblem(error.message),
      }),
    [room, url, user.sub],
  )
  const doc = withFirstView(shared, first)
  const [isReviewed, setReviewed] = useShared(doc, 'isReviewed')
  const [publishedBy] = useShared(doc, 'publishedBy')
  const [body] = useShared(doc, 'body')
  const { canUndo, outdated, handedBack } = useStatus(doc)
  const unsaved = handedBack
    .flatMap(({ dropped = [] }) => dropped.map(({ value }) => value))
    .findLast((value) => typeof value === 'string')

  const onPublish = () =>
    publish(room).then(setProblem, () => setProblem('That failed. Try again.'))
  const onClose = () => {
    for (const { dismiss } of handedBack) dismiss()
    setProblem(undefined)
  }

  return (
    <Cursors of={doc}>
      <input
        className="title"
        aria-label="Title"
        placeholder="Untitled"
        maxLength={100}
        readOnly={!isHydrated}
        defaultValue={first.state.title}
        ref={textRef(doc, 'title')}
      />
      <div className="fields">
        <label>
          <input
            type="checkbox"
            checked={isReviewed}
            onChange={(event) => setReviewed(event.target.checked)}
          />
          Reviewed
        </label>
        <Avatars of={doc} />
        <button className="quiet" disabled={!canUndo} onClick={doc.undo}>
          Undo
        </button>
        {publishedBy ? (
          <span>Published by {publishedBy}</span>
        ) : (
          <button onClick={onPublish}>Publish</button>
        )}
      </div>
      {outdated && <p role="alert">The app has changed. Please reload.</p>}
      {(problem || unsaved) && (
        <p role="alert">
          {problem} {unsaved && `Not saved: ${unsaved}`}{' '}
          <button className="quiet" onClick={onClose}>
            Close
          </button>
        </p>
      )}
      <Boundary>
        <Body source={shared} body={body} name={user.name} />
      </Boundary>
    </Cursors>
  )
}
