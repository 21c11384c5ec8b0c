/**
 * Which kind of name stands where in foretell.yaml: one table, by which names are found, completed, explained and
 * renamed.
 */

import { type Span, spanOf } from '../../source/span.ts'
import type { YamlMapping, YamlNode, YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

export type ForetellName =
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
const names: Readonly<Record<string, ForetellName>> = {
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
const blocksOfNames = new Set(Object.keys(names).flatMap(place => (place.endsWith('.*') ? [place.slice(0, -2)] : [])))

/** Keys from the top, lists passed through, with a star where any key may stand. */
export function placeOf(keys: readonly string[]): string {
  let place = ''
  for (const key of keys) place = place === '' ? key : `${place}.${blocksOfNames.has(place) ? '*' : key}`
  return place
}

/** What is named at a place: by a key, or by the value behind it. */
export function nameAt(place: string): ForetellName | undefined {
  return Object.hasOwn(names, place) ? names[place] : undefined
}

export interface NameInYaml {
  readonly kind: ForetellName
  readonly text: string
  /** Without quotes. */
  readonly span: Span
  /** The node whose settings it stands in, when there is one. */
  readonly ofNode: string | undefined
}

/** Every name in a foretell.yaml, in order. */
export function namesInYaml(root: YamlMapping | undefined): readonly NameInYaml[] {
  const found: NameInYaml[] = []
  if (root) visitMapping(root, [], found)
  return found
}

function visitMapping({ entries }: YamlMapping, above: readonly string[], found: NameInYaml[]): void {
  for (const { key, value } of entries) {
    const keys = [...above, key.text]
    const place = placeOf(keys)
    if (place.endsWith('.*')) add(key, keys, found)
    if (value) visitNode(value, keys, found)
  }
}

function visitNode(node: YamlNode, keys: readonly string[], found: NameInYaml[]): void {
  if (node.kind === 'mapping') visitMapping(node, keys, found)
  else if (node.kind === 'sequence') {
    for (const item of node.items) if (item) visitNode(item, keys, found)
  } else if (!placeOf(keys).endsWith('.*')) add(node, keys, found)
}

function add(scalar: YamlScalar, keys: readonly string[], found: NameInYaml[]): void {
  const kind = nameAt(placeOf(keys))
  if (!kind || scalar.placeholder) return
  const ofNode = keys[0] === 'nodes' && keys.length > 2 ? keys[1] : undefined
  found.push({ kind, text: scalar.text, span: withoutQuotes(scalar), ofNode })
}

export function withoutQuotes({ style, span: { file, start, end }, span }: YamlScalar): Span {
  return style.endsWith('quoted') && end - start >= 2 ? spanOf(file, start + 1, end - 1) : span
}
