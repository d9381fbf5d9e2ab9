// Small components that the header, the cards and the editor share.
import { labels, type Label } from './board'
import { useOthers, type Here } from './store'

export const Labels = ({
  value,
  onChange,
}: {
  value: Label | null
  onChange: (label: Label | null) => void
}) => (
  <span className="labels">
    {labels.map((label) => (
      <button
        key={label}
        className={label}
        aria-label={label}
        aria-pressed={value === label}
        onClick={() => onChange(value === label ? null : label)}
      />
    ))}
  </span>
)

export const Badges = ({ when, doing }: { when: (here: Here) => boolean; doing: string }) =>
  useOthers(when).map(({ id, value }) => (
    <em key={id} style={{ background: value.color }}>
      {value.name} is {doing}
    </em>
  ))
