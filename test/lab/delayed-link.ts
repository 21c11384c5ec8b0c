/** A TCP relay that delays all traffic to one host. It simulates a slow link on kernels that cannot add a delay. */
import { connect, createServer, type Server, type Socket } from 'node:net'

export interface DelayedLink {
  /** Keeps the connections that are open, as a firewall does. */
  refuseNewConnections(): void
  close(): void
}

/**
 * Listens on `address` and forwards each chunk to `target`, in order, after the given delay. Traffic in the other
 * direction is not delayed. Nodes open one connection per direction, so a request and its response are delayed exactly
 * once, whichever node sends the request.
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
    server.listen(port, address, () => resolve({ close, refuseNewConnections: () => server.close() }))
  })
}
