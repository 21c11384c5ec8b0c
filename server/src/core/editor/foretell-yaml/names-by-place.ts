/**
 * Which kind of name stands where in foretell.yaml: one table, by which names are found, completed, explained and
 * renamed.
 */

import { createSpan, type Span } from '../../source/span.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export type ConfigNameKind =
  | 'cluster'
  | 'datacenter'
  | 'rack'
  | 'node'
  | 'keyspace'
  | 'rule'
  /** A promise, which names things with its words. */
  | 'promise'
  /** `kind:path` of the thing that a suppression is limited to, or its last part. */
  | 'entity'

/** By keys from the top; a star is any key. Of keys with a star at the end the key itself is the name. */
const nameKindsByPattern: Readonly<Record<string, ConfigNameKind>> = {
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
  assertions: 'promise',
  'rules.*': 'rule',
  'suppress.rule': 'rule',
  'suppress.entity': 'entity',
}
const blocksKeyedByName = new Set(
  Object.keys(nameKindsByPattern).flatMap(pattern => (pattern.endsWith('.*') ? [pattern.slice(0, -2)] : [])),
)

/** Keys from the top, lists passed through, with a star where any key may stand. */
export function toKeyPattern(keys: readonly string[]): string {
  let pattern = ''
  for (const key of keys) pattern = pattern === '' ? key : `${pattern}.${blocksKeyedByName.has(pattern) ? '*' : key}`
  return pattern
}

/** What is named at a place: by a key, or by the value behind it. */
export function findNameKind(pattern: string): ConfigNameKind | undefined {
  return Object.hasOwn(nameKindsByPattern, pattern) ? nameKindsByPattern[pattern] : undefined
}

export interface ConfigName {
  readonly kind: ConfigNameKind
  readonly text: string
  /** Without quotes. */
  readonly span: Span
  /** The node whose settings it stands in, when there is one. */
  readonly nodeName: string | undefined
}

/** Every name in a foretell.yaml, in order. */
export function collectConfigNames(root: YamlMapping | undefined): readonly ConfigName[] {
  const names: ConfigName[] = []
  if (root) visitMapping(root, [], names)
  return names
}

function visitMapping({ entries }: YamlMapping, parentKeys: readonly string[], names: ConfigName[]): void {
  for (const { key, value } of entries) {
    const keys = [...parentKeys, key.text]
    const pattern = toKeyPattern(keys)
    if (pattern.endsWith('.*')) addName(key, keys, names)
    if (value) visitNode(value, keys, names)
  }
}

function visitNode(node: YamlNode, keys: readonly string[], names: ConfigName[]): void {
  if (node.kind === 'mapping') visitMapping(node, keys, names)
  else if (node.kind === 'sequence') {
    for (const item of node.items) if (item) visitNode(item, keys, names)
  } else if (!toKeyPattern(keys).endsWith('.*')) addName(node, keys, names)
}

function addName(scalar: YamlScalar, keys: readonly string[], names: ConfigName[]): void {
  const kind = findNameKind(toKeyPattern(keys))
  if (!kind || scalar.placeholder) return
  const nodeName = keys[0] === 'nodes' && keys.length > 2 ? keys[1] : undefined
  names.push({ kind, text: scalar.text, span: getUnquotedScalarSpan(scalar), nodeName })
}

export function getUnquotedScalarSpan({ style, span: { file, start, end }, span }: YamlScalar): Span {
  return style.endsWith('quoted') && end - start >= 2 ? createSpan(file, start + 1, end - 1) : span
}
