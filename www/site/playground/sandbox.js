// Runs untrusted scripts in workers. The workers belong to a sandboxed frame, so they have no
// access to the site's storage, and inherit a Content-Security-Policy that blocks the network. No
// untrusted code runs in the frame itself, where it could navigate or use WebRTC.

const FRAME = `<!doctype html>
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval'; worker-src blob:">
<script>
  const workers = new Map()
  onmessage = ({ source, data: { id, script }, ports }) => {
    if (source !== parent) return
    const [old, oldUrl] = workers.get(id) ?? []
    old?.terminate()
    URL.revokeObjectURL(oldUrl)
    if (!script) return
    const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }))
    const worker = new Worker(url)
    const [port, errors] = ports
    worker.onerror = (event) => {
      event.preventDefault()
      errors.postMessage({ type: event.message ? 'problem' : 'failed', message: event.message ?? 'The worker cannot start.', line: event.lineno })
    }
    worker.postMessage(id, [port])
    workers.set(id, [worker, url])
  }
</script>`

/** @typedef {Awaited<ReturnType<typeof createSandbox>>} Sandbox */

export const createSandbox = async () => {
  const frame = Object.assign(document.createElement('iframe'), { hidden: true, srcdoc: FRAME })
  frame.setAttribute('sandbox', 'allow-scripts')
  await new Promise((resolve) => {
    frame.onload = resolve
    document.body.append(frame)
  })
  return {
    /**
     * Starts a worker, which receives its id and a port.
     * @param {string} id
     * @param {string} script
     * @param {(message: any) => void} receive gets the worker's messages and uncaught errors
     */
    start(id, script, receive) {
      const [messages, errors] = [new MessageChannel(), new MessageChannel()]
      const ports = [messages.port1, errors.port1]
      for (const port of ports) port.onmessage = ({ data }) => receive(data)
      frame.contentWindow?.postMessage({ id, script }, '*', [messages.port2, errors.port2])
      return {
        send: (/** @type {unknown} */ message) => messages.port1.postMessage(message),
        terminate() {
          for (const port of ports) Object.assign(port, { onmessage: null }).close()
          frame.contentWindow?.postMessage({ id }, '*')
        },
      }
    },
  }
}
