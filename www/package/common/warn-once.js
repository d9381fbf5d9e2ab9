/**
 * Returns a function that logs a warning once for each `topic`.
 * @returns {(message: string, topic?: string) => void}
 */
export const warnOnce = () => {
  const warned = new Set()
  return (message, topic = message) => {
    if (!warned.has(topic)) console.warn(`conflux: ${message}`)
    warned.add(topic)
  }
}
