import { isCertainlyBefore } from '../../catalog/cassandra-version.ts'
import { addToGroup } from '../../collections/group-by.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { joinTexts, namePlan, type Text, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findIgnoredLocation } from '../../model/cluster/ignored-locations.ts'
import { isLabCluster } from '../../model/cluster/single-node.ts'
import { fileEntity, nodeSettingEntity } from '../../model/entity.ts'
import { indexTopologyFile, locationSourceBySnitch, parseTopologyLocation } from '../../model/node/location.ts'
import type { Node } from '../../model/node/node.ts'
import { findFactSpan } from '../../model/node/value-groups.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import {
  findPropertyEntry,
  type ParsedSnitchProperties,
  type PropertiesFileEntry,
} from '../../syntax/properties/properties.ts'
import { defineRule, type Violation, type ViolationText } from '../rule.ts'
import { adviseGossipingSnitch, isFromContainerVariable } from './container-variables.ts'
import { listUsedDatacenters, offerGossipingSnitch } from './gossiping-fix.ts'

export default defineRule({
  id: 'snitch/file-ignored',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'dc and rack settings that the snitch ignores',
  description: joinParagraphs(
    joinSentences(
      'Reports `dc` and `rack` settings that your snitch ignores,',
      'in cassandra-rackdc.properties or in container variables such as CASSANDRA_DC.',
    ),
    joinSentences(
      'This is only an info if nothing relies on them:',
      'the datacenter name occurs nowhere else in the files that Foretell reads, and the nodes share one rack or one machine.',
      'A name that the node gets anyway does not count. With a cloud snitch, only a name in a replication map or a client does.',
    ),
    joinSentences(
      'In versions before 6.0, the rule also reports a line in cassandra-topology.properties',
      'that puts a node in the wrong datacenter or rack.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A node can end up in the wrong datacenter or rack.',
      'For example, SimpleSnitch puts every node in datacenter1 and rack1, and it is the default in container images.',
    ),
    joinSentences(
      'In versions before 6.0, a restarted node looks up other nodes in cassandra-topology.properties',
      'until it receives their gossip.',
      'If that file is outdated, the node sees them in the wrong datacenter or rack.',
    ),
  ),
  remedy: joinParagraphs(
    'Switch to a snitch that reads your dc and rack settings:',
    numberedList(
      joinSentences(
        'If the node has data, copy its datacenter and rack from `nodetool status` into cassandra-rackdc.properties.',
        'With any other datacenter or rack, the node will not start.',
      ),
      'Set endpoint_snitch to GossipingPropertyFileSnitch.',
    ),
    'A cloud snitch such as Ec2Snitch can stay. It names the datacenter after the region, and appends the `dc_suffix` of that file. Set a suffix only on new nodes.',
  ),
  errorMessages: [
    "Cannot start node if snitch's data center (…) differs from previous data center (…).",
    "Cannot start node if snitch's rack (…) differs from previous rack (…).",
  ],
  sources: [
    'Cassandra: GossipingPropertyFileSnitch',
    'Cassandra: SimpleSnitch',
    'Cassandra: StartupChecks.checkDatacenter',
    'docker-library/cassandra: docker-entrypoint.sh',
  ],
  supersededBy: [
    { rule: 'snitch/simple-in-multi-datacenter', sharing: 'node' },
    { rule: 'snitch/address-overridden', sharing: 'node' },
  ],
  invalid: `
#- cluster: 1x3
#- dc1/*/cassandra.yaml (patch)
endpoint_snitch: SimpleSnitch
#- dc1/db1/cassandra-rackdc.properties
dc=dc1
rack=rack1
#- dc1/db2/cassandra-rackdc.properties
dc=dc1
rack=rack1
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
#  ^^^ 💡 warning[snitch/file-ignored]: SimpleSnitch
rack=rack7
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- dc1/db1/cassandra.yaml (patch)
endpoint_snitch: SimpleSnitch
#- dc1/db1/cassandra-rackdc.properties
dc=lisbon
#  ^^^^^^ 💡 info[snitch/file-ignored]: SimpleSnitch
rack=r1
`,
  ],
  valid: '#- cluster: 1x3',
  fixed: { replace: 'SimpleSnitch', with: 'GossipingPropertyFileSnitch' },
  *check(cluster) {
    yield* checkIgnoredRackdc(cluster)
    yield* checkTopologyConflicts(cluster)
  },
})

/** Reports nodes whose snitch ignores the location in their rackdc file, with one finding per snitch. */
function* checkIgnoredRackdc(cluster: Cluster): Generator<Violation> {
  const bySnitch = new Map<string, { readonly node: Node; readonly entry: PropertiesFileEntry }[]>()
  for (const node of cluster.nodes) {
    const snitch = knownValue(node.snitch)
    const entry = findIgnoredEntry(node)
    if (snitch !== undefined && entry) addToGroup(bySnitch, snitch, { node, entry })
  }

  for (const [snitch, ignored] of bySnitch) {
    const [first, ...rest] = ignored
    const nodes = ignored.map(({ node }) => node)
    const snitchSpan = findFactSpan(first!.node.snitch)
    const isCloud = locationSourceBySnitch[snitch] === 'cloud'
    const isMissed = isCloud
      ? isUsedByMapOrClient(cluster, nodes)
      : cluster.namesIgnoredDatacenter || losesRacks(cluster)
    const describe = isFromContainerVariable(first!.entry.valueSpan) ? describeIgnoredVariables : describeIgnoredFile

    yield {
      span: first!.entry.valueSpan,
      effect: isMissed ? 'breaks-later' : 'informs',
      ...(isCloud ? describeCloudLocation : describe)(nodes, snitch),
      related: [
        ...(snitchSpan ? [{ span: snitchSpan, message: 'the snitch is set here' }] : []),
        ...rest.map(({ node, entry }) => ({ span: entry.valueSpan, message: msg`also ignored on node ${node}` })),
      ],
      helpVersusFix: 'harmless',
      // A node that kept SimpleSnitch would be in a datacenter of its own.
      fixes: () =>
        offerGossipingSnitch(
          cluster,
          cluster.nodes.filter(({ location }) => location.source === 'simple-snitch'),
        ),
      appliesTo: nodes.every(hasDefaultLocation) ? 'production' : 'all',
      entities: [cluster],
      relatedEntities: [
        ...ignored.flatMap(({ node }) => [node, fileEntity(node.rackdc!.file)]),
        nodeSettingEntity(first!.node, 'endpoint_snitch'),
      ],
    }
  }
}

/** Replicas will not be spread over racks that the snitch ignores. On one machine, that makes no difference. */
function losesRacks(cluster: Cluster): boolean {
  const racks = new Set(cluster.nodes.flatMap(node => findIgnoredLocation(node)?.rack?.value.trim() ?? []))
  return racks.size > 1 && !isLabCluster(cluster)
}

/** In a cloud, the ignored name is often that of a region, which many files mention for other reasons. */
function isUsedByMapOrClient(cluster: Cluster, nodes: readonly Node[]): boolean {
  const used = new Set(listUsedDatacenters(cluster))
  return nodes.some(node => used.has(findIgnoredLocation(node)!.dc.value.trim()))
}

function describeCloudLocation(nodes: readonly Node[], snitch: string): ViolationText {
  const help = 'Use the datacenter name that `nodetool status` shows'
  return {
    headline: text`${snitch} ignores the datacenter and rack that are set for [node|nodes] ${nodes}`,
    detail: 'It takes them from the region and the zone. A node that has data will not start in another datacenter.',
    help: snitch.startsWith('Cloudstack') ? help : `${help}. On new nodes only, you can extend it with \`dc_suffix\``,
  }
}

function describeIgnoredFile(nodes: readonly Node[], snitch: string): ViolationText {
  const isSimple = nodes.every(({ location }) => location.source === 'simple-snitch')
  return {
    headline: text`${snitch} does not read the cassandra-rackdc.properties of [node|nodes] ${nodes}`,
    detail: joinTexts(
      describeEffectiveLocation(nodes),
      'GossipingPropertyFileSnitch reads that file. If a node already has data, first set',
      isSimple
        ? '`dc=datacenter1` and `rack=rack1` in that file,'
        : 'dc and rack in that file to the values that the node uses now,',
      'or the node will not start.',
    ),
    help: text`Use GossipingPropertyFileSnitch on new nodes; for nodes with data, follow ${namePlan('change-snitch')}`,
  }
}

/**
 * Describes ignored container variables. The entry point writes them to a file that the default snitch does not read.
 */
function describeIgnoredVariables(nodes: readonly Node[], snitch: string): ViolationText {
  return {
    headline: text`${snitch} ignores the datacenter and rack variables of [node|nodes] ${nodes}`,
    detail: joinTexts(
      describeEffectiveLocation(nodes),
      'A node that already has data will not start if a new snitch changes its datacenter or rack.',
    ),
    help: adviseGossipingSnitch(nodes[0]!),
  }
}

/**
 * Returns the first customized entry of an ignored rackdc file, if its location is neither the default nor the
 * node's effective one.
 */
function findIgnoredEntry(node: Node): PropertiesFileEntry | undefined {
  const ignored = findIgnoredLocation(node)
  if (!ignored) return undefined
  const { dc, rack } = ignored
  const [datacenter, rackName] = [dc.value.trim(), rack?.value.trim()]
  const fromVariable = [dc, rack].find(entry => entry && isFromContainerVariable(entry.valueSpan))
  // A variable is set on purpose, even if its value resembles the default.
  const namesDatacenter = fromVariable === dc
  if (hasDefaultLocation(node) && !namesDatacenter) return undefined
  const isSame = knownValue(node.location.datacenter) === datacenter && knownValue(node.location.rack) === rackName
  return isSame ? undefined : (fromVariable ?? dc)
}

function hasDefaultLocation({ rackdc }: Node): boolean {
  const [datacenter, rack] = ['dc', 'rack'].map(key => rackdc && findPropertyEntry(rackdc, key)?.value.trim())
  return /^dc1\/(?:rack1|rac1|r1)$/i.test(`${datacenter}/${rack}`)
}

function describeEffectiveLocation(nodes: readonly Node[]): Text | undefined {
  const labels = new Set(nodes.map(({ location }) => formatLocation(location)))
  const [label] = labels
  return labels.size === 1 && label !== undefined ? text`Cassandra puts ${nodes} in ${label}.` : undefined
}

function describeLocation(datacenter: string, rack: string): string {
  return `datacenter ${datacenter}, rack ${rack}`
}

function formatLocation({ datacenter, rack }: Node['location']): string | undefined {
  return datacenter.kind === 'known' && rack.kind === 'known'
    ? describeLocation(datacenter.value, rack.value)
    : undefined
}

/**
 * Reports topology entries that contradict a node's own location. Before 6.0, GossipingPropertyFileSnitch falls back to
 * a topology file for peers that have not gossiped yet.
 */
function* checkTopologyConflicts(cluster: Cluster): Generator<Violation> {
  const byAddress = new Map<string, Node>()
  for (const node of cluster.nodes) {
    const address = knownValue(node.addresses.effectiveBroadcast)
    if (address !== undefined && node.location.source === 'rackdc') byAddress.set(address, node)
  }
  const seen = new Set<ParsedSnitchProperties>()
  for (const reader of cluster.nodes) {
    const { topology } = reader
    if (!topology || seen.has(topology) || reader.location.source !== 'rackdc') continue
    if (!isCertainlyBefore(reader.version, '6.0')) continue
    seen.add(topology)
    for (const [address, entry] of indexTopologyFile(topology).byAddress) {
      const node = byAddress.get(address)
      const violation = node && !entry.placeholder && checkStaleEntry(reader, node, entry)
      if (violation) yield violation
    }
  }
}

function checkStaleEntry(reader: Node, node: Node, entry: PropertiesFileEntry): Violation | undefined {
  const listed = parseTopologyLocation(entry)
  const actual = formatLocation(node.location)
  if (actual === undefined || actual === describeLocation(listed.datacenter, listed.rack)) return undefined
  const { file } = reader.topology!
  const datacenterSpan = findFactSpan(node.location.datacenter)
  return {
    span: entry.valueSpan,
    effect: 'breaks-later',
    headline: text`Node ${node} is in ${actual}, but ${baseName(file.path)} says ${listed.datacenter}, ${listed.rack}`,
    detail: text`After a restart, node ${reader} will use the wrong location until it receives gossip about ${node}.`,
    help: text`Delete ${baseName(file.path)} once all nodes use GossipingPropertyFileSnitch`,
    related: datacenterSpan ? [{ span: datacenterSpan, message: msg`actual datacenter of node ${node}` }] : [],
    entities: [fileEntity(file)],
    relatedEntities: [reader, node],
  }
}
