/** Reads the fields of Kubernetes resources by key path, together with their spans. */

import type { Located } from '../../source/span.ts'
import { parseYamlBoolean, resolveImplicitType } from '../../syntax/yaml/snake-yaml.ts'
import { findYamlEntry, type YamlMapping, type YamlNode, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

/** Finds the node at a key path. Returns undefined if a key is missing or has no value. */
export function findManifestField(node: YamlNode | undefined, ...path: readonly string[]): YamlNode | undefined {
  let value = node
  for (const key of path) value = value?.kind === 'mapping' ? findYamlEntry(value, key)?.value : undefined
  return value && isNullYamlNode(value) ? undefined : value
}

export function findManifestMapping(node: YamlNode | undefined, ...path: readonly string[]): YamlMapping | undefined {
  const value = findManifestField(node, ...path)
  return value?.kind === 'mapping' ? value : undefined
}

export function readKubernetesListField(node: YamlNode | undefined, ...path: readonly string[]): readonly YamlNode[] {
  const value = findManifestField(node, ...path)
  return value?.kind === 'sequence' ? value.items.filter(item => item !== undefined) : []
}

/** Reads a string, number or boolean as written, without quotes. An empty string counts as missing. */
export function readManifestString(
  node: YamlNode | undefined,
  ...path: readonly string[]
): Located<string> | undefined {
  const value = findManifestField(node, ...path)
  return value?.kind === 'scalar' && value.text !== '' ? { value: value.text, span: value.span } : undefined
}

/** Reads a non-negative integer. Returns `unknown` for a placeholder or any other value. */
export function readManifestCount(
  node: YamlNode | undefined,
  ...path: readonly string[]
): Located<number> | 'unknown' | undefined {
  const value = findManifestField(node, ...path)
  if (!value) return undefined
  if (value.kind !== 'scalar' || !/^\d{1,15}$/.test(value.text)) return 'unknown'
  return { value: Number(value.text), span: value.span }
}

/** Reads a boolean. Returns undefined unless the value is certainly `true` or `false`. */
export function readManifestBoolean(node: YamlNode | undefined, ...path: readonly string[]): boolean | undefined {
  const value = findManifestField(node, ...path)
  const isPlain = value?.kind === 'scalar' && value.style === 'plain'
  return isPlain ? (parseYamlBoolean(value.text) ?? undefined) : undefined
}

export function isNullYamlNode(node: YamlNode): boolean {
  return node.kind === 'scalar' && isPlainNull(node)
}

function isPlainNull({ style, tag, text }: YamlScalar): boolean {
  return style === 'plain' && tag === undefined && resolveImplicitType(text, 'snake-2') === 'null'
}
