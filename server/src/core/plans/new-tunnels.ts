/**
 * Tunnels for hosts that are to come, where every host of the mesh has one to every other. Keys are made on the hosts:
 * here they are placeholders to fill in.
 */

import { say } from '../format/say.ts'
import { holds, readAddress, showAddress, widthOf } from '../ip/ip-network.ts'
import type { Mesh, MeshEnd } from '../model/mesh/mesh.ts'
import { peerBlockFor } from '../model/mesh/mesh-facts.ts'
import type { Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import type { Drafts } from './file-drafts.ts'
import { type NewNode, pathFor } from './new-host-files.ts'
import { shellWord } from './operator-commands.ts'
import type { Action, NewHost, Situation } from './procedure.ts'
import { keyFileOf, syncTunnels } from './sync-tunnels.ts'

/** `${DB7_PUBLIC_KEY}` */
export const toFillIn = (host: string, what: string) => `\${${host.toUpperCase().replace(/[^A-Z0-9]+/g, '_')}_${what}}`

/** Ends of the nodes, each with a block for each other one; undefined where the mesh is built otherwise. */
export function fullMeshOf(mesh: Mesh | undefined): readonly MeshEnd[] | undefined {
  const ends = mesh?.ends.filter(({ node }) => node?.counted) ?? []
  const isFull = ends.every(end => new Set(end.peers.map(({ to }) => to)).size >= ends.length - 1)
  return ends.length > 1 && isFull && ends.every(({ file }) => file.interface.headers.length > 0) ? ends : undefined
}

/** Writes the ends of the new hosts, and a block for each of them into the file of every other host. */
export function writeTunnels(drafts: Drafts, now: Situation, like: Node, coming: readonly NewNode[]): void {
  const { mesh } = now.cluster
  if (!mesh) return
  // Hosts whose keys are not filled in yet may stand in a mesh of their own.
  const written = new Set(
    now.snapshot.meshes.flatMap(({ ends }) => ends.flatMap(end => end.addresses.map(own => showAddress(own.address)))),
  )
  const hosts = coming.filter(({ address }) => !written.has(address))
  const ends = fullMeshOf(mesh) ?? []
  const end = ends.find(({ node }) => node?.name === like.name)
  if (!end || hosts.length === 0) return
  const port = knownValue(end.file.interface.listenPort)
  const blocks = new Map(hosts.map(host => [host, blockFor(host, port)]))
  for (const host of hosts) {
    const others = [
      ...ends.flatMap(other => peerBlockFor(mesh, other) ?? []),
      ...hosts.flatMap(other => (other === host ? [] : blocks.get(other)!)),
    ]
    drafts.write(pathFor(end.file.file.path, like, host), `${interfaceFor(end, like, host)}${others.join('\n')}\n`)
  }
  for (const { file } of ends) {
    const text = drafts.textOf(file.file.path)
    const added = [...blocks.values()].flat().join('\n')
    drafts.write(file.file.path, `${text}${text.endsWith('\n') ? '' : '\n'}${added}\n`)
  }
}

function blockFor({ name, address, endpoint }: NewNode, port: number | undefined): readonly string[] {
  const family = readAddress(address)?.family ?? 4
  const dialled = endpoint ?? toFillIn(name, 'ENDPOINT')
  return [
    '',
    `# ${name}`,
    '[Peer]',
    `PublicKey = ${toFillIn(name, 'PUBLIC_KEY')}`,
    `AllowedIPs = ${address}/${widthOf(family)}`,
    `Endpoint = ${dialled.includes(':') ? `[${dialled}]` : dialled}:${port || 51820}`,
    'PersistentKeepalive = 25',
  ]
}

/** The [Interface] section of the other host with the new one's names and address, and without its key. */
function interfaceFor({ file, addresses }: MeshEnd, like: Node, host: NewNode): string {
  const { text } = file.file
  const end = file.peers[0]?.header.start ?? text.length
  const start = file.interface.headers[0]!.start
  const own = like.name.slice(like.name.lastIndexOf('/') + 1)
  const written = addresses.flatMap(({ written }) => (written ? [written.text.replace(/\/\d+$/, '')] : []))
  const datacenter = knownValue(like.location.datacenter)
  return `${text
    .slice(start, end)
    .split('\n')
    .map(line => {
      if (/^\s*PrivateKey\s*=/i.test(line)) return `PrivateKey = ${toFillIn(host.name, 'PRIVATE_KEY')}`
      const names = new Map([
        [own, host.name],
        [datacenter, host.datacenter],
        ...written.map(one => [one, host.address] as const),
      ])
      return line.replace(/[^\s/,#]+/g, word => names.get(word) ?? word)
    })
    .join('\n')
    .trimEnd()}\n`
}

/** What makes the keys, and takes up the files on every host, without cutting a tunnel that is there. */
export function tunnelCommands({ cluster }: Situation, like: Node, hosts: readonly NewHost[]): readonly Action[] {
  const ends = cluster.mesh?.ends ?? []
  const end = ends.find(({ node }) => node?.name === like.name)
  if (!end) return []
  const coming = new Set(hosts.map(host => host.name))
  const name = shellWord(end.interfaceName)
  const [added, others] = [say`${hosts}`, 'each host that was there']
  // What is taken up without a restart of the interface brings no route.
  const unrouted = hosts.filter(({ address }) => {
    const parsed = readAddress(address)
    return parsed && !end.addresses.some(({ network }) => holds(network, parsed))
  })
  const keyFile = shellWord(keyFileOf(end) ?? `/etc/wireguard/${end.interfaceName}.key`)
  return [
    { kind: 'run', on: added, command: `umask 077; wg genkey | tee ${keyFile} | wg pubkey` },
    ...syncTunnels(
      ends.filter(({ host }) => !coming.has(host.name)),
      others,
    ),
    ...unrouted.map(({ address }) => ({
      kind: 'run' as const,
      on: others,
      command: `ip route add ${address} dev ${name}`,
    })),
    { kind: 'run', on: added, command: `wg-quick up ${name}` },
    { kind: 'run', on: 'each host, until every peer has one', command: `wg show ${name} latest-handshakes` },
  ]
}
