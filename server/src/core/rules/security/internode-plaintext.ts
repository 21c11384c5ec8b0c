/** Traffic between datacenters that nothing encrypts. */

import { route } from '../../analysis/network/reachability.ts'
import { say, sentences } from '../../format/say.ts'
import { list } from '../../format/words.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { placeOf, placesOf } from '../../model/node/agreement.ts'
import { internodeEncryption } from '../../model/node/encryption.ts'
import { areOnOneMachine, hasOverlayAddress } from '../../model/node/exposure.ts'
import type { Node } from '../../model/node/node.ts'
import { topologyGroups } from '../../model/node/topology-agreement.ts'
import { settingOf } from '../../model/thing.ts'
import { projectCluster } from '../../simulation/cluster-projection.ts'
import { knownValue } from '../../source/fact.ts'
import { rule } from '../rule.ts'
import { unlessMisspelt } from '../yields.ts'

export default rule({
  id: 'security/internode-plaintext',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  releases: 'all',
  title: 'traffic between datacenters that Cassandra does not encrypt',
  why: 'Between datacenters data passes networks of others. Without TLS, or a tunnel around it, everybody on the way can read it, and whoever reaches the storage port can pose as a node.',
  remedy:
    'Set internode_encryption: all. On a running cluster from 4.0 on in three rolling restarts: keystores first, with none; then all with optional: true; then without optional.',
  sources: [
    'cassandra.yaml: server_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption, internode',
  ],
  yieldsTo: [
    { rule: 'security/internode-encryption-differs', sharing: 'cluster' },
    { rule: 'mesh/duplicate-address', sharing: 'node' },
    unlessMisspelt,
  ],
  bad: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
#                       ^^^^ warning[security/internode-plaintext]: dc1
`,
  alsoBad: [
    `
#- cluster: 2x1
#- dc1/db1/cassandra.yaml (patch)
listen_address: 100.64.1.1
server_encryption_options:
  internode_encryption: none
#                       ^^^^ info[security/internode-plaintext]: overlay
#- dc2/db2/cassandra.yaml (patch)
listen_address: 100.64.2.1
server_encryption_options:
  internode_encryption: none
`,
  ],
  good: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: dc
`,
  *check(cluster) {
    // Where topology files differ it is not certain who is in which datacenter: drift/differs-in-cluster says so.
    if (areOnOneMachine(cluster.nodes)) return
    if (cluster.datacenters.length < 2 || topologyGroups(cluster.nodes).length > 1) return
    const plain = cluster.nodes.filter(node => knownValue(internodeEncryption(node)) === 'none')
    const plainIn = new Set(plain.flatMap(node => knownValue(node.location.datacenter) ?? []))
    if (plainIn.size < 2) return
    const open = sendInTheOpen(cluster, plain)
    const [first, ...rest] = placesOf(open, node => placeOf(internodeEncryption(node)))
    if (!first) return
    const example = (name: string) => open.find(node => knownValue(node.location.datacenter) === name)
    const examples = [...plainIn].flatMap(name => example(name) ?? []).slice(0, 2)
    const isOverlay = open.every(hasOverlayAddress)
    yield {
      at: first.at,
      effect: isOverlay ? 'informs' : 'exposes',
      message: sentences(
        say`Cassandra does not encrypt the traffic between ${list([...plainIn], 4)}`,
        `(${examples.map(({ name }) => name).join('–')}).`,
        isOverlay
          ? 'Its addresses are those of an overlay network: make sure that this one encrypts.'
          : 'Set internode_encryption: all, or lead it through a tunnel.',
      ),
      see: rest.slice(0, 20).map(place => ({ at: place.at, message: say`and ${place.nodes}` })),
      about: [cluster],
      concerns: plain.slice(0, 100).flatMap(node => [node, settingOf(node, 'server_encryption_options')]),
    }
  },
})

/** Nodes that send to another datacenter beside every tunnel. */
function sendInTheOpen(cluster: Cluster, plain: readonly Node[]): readonly Node[] {
  const { network, nodes, shape } = projectCluster(cluster)
  if (!network) return plain
  const asked = new Set(plain)
  const { groupOf, groups, ways } = network.routes
  const open = new Map<string, boolean>()
  return nodes.filter((node, from) => {
    if (!asked.has(node)) return false
    const [group, datacenter] = [groupOf[from]!, shape.datacenterOf[from]]
    const key = `${group} ${datacenter}`
    const isOpen =
      open.get(key) ??
      groups.some(
        (others, to) =>
          ways[group * groups.length + to] === route.underlay &&
          others.some(other => shape.datacenterOf[other] !== datacenter && asked.has(nodes[other]!)),
      )
    open.set(key, isOpen)
    return isOpen
  })
}
