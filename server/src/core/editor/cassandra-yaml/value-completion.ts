/**
 * Completion for values in cassandra.yaml: enum constants, units after a number, class names, and the datacenters and
 * addresses of the workspace.
 */

import { listSuggestedClasses } from '../../catalog/bundled-classes.ts'
import { listCompactionStrategies } from '../../catalog/cql-table-options.ts'
import { findShippedQuantity } from '../../catalog/default-config-files.ts'
import { findQuantityType, listAcceptedQuantityUnits, type QuantityType } from '../../catalog/quantity.ts'
import { findClassSchema, getSettingsCatalog, type ResolvedSettingSchema } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { describeNodeLocation } from '../../reports/scenarios/failure-target-list.ts'
import { knownValue } from '../../source/fact.ts'
import { findAcceptedConstants } from '../../validation/cassandra-yaml/accepted-constants.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { CompletionItem, CompletionKind } from '../editor-types.ts'
import type { SettingCompletionContext } from './completion-context.ts'
import { resolveSettingKeyPath } from './key-path.ts'
import { findNodesUsingFile } from './node-values.ts'
import { describeSettingDefault, isSecretSetting } from './setting-messages.ts'
import { preferValuesOfNodes, type Suggestion, suggestClass } from './usual-values.ts'

/** Completes the value of the last key of `cursor`, or an item of that key's list. */
export function completeSettingValue(
  snapshot: Snapshot,
  path: string,
  series: VersionSeries,
  cursor: SettingCompletionContext,
): readonly CompletionItem[] {
  const { keys, prefix, replace } = cursor
  const last = keys.at(-1)
  const resolved = resolveSettingKeyPath(series, keys)
  if (!last || !resolved) return []
  const names = keys.map(({ key }) => key)
  const isItem = cursor.target === 'item'
  const suggestions =
    suggestWorkspaceNames(snapshot, path, last.key) ??
    preferValuesOfNodes(
      suggestValues({ series, path: names, key: last.key, definition: resolved.definition, prefix, isItem }),
      isItem ? [] : listOtherNodes(snapshot, path),
      names,
    )
  return suggestions.map(suggestion => ({ ...suggestion, replace }))
}

function suggest(label: string, kind: CompletionKind, rank: number, detail?: string): Suggestion {
  return { label, kind, insertText: label, rank, ...omitUndefined({ detail }) }
}

/** Suggests a fixed set of keywords and marks the version's default. */
function suggestKeywords(keywords: readonly string[], defaultValue: unknown): readonly Suggestion[] {
  return keywords.map((keyword, rank) =>
    suggest(keyword, 'value', rank, keyword === String(defaultValue) ? 'default' : undefined),
  )
}

/** The value that is being completed: the value of a key, or an item of its list. */
interface ValueContext {
  readonly series: VersionSeries
  /** The keys from the top level of the file. The last one is `key`. */
  readonly path: readonly string[]
  readonly key: string
  /** Undefined for free-form keys and parameters. */
  readonly definition: ResolvedSettingSchema | undefined
  readonly prefix: string
  readonly isItem: boolean
}

function suggestValues(context: ValueContext): readonly Suggestion[] {
  const { series, key, definition, isItem } = context
  if (isSecretSetting(key)) return []

  // A class name may stand directly after some keys. Others need a block, where it goes under `class_name`.
  const classes = listValidClasses(context)
  if (classes.length > 0) return acceptsClassName(context) ? classes.map(suggestClass) : []
  if (key === 'inherits' || !definition) return []

  // A list is completed like one of its items, but no item is marked as the default.
  const isList = definition.type.endsWith('[]') || definition.type === 'List' || definition.type === 'Set'
  if (isItem && !isList) return []
  const type = isList ? (definition.of?.[0] ?? 'Object') : definition.type

  const defaultValue = definition.property.default
  const quantity = findQuantityType(type)
  if (quantity) return suggestQuantities(quantity, defaultValue, context)
  if (type === 'boolean' || type === 'Boolean') return suggestKeywords(['true', 'false'], defaultValue)
  const keywords = findAcceptedConstants(series, { name: definition.name, type })
  if (keywords) return suggestKeywords(keywords, isList ? undefined : defaultValue)
  return isList ? [] : suggestScalars(context, definition)
}

/** Lists the classes that are valid for the key, or for the enclosing block if the key is `class_name`. */
function listValidClasses({ series, path, key }: ValueContext): readonly string[] {
  if (key !== 'class_name') return listClassesForKey(series, key)
  const parentKey = path.includes('configurations') ? 'configurations' : path.at(-2)
  return parentKey === undefined ? [] : listClassesForKey(series, parentKey)
}

/** Checks whether the key accepts a class name directly, instead of only as `class_name` in a block. */
function acceptsClassName({ series, key, definition }: ValueContext): boolean {
  if (key === 'class_name' || definition?.type === 'String') return true
  const constructors = findClassSchema(series, definition?.type ?? '')?.constructors ?? []
  return constructors.some(parameters => parameters.length === 1 && parameters[0] === 'String')
}

/** Suggests units after the typed number, that of the shipped value first. Without a number, suggests the default. */
function suggestQuantities(
  quantity: QuantityType,
  defaultValue: unknown,
  { series, path, prefix }: ValueContext,
): readonly Suggestion[] {
  const digits = /^\d+/.exec(prefix)?.[0]
  if (digits === undefined)
    return typeof defaultValue === 'string' ? [suggest(defaultValue, 'value', 0, 'default')] : []

  const usual = String(findShippedQuantity(series, path.join('.')) ?? defaultValue).replace(/^\d+/, '')
  const units = listAcceptedQuantityUnits(quantity).toSorted((a, b) => Number(b === usual) - Number(a === usual))
  return units.map((unit, rank) => ({
    ...suggest(`${digits}${unit}`, 'unit', rank),
    detail: unitNames[unit] ?? unit,
  }))
}

/** Suggests values for strings and numbers: the keywords of settings that accept only a few, or else the default. */
function suggestScalars({ key, prefix }: ValueContext, definition: ResolvedSettingSchema): readonly Suggestion[] {
  const defaultValue = definition.property.default
  if (key === 'selected_format') return suggestKeywords(['big', 'bti'], defaultValue)
  if (key === 'require_client_auth') return suggestKeywords(['true', 'false'], undefined)
  if (typeof defaultValue === 'object' || defaultValue === undefined || defaultValue === '') return []
  if (prefix !== '' || definition.renamed || describeSettingDefault(definition, key) === undefined) return []
  return [suggest(String(defaultValue), 'value', 0, 'default')]
}

const unitNames: { readonly [unit: string]: string } = {
  ns: 'nanoseconds',
  us: 'microseconds',
  ms: 'milliseconds',
  s: 'seconds',
  m: 'minutes',
  h: 'hours',
  d: 'days',
  B: 'bytes',
  'B/s': 'bytes per second',
}

function listClassesForKey(series: VersionSeries, key: string): readonly string[] {
  const { bundled } = getSettingsCatalog(series)
  if (key === 'configurations') return (bundled.Memtable$Factory ?? []).map(name => name.replace(/\$?Factory$/, ''))
  if (key === 'default_compaction') return listCompactionStrategies(series)
  return listSuggestedClasses(series, key)
}

/** Suggests names from the workspace. Returns undefined for keys that do not take such names. */
function suggestWorkspaceNames(snapshot: Snapshot, path: string, key: string): readonly Suggestion[] | undefined {
  const owners = findNodesUsingFile(snapshot, path)

  switch (key) {
    case 'hinted_handoff_disabled_datacenters':
    case 'ignore_dcs':
      return findCandidateClusters(snapshot, path).flatMap(cluster =>
        cluster.datacenters.map(({ name }, rank) =>
          suggest(name, 'name', rank, `datacenter in cluster ${cluster.name}`),
        ),
      )
    case 'cluster_name': {
      const otherNodes = snapshot.nodes.filter(node => !owners?.nodes.includes(node))
      const names = new Set(otherNodes.flatMap(node => knownValue(node.clusterName) ?? []))
      return names.size > 0
        ? [...names].map((name, rank) => suggest(name, 'name', rank, 'used by other nodes'))
        : undefined
    }
    case 'seeds':
      return findCandidateClusters(snapshot, path)
        .flatMap(cluster => cluster.nodes)
        .flatMap((node, rank) => {
          const address = findNodeAddress(node)
          return address === undefined
            ? []
            : [suggest(address, 'name', rank, `${node.name} · ${describeNodeLocation(node)}`)]
        })
    case 'listen_address':
    case 'broadcast_address':
    case 'rpc_address':
    case 'broadcast_rpc_address': {
      const addresses = new Set(
        owners?.nodes
          .filter(({ counted }) => counted)
          .flatMap(node => node.knownAddresses.map(address => String(address))) ?? [],
      )
      return [...addresses].map((address, rank) => suggest(address, 'name', rank, owners!.nodes[0]!.name))
    }
    default:
      return undefined
  }
}

/**
 * Returns the file's own cluster. For a node that is alone in its cluster, for example before it has seeds, returns the
 * clusters with the same cluster name, or else all clusters.
 */
function findCandidateClusters(snapshot: Snapshot, path: string): readonly Cluster[] {
  const owners = findNodesUsingFile(snapshot, path)
  const ownCluster = owners?.cluster
  if (ownCluster && ownCluster.nodes.length > 1) return [ownCluster]
  const name = owners?.nodes[0] && knownValue(owners.nodes[0].clusterName)
  const sameName = snapshot.clusters.filter(
    cluster => name !== undefined && cluster.nodes.some(node => knownValue(node.clusterName) === name),
  )
  return sameName.length > 0 ? sameName : snapshot.clusters
}

/** Lists the nodes that a file is likely to resemble, without those that use it. */
export function listOtherNodes(snapshot: Snapshot, path: string): readonly Node[] {
  return findCandidateClusters(snapshot, path).flatMap(({ nodes }) =>
    nodes.filter(({ yaml }) => yaml?.file.path !== path),
  )
}

function findNodeAddress(node: Node): string | undefined {
  return knownValue(node.addresses.effectiveBroadcast) ?? node.knownAddresses[0]
}

/**
 * Returns a comma-separated seed list with two nodes from each datacenter, in different racks if there are several.
 * Returns example addresses if none are known.
 */
export function suggestSeedList(snapshot: Snapshot, path: string): string {
  const [cluster] = [...findCandidateClusters(snapshot, path)].sort((a, b) => b.nodes.length - a.nodes.length)
  const seeds = (cluster?.datacenters ?? []).flatMap(({ racks, nodes }) => {
    const [first, second] = racks
    const chosen = first && second ? [first.nodes[0]!, second.nodes[0]!] : nodes.slice(0, 2)
    return chosen.flatMap(node => findNodeAddress(node) ?? [])
  })
  return seeds.length > 0 ? seeds.join(',') : '10.0.0.1,10.0.0.2'
}
