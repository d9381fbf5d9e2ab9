// Makes a user's inputs on a schedule, and records when each is painted. Inputs are numbered from 1,
// and times are in ms since 1970.

const FRAME = 1000 / 60
const now = () => performance.timeOrigin + performance.now()
const until = (time) => new Promise((resolve) => setTimeout(resolve, Math.max(0, time - now())))

/** After `changed`, the next frame calls `draw`, which returns the last input that it shows. */
export const recordPaints = (draw) => {
  /** Each paint, as the input that it shows and its time. */
  const paints = []
  let onPaint
  let isDirty = false
  // A message that is sent in an animation frame arrives after the paint.
  const { port1: afterPaint, port2: beforePaint } = new MessageChannel()
  afterPaint.onmessage = ({ data: progress }) => {
    paints.push([progress, now()])
    onPaint?.()
  }
  const frame = () => {
    isDirty = false
    beforePaint.postMessage(draw())
  }
  const timeOf = (input) => paints.find(([progress]) => progress >= input)[1]
  /** When the first paint with this input happened. Waits for it. */
  const painted = async (input) => {
    while (!(paints.at(-1)?.[0] >= input)) await new Promise((resolve) => (onPaint = resolve))
    return timeOf(input)
  }
  return {
    changed() {
      if (!isDirty) requestAnimationFrame(frame)
      isDirty = true
    },
    painted,
    /** The same for `count` inputs that follow the input `after`. */
    async paintTimes(count, after = 0) {
      await painted(after + count)
      return Array.from({ length: count }, (_, i) => timeOf(after + i + 1))
    },
  }
}

/** When the user makes each input. The jitter keeps them from falling at one point of each frame. */
export const scheduleOf = ({ inputs, interval }, begin) =>
  Array.from(
    { length: inputs },
    (_, i) => begin + i * interval + (interval && Math.random() * FRAME),
  )

/**
 * Makes the inputs. They wait if the page is busy, and that counts. Returns how many were not
 * skipped.
 */
export const makeInputs = async ({ interval, isCoalesced }, times, make) => {
  let made = 0
  for (let i = 0; i < times.length; i++, made++) {
    if (i === 0 || interval) await until(times[i])
    if (isCoalesced) while (times[i + 1] <= now()) i++
    make(i + 1)
  }
  return made
}
