import { useEffect, useState } from 'react'
import { node } from './store'

type Popup = { key: number; text: string }

const emojis = ['👍', '🎉', '❤️', '🤔']
let nextKey = 0

export function Reactions() {
  const [popups, setPopups] = useState<Popup[]>([])
  const remove = (popup: Popup) => setPopups((all) => all.filter((it) => it !== popup))

  useEffect(
    () =>
      node.on<string>('broadcast', ({ value, name = 'Somebody' }) => {
        if (!emojis.includes(value)) return
        const popup = { key: nextKey++, text: `${value} ${name}` }
        setPopups((all) => [...all, popup])
      }),
    [],
  )

  return (
    <div>
      {emojis.map((emoji) => (
        <button key={emoji} className="quiet" onClick={() => node.broadcast(emoji)}>
          {emoji}
        </button>
      ))}
      <div className="popups" aria-live="polite">
        {popups.map((popup) => (
          <p key={popup.key} onAnimationEnd={() => remove(popup)}>
            {popup.text}
          </p>
        ))}
      </div>
    </div>
  )
}
