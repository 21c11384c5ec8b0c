/**
 * Reports SimpleSnitch in a cluster that refers to other datacenters.
 *
 * SimpleSnitch puts every node in datacenter1, so the other datacenters get no replicas.
 */

import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { datacenterEntity, nodeSettingEntity } from '../../model/entity.ts'
import { listMapDatacenters } from '../../model/keyspace/map-replicas.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { Located } from '../../source/span.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import { findPropertyEntry } from '../../syntax/properties/properties.ts'
import { defineRule } from '../rule.ts'
import { adviseGossipingSnitch, isFromContainerVariable } from './container-variables.ts'
import { offerGossipingSnitch } from './gossiping-fix.ts'

export default defineRule({
  id: 'snitch/simple-in-multi-datacenter',
  scope: 'cluster',
  effects: ['never-works'],
  certainty: 'proven',
  affects: 'its-nodes',
  fixGround: 'repair',
  title: 'SimpleSnitch in a multi-datacenter cluster',
  description: joinSentences(
    'Reports SimpleSnitch in a cluster that needs a datacenter other than datacenter1.',
    'For example, a keyspace has replicas in dc2, or your files name more than one datacenter.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'SimpleSnitch puts every node in datacenter1 and rack1, so your other datacenters stay empty.',
      'It ignores cassandra-rackdc.properties.',
    ),
    'If the replication settings of a keyspace include an empty datacenter:',
    bulletList(
      'Cassandra 4.0 and later reject the keyspace statement.',
      joinSentences(
        'Earlier versions store no replicas for that datacenter,',
        'so LOCAL_QUORUM requests that need those replicas always fail.',
      ),
    ),
  ),
  remedy: joinParagraphs(
    'If you need only one datacenter, write `datacenter1` in the replication map.',
    'Otherwise switch to GossipingPropertyFileSnitch, which reads dc and rack from cassandra-rackdc.properties.',
    joinSentences(
      'If a node already has data, set exactly `dc=datacenter1` and `rack=rack1` before you switch.',
      'With other names, the node will not start.',
      'Use new, empty nodes for the other datacenters.',
    ),
  ),
  errorMessages: [
    'Unrecognized strategy option {…} passed to NetworkTopologyStrategy for keyspace …',
    'Cannot achieve consistency level LOCAL_QUORUM',
    'UnavailableException',
  ],
  sources: [
    'Cassandra: SimpleSnitch',
    'Cassandra: StartupChecks.checkDatacenter',
    'Apache Cassandra documentation, Snitch: "Only appropriate for single-datacenter deployments."',
  ],
  invalid: `
#- cluster: 2x2
#- */*/cassandra.yaml (patch)
endpoint_snitch: SimpleSnitch
#                ^^^^^^^^^^^^ 💡 error[snitch/simple-in-multi-datacenter]: dc1 and dc2
`,
  valid: '#- cluster: 2x2',
  *check(cluster) {
    const nodes = cluster.nodes.filter(node => node.location.source === 'simple-snitch')
    const first = nodes[0]
    if (!first) return
    const datacenters = collectReferencedDatacenters(cluster, nodes)
    if (datacenters.size === 0) return

    const names = [...datacenters.keys()]
    const datacenterList = text`[datacenter|datacenters] ${names}`
    const dcSpan = findPropertyEntry(first.rackdc, 'dc')?.valueSpan
    const isFromVariable = dcSpan !== undefined && isFromContainerVariable(dcSpan)
    const snitchHelp = isFromVariable
      ? adviseGossipingSnitch(first)
      : 'On new nodes only, use GossipingPropertyFileSnitch with a cassandra-rackdc.properties'

    yield {
      span: isFromVariable ? dcSpan : (findFactSpan(first.snitch) ?? first.span),
      headline:
        nodes.length < cluster.nodes.length
          ? text`With SimpleSnitch, [node|nodes] ${nodes} will have no replicas for ${datacenterList}`
          : text`With SimpleSnitch, ${datacenterList} will have no nodes and no replicas`,
      detail:
        nodes.length < cluster.nodes.length
          ? 'SimpleSnitch always puts a node in datacenter1 and rack1. A node that already has data and uses SimpleSnitch must stay there.'
          : 'SimpleSnitch puts every node in datacenter1 and rack1. Nodes that already have data must stay there.',
      help: isOnlyMapWrong(cluster, names)
        ? `Write 'datacenter1' in place of '${names[0]}' in the replication map`
        : snitchHelp,
      // The help for a container names its variable, and has the condition.
      helpVersusFix: isFromVariable ? 'harmless' : 'vaguer',
      fixes: () => offerGossipingSnitch(cluster, nodes),
      related: [
        ...[...datacenters.values()]
          .slice(0, 10)
          .map(({ span, value }) => ({ span, message: msg`datacenter ${value} is named here` })),
        ...nodes.slice(1, 11).flatMap(node => {
          const snitchSpan = findFactSpan(node.snitch)
          return snitchSpan && node.yaml !== first.yaml
            ? [{ span: snitchSpan, message: msg`same snitch on node ${node}` }]
            : []
        }),
      ],
      entities: [cluster],
      relatedEntities: [
        ...nodes,
        ...[...names, 'datacenter1'].map(name => datacenterEntity(cluster, name)),
        nodeSettingEntity(first, 'endpoint_snitch'),
      ],
    }
  },
})

/** Checks that the maps name one datacenter, and that nothing shows a node which is meant to be in it. */
function isOnlyMapWrong(cluster: Cluster, [name, second]: readonly string[]): boolean {
  const isStock = ({ location, rackdc }: Node): boolean => {
    const entry = findPropertyEntry(rackdc, 'dc')
    const isNamed = entry && !isDeploymentDefault(entry.valueSpan) && entry.value.trim() !== 'datacenter1'
    return location.source === 'simple-snitch' && !isNamed
  }
  return (
    second === undefined &&
    !cluster.config.datacenters.has(name!) &&
    cluster.nodes.every(isStock) &&
    cluster.keyspaces.every(keyspace => listMapDatacenters(keyspace).length <= 1)
  )
}

/** Collects the datacenters other than datacenter1 that rackdc files, foretell.yaml or keyspaces refer to. */
function collectReferencedDatacenters(cluster: Cluster, nodes: readonly Node[]): ReadonlyMap<string, Located<string>> {
  const inFiles = new Map<string, Located<string>>()
  for (const node of nodes) {
    const entry = findPropertyEntry(node.rackdc, 'dc')
    const name = entry?.value.trim()
    if (entry && name !== undefined && !entry.placeholder && !inFiles.has(name))
      inFiles.set(name, { value: name, span: entry.valueSpan })
  }
  for (const [name, datacenter] of cluster.isOnlyCluster ? cluster.config.datacenters : [])
    if (!inFiles.has(name)) inFiles.set(name, { value: name, span: datacenter.span })
  const inKeyspaces = collectKeyspaceDatacenters(cluster)
  // `datacenter-1` is a typo of SimpleSnitch's own datacenter, unless a node is meant to have that name.
  for (const name of inKeyspaces.keys())
    if (!inFiles.has(name) && findNearMiss(name, ['datacenter1'])) inKeyspaces.delete(name)
  // The default rackdc file says dc1 and is not read, so a single name is left to snitch/file-ignored.
  const datacenters = inFiles.size >= 2 ? new Map([...inFiles, ...inKeyspaces]) : inKeyspaces
  datacenters.delete('datacenter1')
  return datacenters
}

function collectKeyspaceDatacenters(cluster: Cluster): Map<string, Located<string>> {
  const datacenters = new Map<string, Located<string>>()
  for (const keyspace of cluster.keyspaces) {
    if (keyspace.replication.kind !== 'network-topology') continue
    const factors = getReplicationFactors(keyspace)
    for (const { datacenter } of keyspace.replication.factors) {
      const rf = factors?.get(datacenter.value)
      if (rf && rf.total > 0 && !datacenters.has(datacenter.value)) datacenters.set(datacenter.value, datacenter)
    }
  }
  return datacenters
}
