/**
 * Hover text for the current value of a setting: on the nodes that use the file, on the other nodes of their cluster,
 * and the effects of that value. Never shows the value of a secret.
 */

import { memoize } from '../../cache/memoize.ts'
import {
  findConfigClassProperty,
  findSettingNameInSeries,
  getLatestSettingName,
  rootConfigClass,
} from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { escapeMarkdownText, formatBold } from '../../format/escape.ts'
import { msg } from '../../format/message-template.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getResolvedSeedMap } from '../../model/cluster/seed-map.ts'
import { hideSettingParts } from '../../model/node/may-show.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { getSetting } from '../../model/node/setting.ts'
import type { Fact } from '../../source/fact.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { getEffectiveSetting, type SettingValue } from '../../validation/cassandra-yaml/settings/effective-setting.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { evaluateComputedDefault } from './computed-defaults.ts'
import { resolveSettingKeyPath, type SettingKeyPathSegment } from './key-path.ts'
import { getMachineFacts } from './machine-facts.ts'
import { describeSettingEffects } from './setting-effects.ts'
import { formatSettingValue, getQuantityKind, isSecretSetting } from './setting-messages.ts'

export interface NodesUsingFile {
  readonly cluster: Cluster | undefined
  /** The nodes or templates that read the file. */
  readonly nodes: readonly Node[]
}

const indexOwnersByPath = memoize((snapshot: Snapshot): ReadonlyMap<string, NodesUsingFile> => {
  const ownersByPath = new Map<string, { cluster: Cluster | undefined; nodes: Node[] }>()
  const add = (cluster: Cluster | undefined, node: Node) => {
    const path = node.yaml?.file.path
    if (path === undefined) return
    const owners = ownersByPath.get(path)
    if (!owners) ownersByPath.set(path, { cluster, nodes: [node] })
    else if (!owners.nodes.includes(node)) owners.nodes.push(node)
  }
  for (const cluster of snapshot.clusters)
    for (const node of [...cluster.nodes, ...cluster.templates]) add(cluster, node)
  for (const node of [...snapshot.nodes, ...snapshot.templates]) add(undefined, node)
  return ownersByPath
})

/** Finds the nodes that use a cassandra.yaml, and their cluster. */
export function findNodesUsingFile(snapshot: Snapshot, path: string): NodesUsingFile | undefined {
  return indexOwnersByPath(snapshot).get(path)
}

/** Matches the settings that are expected to differ on every node. */
export const perNodeSettingPattern = /^(?:listen_|broadcast_|rpc_address|rpc_interface|initial_token$)/

/** A setting that a file sets or omits, resolved in the Cassandra version of the file's node. */
interface SettingQuery {
  readonly yaml: ParsedCassandraYaml
  readonly series: VersionSeries
  /** The newest name of the setting. For a nested option, the whole dotted path. */
  readonly name: string
  /** The newest name of the top-level setting. */
  readonly topLevelName: string
  /** Whether this is the top-level setting itself, not a nested option. */
  readonly isTopLevel: boolean
  readonly format: (value: SettingValue) => string | undefined
}

/**
 * Describes the value of a setting on the cluster's nodes, as lines of Markdown. Returns no lines if nothing is known.
 */
export function describeSettingOnNodes(
  snapshot: Snapshot,
  yaml: ParsedCassandraYaml,
  keys: readonly SettingKeyPathSegment[],
): readonly string[] {
  const owners = findNodesUsingFile(snapshot, yaml.file.path)
  const node = owners?.nodes[0]
  if (!owners || !node || keys.some(({ key }) => isSecretSetting(key))) return []
  const query = createSettingQuery(yaml, node.version.series, keys)
  if (!query) return []
  const sentences = [
    describeLocalValue(query, node),
    owners.cluster && describeOtherNodeValues(query, owners.cluster),
  ].filter(Boolean)
  return [
    ...(sentences.length > 0 ? [sentences.join(' ')] : []),
    ...(query.isTopLevel ? describeSettingEffects(query.topLevelName, node, owners.cluster) : []),
  ]
}

function createSettingQuery(
  yaml: ParsedCassandraYaml,
  series: VersionSeries,
  keys: readonly SettingKeyPathSegment[],
): SettingQuery | undefined {
  const resolved = resolveSettingKeyPath(series, keys)
  if (!resolved) return undefined
  const [first = '', ...rest] = resolved.names
  const topLevelName = getLatestSettingName(first)
  const isTopLevel = rest.length === 0
  const nameInSeries = isTopLevel ? findSettingNameInSeries(series, topLevelName) : undefined
  const definition =
    nameInSeries === undefined ? resolved.definition : findConfigClassProperty(series, rootConfigClass, nameInSeries)
  const kind = definition && getQuantityKind(definition)
  const key = keys.at(-1)!.key
  return {
    yaml,
    series,
    name: [topLevelName, ...rest].join('.'),
    topLevelName,
    isTopLevel,
    format: value => formatSettingValue(value, key, kind),
  }
}

/** Describes the value on the nodes that use the file. */
function describeLocalValue(
  { yaml, series, name, topLevelName, isTopLevel, format }: SettingQuery,
  node: Node,
): string | undefined {
  const fact = getEffectiveSetting(yaml, series, name)
  const computed = isTopLevel ? evaluateComputedDefault(topLevelName, getMachineFacts(node)) : undefined
  if (computed !== undefined && isComputedAtStartup(fact)) return `Current value: **${computed}** (default).`
  const text = fact.kind === 'known' ? format(fact.value) : undefined
  return fact.kind === 'known' && text !== undefined
    ? `Current value: ${formatBold(text)}${fact.span ? '' : ' (default)'}.`
    : undefined
}

/**
 * Checks whether Cassandra computes the value at startup: the setting is unset, and its default is absent or a
 * sentinel.
 */
function isComputedAtStartup(fact: Fact<SettingValue>): boolean {
  if (fact.kind === 'absent') return true
  return fact.kind === 'known' && !fact.span && (fact.value === 0 || fact.value === -1)
}

/** Describes, in one sentence, the values on the nodes that use other files. */
function describeOtherNodeValues(query: SettingQuery, cluster: Cluster): string | undefined {
  const otherNodes = cluster.nodes.filter(node => node.yaml && node.yaml !== query.yaml)
  if (otherNodes.length === 0 || perNodeSettingPattern.test(query.topLevelName)) return undefined
  const groups = new Map<string, string[]>()
  for (const node of otherNodes) {
    const text = formatValueOnNode(node, query)
    if (text === undefined) continue
    const group = groups.get(text)
    if (group) group.push(node.name)
    else groups.set(text, [node.name])
  }
  const sorted = [...groups].sort((a, b) => b[1].length - a[1].length)
  const subject = `${pluralize(otherNodes.length, 'other node')} in cluster ${escapeMarkdownText(cluster.name)}`
  if (sorted.length > 4) return `The ${subject} use ${sorted.length} different values.`
  if (sorted.length > 1) {
    const values = sorted.map(([text, names]) => `${formatBold(text)} (${escapeMarkdownText(formatList(names))})`)
    return `Values on the ${subject}: ${values.join(', ')}.`
  }
  const [text, names] = sorted[0] ?? []
  if (text === undefined || names === undefined) return undefined
  if (names.length < otherNodes.length) return `Value on ${names.length} of the ${subject}: ${formatBold(text)}.`
  const localNode = cluster.nodes.find(node => node.yaml === query.yaml)
  if (localNode && formatValueOnNode(localNode, query) === text) return `The value is the same on the ${subject}.`
  return `Value on the ${subject}: ${formatBold(text)}.`
}

/** Formats the value on a node, or returns undefined if the value is unknown or must not be shown. */
function formatValueOnNode(node: Node, { name, format }: SettingQuery): string | undefined {
  const fact = getSetting(node, name)
  if (fact.kind === 'absent') return 'not set'
  const value = fact.kind === 'known' ? hideSettingParts(node, name, fact.value) : '…'
  return value === '…' ? undefined : format(value)
}

/** Counts the seeds of a file by datacenter. */
export function describeSeeds(snapshot: Snapshot, yaml: ParsedCassandraYaml): string | undefined {
  const { cluster, nodes = [] } = findNodesUsingFile(snapshot, yaml.file.path) ?? {}
  const seeds =
    cluster &&
    getResolvedSeedMap(cluster)
      .allLists.get(nodes[0]!)
      ?.filter(({ target }) => target !== 'empty')
  if (!seeds?.length) return undefined
  const known = seeds.flatMap(({ target }) => (typeof target === 'string' ? [] : target))
  const others = seeds.length - known.length
  const byDatacenter = groupBy(known, getNodeDatacenter)
  const parts = [
    ...[...byDatacenter].map(
      ([datacenter, own]) => msg`${unique(own.map(({ name }) => name))}${datacenter && ` in ${datacenter}`}`,
    ),
    ...(others > 0
      ? [msg`${others} that [matches|match] no node in your files`]
      : cluster!.datacenters.flatMap(({ name }) =>
          byDatacenter.has(name) || byDatacenter.has(undefined) ? [] : `none in ${name}`,
        )),
  ]
  return `**${pluralize(seeds.length, 'seed')}:** ${escapeMarkdownText(parts.join('; '))}.`
}
