/** Collects the evidence for each value of a setting that nodes must agree on. `rank-sides.ts` weighs it. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { defaultRackdcText, getDefaultYamlFiles } from '../../catalog/default-config-files.ts'
import type { SavedStateProperty } from '../../catalog/saved-state.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { getNodeSettingLoadErrors, getNodeStartupErrors } from '../node/settings-validation.ts'
import { readObservedValues, type StoredValue, storedValueReaders } from '../node/stored-values.ts'
import { groupNodesByValue, type NodeValueGroup, type NodeWithValue } from '../node/value-groups.ts'
import type { Cluster } from './cluster.ts'
import { findWitness, getMainRing, type Ranking, rankSides, type Side } from './rank-sides.ts'

type ValueSide<T> = NodeValueGroup<T> & Side

const isPlace = (name: string): boolean => name === 'rack' || name === 'datacenter'

/** The shipped value of another setting, such as the partitioner, is also the one that most people would choose. */
const settingsToReplace = ['cluster_name', 'endpoint_snitch']

/** Groups nodes by their value, the right one first. `name` is a key of cassandra.yaml, `datacenter` or `rack`. */
export function rankValues<T extends string | number>(
  cluster: Cluster,
  name: string,
  read: (node: Node) => Fact<T>,
  nodes: readonly Node[] = cluster.nodes,
): Ranking<ValueSide<T>> {
  const groups = groupNodesByValue(nodes, read).map(group => ({
    ...group,
    members: group.nodes.map(({ node }) => node),
  }))
  if (groups.length < 2) return rankSides(cluster, groups)
  const ring = getMainRing(cluster)
  const running = new Set(nodes.filter(node => ring.has(node)).map(node => readRunningValue(cluster, node, name)))
  // Beside `rack2` and `rack3`, the name `rack1` was chosen, although Cassandra comes with it.
  const isInSeries = isPlace(name) && nodes.length < cluster.nodes.length
  const sides = groups.map(group => {
    const isShipped = !isInSeries && isShippedValue(name, String(group.value), group.nodes)
    return {
      ...group,
      hasError:
        name === 'datacenter' ? !isDatacenterInUse(cluster, String(group.value)) : group.nodes.every(isRejected),
      isRunning: running.has(group.value),
      isShipped,
      isPlaceholder: isShipped && settingsToReplace.includes(name),
    }
  })
  return rankSides(cluster, sides)
}

function readRunningValue(cluster: Cluster, node: Node, name: string): string | number | undefined {
  const values: Partial<Record<string, StoredValue>> = readObservedValues(cluster, node)
  return values[name] && knownValue(values[name])
}

/** Checks whether a replication map or foretell.yaml names the datacenter. */
export const isDatacenterInUse = ({ config, keyspaces }: Cluster, name: string): boolean =>
  config.datacenters.has(name) ||
  keyspaces.some(
    ({ replication }) =>
      replication.kind === 'network-topology' &&
      replication.factors.some(({ datacenter }) => datacenter.value === name),
  )

const isRejected = ({ node, span }: NodeWithValue): boolean =>
  [...getNodeSettingLoadErrors(node), ...getNodeStartupErrors(node)].some(
    error => error.span.file === span?.file && error.span.start === span.start,
  )

/** Checks whether the nodes have a value only because they set none, or have kept the shipped line. */
export const isShippedValue = (name: string, value: string, nodes: readonly NodeWithValue[]): boolean =>
  nodes.every(({ node, span }) => !span || hasShippedLine(node, name, value))

function hasShippedLine({ version }: Node, name: string, value: string): boolean {
  const texts = [defaultRackdcText, ...version.candidates.map(series => getDefaultYamlFiles(series).usual)]
  const key = name === 'datacenter' ? 'dc' : name
  const spellings = [`=${value}`, `: ${value}`, `: '${value}'`, `: org.apache.cassandra.dht.${value}`]
  return texts.some(text => spellings.some(spelling => `\n${text}`.includes(`\n${key}${spelling}\n`)))
}

/** The settings on which a rule compares nodes by evidence, apart from their locations. */
const rankedSettings: ReadonlyMap<string, (node: Node) => StoredValue> = new Map([
  ['cluster_name', storedValueReaders.cluster_name],
  ['partitioner', storedValueReaders.partitioner],
  ['num_tokens', storedValueReaders.num_tokens],
  ['endpoint_snitch', ({ snitch }) => snitch],
])

/** Checks whether a node is right although others differ, as the only seed of two new nodes is. */
export function isRightNode(cluster: Cluster, nodeName: string, setting: string): boolean {
  const read = rankedSettings.get(setting)
  const node = read && cluster.nodes.find(({ name }) => name === nodeName)
  if (!node) return false
  const { sides } = rankValues(cluster, setting, read, listPeers(cluster, node, setting))
  return sides.length > 1 && sides[0]!.members.includes(node)
}

/** Racks and token counts may differ between datacenters. */
function listPeers(cluster: Cluster, node: Node, name: string): readonly Node[] {
  const isLocal = name === 'rack' || name === 'num_tokens'
  return (isLocal && cluster.datacenters.find(({ nodes }) => nodes.includes(node))?.nodes) || cluster.nodes
}

/** A node that has `stored`, and is to get `value`. */
interface Correction {
  readonly node: Node
  readonly property: SavedStateProperty
  readonly stored: string | undefined
  readonly value: string | undefined
}

/** `unopposed`: no comparable node has one of the two values. `backward`: the node already has the right one. */
type Judgment =
  { readonly kind: 'unopposed' | 'backward' | 'undecided' } | { readonly kind: 'proven'; readonly witness: Node }

/** Decides whether the other nodes prove that a stored value is wrong, and the new one right. */
export const judgeCorrection = memoizeWithKey(judge, (cluster, { node, property, stored, value }) => [
  cluster,
  JSON.stringify([property, getNodeDatacenter(node), stored, value]),
])

function judge(cluster: Cluster, { node, property, stored, value }: Correction): Judgment {
  const read = storedValueReaders[property]
  const peers = listPeers(cluster, node, property)
  // A cluster has many racks and datacenters, so only the two names compete.
  const rivals = isPlace(property)
    ? peers.filter(other => [stored, value].includes(String(knownValue(read(other)))))
    : peers
  const ranking = rankValues(cluster, property, read, rivals)
  const [wrong, right] = [stored, value].map(text => ranking.sides.find(side => String(side.value) === text))
  if (!wrong || !right) return { kind: 'unopposed' }
  if (wrong === ranking.sides[0] && !ranking.isTie) return { kind: 'backward' }
  const witness = right === ranking.sides[0] ? findWitness(cluster, ranking, wrong) : undefined
  const isConfirmed = witness && (readRunningValue(cluster, witness, property) ?? right.value) === right.value
  return isConfirmed ? { kind: 'proven', witness } : { kind: 'undecided' }
}
