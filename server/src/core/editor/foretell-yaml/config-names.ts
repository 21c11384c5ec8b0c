/**
 * The kind of name that each key path of foretell.yaml holds. Lookup, completion, hover and rename all use this one
 * table.
 */

import { createSpan, type Span } from '../../source/span.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export type ProjectConfigNameKind =
  | 'cluster'
  | 'datacenter'
  | 'rack'
  | 'node'
  | 'keyspace'
  | 'rule'
  /** An assertion, whose words can be names of entities. */
  | 'assertion'
  /** The `kind:path` id of the entity that a suppression is limited to, or the last part of that id. */
  | 'entity'

/** Name kinds by key path, where `*` matches any key. If a pattern ends in `*`, the key itself is the name. */
const nameKindsByPattern: Readonly<Record<string, ProjectConfigNameKind>> = {
  'clusters.*': 'cluster',
  'datacenters.*': 'datacenter',
  'nodes.*': 'node',
  'nodes.*.datacenter': 'datacenter',
  'nodes.*.rack': 'rack',
  'nodes.*.cluster': 'cluster',
  'network.links.between': 'datacenter',
  'workloads.keyspace': 'keyspace',
  'workloads.clients': 'datacenter',
  'workloads.failover': 'datacenter',
  'repair.windows.*': 'datacenter',
  assertions: 'assertion',
  'rules.*': 'rule',
  'suppress.rule': 'rule',
  'suppress.entity': 'entity',
}
const blocksKeyedByName = new Set(
  Object.keys(nameKindsByPattern).flatMap(pattern => (pattern.endsWith('.*') ? [pattern.slice(0, -2)] : [])),
)

/** Returns the cluster's name for a key such as `clusters.shop.workloads`, which works like the top-level one. */
export const findClusterScope = ([first, name, key = '']: readonly string[]): string | undefined =>
  first === 'clusters' && ['datacenters', 'workloads', 'assertions'].includes(key) ? name : undefined

/** Converts a key path from the top level (passing through lists) to a pattern, with `*` where any key is allowed. */
export function toConfigKeyPathPattern(keys: readonly string[]): string {
  let pattern = ''
  for (const key of findClusterScope(keys) === undefined ? keys : keys.slice(2))
    pattern = pattern === '' ? key : `${pattern}.${blocksKeyedByName.has(pattern) ? '*' : key}`
  return pattern
}

/** Finds the kind of name at a key pattern. The name is either the key or its value. */
export function findProjectConfigNameKind(pattern: string): ProjectConfigNameKind | undefined {
  return Object.hasOwn(nameKindsByPattern, pattern) ? nameKindsByPattern[pattern] : undefined
}

export interface NameInProjectConfig {
  readonly kind: ProjectConfigNameKind
  readonly text: string
  /** The span without quotes. */
  readonly span: Span
  /** The node whose settings contain the name, if any. */
  readonly nodeName: string | undefined
  /** The cluster whose entry contains the name, if any. */
  readonly scope: string | undefined
}

/** Collects every name in a foretell.yaml, in source order. */
export function collectNamesInProjectConfig(root: YamlMapping | undefined): readonly NameInProjectConfig[] {
  const names: NameInProjectConfig[] = []
  if (root) visitMapping(root, [], names)
  return names
}

function visitMapping({ entries }: YamlMapping, parentKeys: readonly string[], names: NameInProjectConfig[]): void {
  for (const { key, value } of entries) {
    const keys = [...parentKeys, key.text]
    const pattern = toConfigKeyPathPattern(keys)
    if (pattern.endsWith('.*')) addName(key, keys, names)
    if (value) visitNode(value, keys, names)
  }
}

function visitNode(node: YamlNode, keys: readonly string[], names: NameInProjectConfig[]): void {
  if (node.kind === 'mapping') visitMapping(node, keys, names)
  else if (node.kind === 'sequence') {
    for (const item of node.items) if (item) visitNode(item, keys, names)
  } else if (!toConfigKeyPathPattern(keys).endsWith('.*')) addName(node, keys, names)
}

function addName(scalar: YamlScalar, keys: readonly string[], names: NameInProjectConfig[]): void {
  const kind = findProjectConfigNameKind(toConfigKeyPathPattern(keys))
  if (!kind || scalar.placeholder) return
  const nodeName = keys[0] === 'nodes' && keys.length > 2 ? keys[1] : undefined
  names.push({ kind, text: scalar.text, span: getUnquotedScalarSpan(scalar), nodeName, scope: findClusterScope(keys) })
}

export function getUnquotedScalarSpan({ style, span: { file, start, end }, span }: YamlScalar): Span {
  return style.endsWith('quoted') && end - start >= 2 ? createSpan(file, start + 1, end - 1) : span
}
