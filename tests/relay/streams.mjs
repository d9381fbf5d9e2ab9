// The records on a server's connection to its relay: see docs/internals/server.md.
export const KINDS = { open: 0, binary: 1, text: 2, close: 3, credit: 4 }

export const carriesStreams = (url) => new URL(url).searchParams.has('streams')

export function* recordsOf(message) {
  for (let at = 0, end; at < message.length; at = end) {
    end = at + 9 + message.readUInt32BE(at + 5)
    const content = message.subarray(at + 9, end)
    yield { kind: message[at], id: message.readUInt32BE(at + 1), content }
  }
}

export const toRecord = (kind, id, content) => {
  const [header, bytes] = [Buffer.alloc(9, kind), Buffer.from(content)]
  header.writeUInt32BE(id, 1)
  header.writeUInt32BE(bytes.length, 5)
  return Buffer.concat([header, bytes])
}
