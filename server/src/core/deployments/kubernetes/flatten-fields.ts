/** Flattens a part of a manifest into its scalars, so that two revisions can be compared field by field. */

import { memoize } from '../../cache/memoize.ts'
import { omitUndefined } from '../../collections/omit-undefined.ts'
import type { Span } from '../../source/span.ts'
import type { YamlNode } from '../../syntax/yaml/yaml-tree.ts'
import type { ManifestField } from '../runtime-facts.ts'
import { parseKubernetesQuantity } from './quantities.ts'
import { isNullYamlNode } from './resource-fields.ts'

export type FlatField = readonly [path: string, field: ManifestField]

/** Lists the scalars under a node by their dotted paths, starting with `path`. List items are numbered from 0. */
export function flattenManifestFields(node: YamlNode | undefined, path = ''): readonly FlatField[] {
  if (!node || isNullYamlNode(node)) return []
  if (node.kind === 'scalar') {
    const bytes = path.endsWith('.storage') ? parseKubernetesQuantity(node.text) : undefined
    return [[path, { value: node.text, span: node.span, ...omitUndefined({ bytes }) }]]
  }
  const children =
    node.kind === 'mapping'
      ? node.entries.map(({ key, value }) => [path === '' ? key.text : `${path}.${key.text}`, value] as const)
      : node.items.map((item, index) => [`${path}[${index}]`, item] as const)
  return children.flatMap(([childPath, child]) => flattenManifestFields(child, childPath))
}

/** Like `flattenManifestFields`, but without the values, which may be secret. */
export const locateFields = memoize(
  (node: YamlNode): ReadonlyMap<string, Span> =>
    new Map(flattenManifestFields(node).map(([path, { span }]) => [path, span])),
)
