/** What the [Peer] sections say about the hosts. The mesh cannot tell, because copies look like one host. */

import { memoize } from '../../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../../collections/group-by.ts'
import { unique } from '../../../collections/lists.ts'
import { formatIpAddress } from '../../../ip/ip-network.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { splitHostName } from '../../../model/mesh/host-labels.ts'
import { isHostPrefix, isSameAddress } from '../../../model/mesh/mesh-queries.ts'
import type { Node } from '../../../model/node/node.ts'
import { knownValue } from '../../../source/fact.ts'
import type { ParsedWireGuard, WireGuardPeer } from '../../../syntax/wireguard/syntax-tree.ts'
import { getShortName } from './place-names.ts'

interface PeerRoster {
  readonly listAt: (address: string) => readonly WireGuardPeer[]
  readonly listWithKey: (publicKey: string) => readonly WireGuardPeer[]
  /** Lists the sections whose comment names the node. */
  readonly listNamed: (node: Node) => readonly WireGuardPeer[]
}

export const getPeerRoster = memoize(({ nodes }: Cluster): PeerRoster => {
  const peers = nodes.flatMap(({ wireguard }) => wireguard.flatMap(tunnel => tunnel.peers))
  const byAddress = new Map<string, WireGuardPeer[]>()
  for (const peer of peers) for (const address of listPeerAddresses(peer)) addToGroup(byAddress, address, peer)
  const byKey = groupBy(peers, ({ publicKey }) => knownValue(publicKey))

  // `# db1` names neither `porto/db1` nor `faro/db1`, but `# faro-db1` does.
  const byName = groupBy(peers, ({ name }) => name && normalizeName(name))
  const namesakes = groupBy(nodes, node => normalizeName(getShortName(node)))
  const listNames = (node: Node) =>
    unique([node.name, getShortName(node)].map(normalizeName)).filter(each => (namesakes.get(each)?.length ?? 0) < 2)

  return {
    listAt: address => byAddress.get(address) ?? [],
    listWithKey: publicKey => byKey.get(publicKey) ?? [],
    listNamed: node => listNames(node).flatMap(name => byName.get(name) ?? []),
  }
})

/** `DB-1` and `db1.example.com` both give `db 1`. */
const normalizeName = (name: string): string => splitHostName(name.split('.')[0]!).join(' ')

/** Lists the single addresses that a section allows. */
export const listPeerAddresses = memoize(({ allowedIps }: WireGuardPeer): readonly string[] =>
  allowedIps.filter(isHostPrefix).map(formatIpAddress),
)

/** Checks whether a file has a section for the address of its own interface. */
export const listsItself = memoize(({ peers, interface: { addresses } }: ParsedWireGuard): boolean =>
  peers.some(({ allowedIps }) =>
    allowedIps.some(prefix => isHostPrefix(prefix) && addresses.some(own => isSameAddress(own, prefix))),
  ),
)
