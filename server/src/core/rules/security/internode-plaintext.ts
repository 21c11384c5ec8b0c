import { routeCodes } from '../../analysis/network/reachability.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, namePlan, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { hasSeveralDatacenters, listDistinctDatacenters } from '../../model/cluster/cluster-extent.ts'
import { nodeSettingEntity } from '../../model/entity.ts'
import { getInternodeEncryption } from '../../model/node/encryption.ts'
import { areOnOneMachine, hasOverlayAddress } from '../../model/node/exposure.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { getRawNodeSetting } from '../../model/node/setting.ts'
import { groupByTopologyFile } from '../../model/node/topology-agreement.ts'
import { findFactSpan, listSpansByFile } from '../../model/node/value-groups.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { supersededByMisspelledKey } from '../shared/supersessions.ts'

export default defineRule({
  id: 'security/internode-plaintext',
  scope: 'cluster',
  effects: ['exposes', 'informs'],
  certainty: 'advice',
  title: 'unencrypted traffic between datacenters',
  description: joinSentences(
    'Reports nodes that send unencrypted traffic to another datacenter.',
    'These nodes have `internode_encryption: none`, and the traffic does not go through a WireGuard tunnel.',
  ),
  rationale: joinSentences(
    'Anyone on the network path between the datacenters can read the traffic.',
    'Anyone who can reach the storage port can impersonate a node.',
    'This traffic crosses networks that you do not control.',
  ),
  remedy: joinParagraphs(
    'Set `internode_encryption: all` in server_encryption_options.',
    'On a running cluster (Cassandra 4.0 or later), do a rolling restart after each step:',
    numberedList(
      'Give every node its keystore, and keep `internode_encryption: none`.',
      'Set `internode_encryption: all` and `optional: true`.',
      'Remove `optional: true`.',
    ),
  ),
  sources: [
    'cassandra.yaml: server_encryption_options',
    'Apache Cassandra documentation: TLS/SSL encryption, internode',
  ],
  supersededBy: [
    { rule: 'security/internode-encryption-differs', sharing: 'cluster' },
    { rule: 'mesh/duplicate-address', sharing: 'node' },
    supersededByMisspelledKey,
  ],
  invalid: `
#- cluster: 2x1
#- */*/cassandra.yaml (patch)
server_encryption_options:
  internode_encryption: none
#                       ^^^^ warning[security/internode-plaintext]: dc1
`,
  moreInvalid: [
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
  valid: { replace: 'internode_encryption: none', with: 'internode_encryption: dc' },
  *check(cluster) {
    if (areOnOneMachine(cluster.nodes)) return
    // If the topology files differ, the datacenter of a node is uncertain. drift/differs-in-cluster reports that.
    if (!hasSeveralDatacenters(cluster) || groupByTopologyFile(cluster.nodes).length > 1) return

    const plaintextNodes = cluster.nodes.filter(node => knownValue(getInternodeEncryption(node)) === 'none')
    // The other datacenters are known only from the maps, and a tunnel to them may be in files that are missing too.
    const isOneDatacenter = cluster.datacenters.length < 2
    if (isOneDatacenter && cluster.mesh) return

    // Only traffic between datacenters is reported, so nodes without encryption must be in at least two of them.
    const plaintextDatacenters = new Set(
      isOneDatacenter
        ? listDistinctDatacenters(cluster)
        : plaintextNodes.flatMap(node => getNodeDatacenter(node) ?? []),
    )
    if (plaintextDatacenters.size < 2) return

    const exposedNodes = findExposedSenders(cluster, plaintextNodes)
    const [first, ...rest] = listSpansByFile(exposedNodes, node => findFactSpan(getInternodeEncryption(node)))
    if (!first) return
    const findExample = (name: string) => exposedNodes.find(node => getNodeDatacenter(node) === name)
    const examples = isOneDatacenter
      ? exposedNodes.slice(0, 2)
      : [...plaintextDatacenters].flatMap(name => findExample(name) ?? []).slice(0, 2)

    // An overlay network, or a tunnel in files that are missing, may encrypt the traffic. The finding is then an info.
    const isOverlay = exposedNodes.every(hasOverlayAddress)

    yield {
      span: first.span,
      effect: isOverlay || isOneDatacenter ? 'informs' : 'exposes',
      headline: `Cassandra does not encrypt the traffic between datacenters ${formatList([...plaintextDatacenters], 4)}`,
      detail: joinTexts(
        text`For example, [node|nodes] ${examples} [has|have] \`internode_encryption: none\`.`,
        isOverlay
          ? 'The node addresses belong to an overlay network.'
          : 'On a running cluster, changing to `internode_encryption: all` takes several rolling restarts.',
      ),
      help: isOverlay
        ? 'Make sure that the overlay network of the nodes encrypts the traffic'
        : text`Enable TLS with ${namePlan('internode-encryption', { to: 'all' })}, or use a tunnel`,
      related: rest.map(group => ({ span: group.span, message: msg`also unencrypted on [node|nodes] ${group.nodes}` })),
      entities: [cluster],
      relatedEntities: plaintextNodes
        .slice(0, 100)
        .flatMap(node => [node, nodeSettingEntity(node, 'server_encryption_options')]),
    }
  },
})

/** Finds the plaintext nodes whose traffic to a plaintext node in another datacenter bypasses every tunnel. */
function findExposedSenders(cluster: Cluster, plaintextNodes: readonly Node[]): readonly Node[] {
  const { network, nodes, topology } = getClusterAnalysisInput(cluster)
  if (!network)
    return plaintextNodes.filter(node => !knownValue(getRawNodeSetting(node, 'listen_interface'))?.startsWith('wg'))
  const plaintextSet = new Set(plaintextNodes)
  const { groupByNode, groups, matrix } = network.routes
  const exposureCache = new Map<string, boolean>()
  return nodes.filter((node, from) => {
    if (!plaintextSet.has(node)) return false
    const [group, datacenter] = [groupByNode[from]!, topology.datacenterByNode[from]]
    const key = `${group} ${datacenter}`
    const isExposed =
      exposureCache.get(key) ??
      groups.some(
        (members, to) =>
          matrix[group * groups.length + to] === routeCodes.underlay &&
          members.some(member => topology.datacenterByNode[member] !== datacenter && plaintextSet.has(nodes[member]!)),
      )
    exposureCache.set(key, isExposed)
    return isExposed
  })
}
