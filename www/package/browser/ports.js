// A SharedWorker that introduces the pages of a browser to each other: any two pages of a room get the two ends of a
// MessageChannel. What they then send each other does not pass through here, so they need this worker no more.
const rooms = new Map()

onconnect = ({ ports: [page] }) => {
  let pages
  page.onmessage = ({ data: room }) => {
    // The first message names the room, and the second one says that the page leaves.
    if (pages) return pages.delete(page)
    pages = rooms.get(room) ?? new Set()
    for (const other of pages) {
      const { port1, port2 } = new MessageChannel()
      page.postMessage(0, [port1])
      other.postMessage(0, [port2])
    }
    rooms.set(room, pages.add(page))
  }
}
