/** Applies observed facts to nodes: beside the files' facts for the rules, and in their place for a simulation. */

import { type CassandraVersion, parseImageVersion } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import { type Fact, known, unknown } from '../../source/fact.ts'
import { baseName } from '../../source/source-file.ts'
import type { Located } from '../../source/span.ts'
import { toDatacenterName, toRackName } from '../names.ts'
import type { Node, NodeLocation } from '../node/node.ts'
import type { NodeDraft } from '../node/node-draft.ts'
import { createDraft, emptyNodeConfig } from '../node/node-draft.ts'
import type { JoinedCluster } from './joined-cluster.ts'
import { listSettingsOutputs } from './observed-settings.ts'

/** Creates drafts for the nodes that no file declares. Each is named after its address. */
export function createObservedDrafts(
  { declared, observed: observedCluster, withoutFiles }: JoinedCluster,
  config: ProjectConfig,
): readonly NodeDraft[] {
  const counts = new Map<string, number>(declared.map(({ name }) => [name, 1]))
  return withoutFiles.map(observed => {
    const label = observed.address ?? observed.hostId ?? baseName(observed.span.file.path)
    // Masked addresses repeat.
    const number = (counts.get(label) ?? 0) + 1
    counts.set(label, number)
    const name = number === 1 ? label : `${label}#${number}`
    return createDraft({ name, config: config.nodes.get(name) ?? emptyNodeConfig, observed, observedCluster })
  })
}

/** Returns the version that the node reports or, failing that, another node of its cluster. */
export function findObservedVersion({ observed, observedCluster }: NodeDraft): CassandraVersion | undefined {
  const version = observed?.version ?? observedCluster?.version
  return version && parseImageVersion(version.value)
}

const toFact = <T>(value: Located<T> | undefined, fallback: Fact<T>): Fact<T> =>
  value ? known(value.value, value.span) : fallback

function observeLocation({ draft: { observed }, location }: Pick<Node, 'draft' | 'location'>): NodeLocation {
  const { datacenter, rack } = observed ?? {}
  return {
    datacenter: datacenter ? known(toDatacenterName(datacenter.value), datacenter.span) : location.datacenter,
    rack: rack ? known(toRackName(rack.value), rack.span) : location.rack,
    source: datacenter ? 'saved-output' : location.source,
  }
}

/** Advice about replication must not count a node in a datacenter that it is not in. */
function observeReliableLocation(node: Node): NodeLocation {
  if (!node.draft.observed?.hasDefaultLocation) return observeLocation(node)
  const missing = unknown('nodetool shows only a default location for the down node')
  return { datacenter: missing, rack: missing, source: 'unknown' }
}

/** Fills in the facts that the node's files leave unknown. */
export function addObservedFacts(node: Node): Node {
  const { observed, observedCluster } = node.draft
  if (!observed || !observedCluster) return node
  const addresses = observed.aliases.filter(alias => normalizeIpAddress(alias) !== undefined)
  const common = { ...node, observed, knownAddresses: unique([...node.knownAddresses, ...addresses]) }
  if (node.files.length === 0 && !node.deployed) return describeObservedNode(common)
  const { location, tokens, tokenCount, config } = node
  const observedLocation = observeReliableLocation(node)
  const hasSameCount = tokenCount.kind !== 'known' || tokenCount.value === observed.tokenCount?.value
  return {
    ...common,
    location: {
      ...(location.datacenter.kind === 'known' ? location : observedLocation),
      rack: location.rack.kind === 'known' ? location.rack : observedLocation.rack,
    },
    tokens:
      tokens.kind !== 'known' && config.tokens === undefined && hasSameCount ? toFact(observed.tokens, tokens) : tokens,
    tokenCount: tokenCount.kind === 'known' ? tokenCount : toFact(observed.tokenCount, tokenCount),
  }
}

function describeObservedNode(node: Node): Node {
  const [observed, cluster] = [node.draft.observed!, node.draft.observedCluster!]
  const missing = unknown('the saved output does not show it')
  const orMissing = <T>(fact: Fact<T>) => (fact.kind === 'known' ? fact : missing)
  const address = observed.address && normalizeIpAddress(observed.address)
  const broadcast = address ? known(address, observed.span) : missing
  const { datacenter, rack, source } = observeReliableLocation(node)
  return {
    ...node,
    span: observed.span,
    location: { datacenter: orMissing(datacenter), rack: orMissing(rack), source },
    addresses: { listen: missing, broadcast, effectiveBroadcast: broadcast, rpc: missing, broadcastRpc: missing },
    broadcastHostName: observed.aliases.find(alias => normalizeIpAddress(alias) === undefined),
    seeds: missing,
    clusterName: toFact(cluster.clusterName, missing),
    snitch: toFact(cluster.snitch, missing),
    partitioner: toFact(cluster.partitioner, missing),
    tokenCount: toFact(observed.tokenCount, missing),
    tokens: toFact(observed.tokens, missing),
  }
}

/** Returns the node as it runs: where the files and the output differ, the output wins. */
export function toRunningNode(node: Node): Node {
  const { observed, observedCluster } = node.draft
  const partitioner = toFact(observedCluster?.partitioner, node.partitioner)
  if (!observed) return { ...node, declared: node, partitioner }
  const tokenCount = toFact(observed.tokenCount, node.tokenCount)
  const areTokensOutdated =
    node.tokens.kind === 'known' && tokenCount.kind === 'known' && node.tokens.value.length !== tokenCount.value
  const tokens = areTokensOutdated ? unknown('the running node has another number of tokens') : node.tokens
  return {
    ...node,
    declared: node,
    location: observeLocation(node),
    partitioner,
    tokenCount,
    tokens: toFact(observed.tokens, tokens),
    runningSettings: listSettingsOutputs(observed),
  }
}
