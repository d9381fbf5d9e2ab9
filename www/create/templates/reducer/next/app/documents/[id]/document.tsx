'use client'
import conflux, { type FirstView } from 'conflux-wasm'
import { Avatars, useNode, useProvisional, useStatus, withFirstView } from 'conflux-wasm/react'
import { useState } from 'react'
import { publish } from '@/app/actions'
import type { User } from '@/lib/session'
import { type Doc, methods, reduce } from '@/rooms/document'
import { Body } from './body'
import { Boundary } from './boundary'

type Props = { room: string; url: string; user: User; first: FirstView<Doc> }

export function Document({ room, url, user, first }: Props) {
  const [problem, setProblem] = useState<string>()
  const node = useNode(() => {
    const channel = { room, url, tokenUrl: '/api/token' }
    const node = conflux({ channel, methods, reduce, optimistic: true, offline: user.sub })
    node.on('rejected', ({ error }) => setProblem(error.message))
    node.on('outdated', () => setProblem('The app has changed. Please reload.'))
    return node
  }, [room, url, user.sub])
  const doc = useProvisional(withFirstView(node, first))
  const isLoading = !useStatus(node)?.hasState

  const onPublish = () =>
    publish(room).then(setProblem, () => setProblem('That failed. Try again.'))

  return (
    <>
      <input
        className="title"
        aria-label="Title"
        placeholder="Untitled"
        maxLength={100}
        readOnly={isLoading}
        value={doc.title}
        onChange={(event) => node?.perform('rename', [event.target.value])}
      />
      <div className="fields">
        <label>
          <input
            type="checkbox"
            disabled={isLoading}
            checked={doc.isReviewed}
            onChange={(event) => node?.perform('review', [event.target.checked])}
          />
          Reviewed
        </label>
        <Avatars of={node} />
        {doc.publishedBy ? (
          <span>Published by {doc.publishedBy}</span>
        ) : (
          <button disabled={isLoading} onClick={onPublish}>
            Publish
          </button>
        )}
      </div>
      {problem && <p role="alert">{problem}</p>}
      <Boundary>
        <Body source={node} body={doc.body} name={user.name} />
      </Boundary>
    </>
  )
}
