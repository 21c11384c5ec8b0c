/** A link with a delay where the kernel has none to offer: a relay that holds everything on its way to one host. */
import { connect, createServer, type Server, type Socket } from 'node:net'

export interface DelayedLink {
  close(): void
}

/**
 * Listens on `address` and passes on to `target`, each piece so many milliseconds later and in its order; what comes
 * back is not held. Nodes open a connection for each direction, so that a question and its answer take the delay
 * once, whoever asks.
 */
export function startDelayedLink(
  address: string,
  target: string,
  port: number,
  delayMillis: number,
): Promise<DelayedLink> {
  const sockets = new Set<Socket>()
  const server: Server = createServer(incoming => {
    const outgoing = connect({ host: target, port, noDelay: true })
    incoming.setNoDelay(true)
    for (const socket of [incoming, outgoing]) {
      sockets.add(socket)
      socket.on('error', () => socket.destroy())
      socket.on('close', () => {
        sockets.delete(socket)
        incoming.destroy()
        outgoing.destroy()
      })
    }
    incoming.on('data', chunk => setTimeout(() => outgoing.writable && outgoing.write(chunk), delayMillis))
    outgoing.on('data', chunk => incoming.write(chunk))
  })
  const close = () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, address, () => resolve({ close }))
  })
}
