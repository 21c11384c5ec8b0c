/** Fields of resources: values by their path, with the places that they stand at. */

import type { Located } from '../../source/span.ts'
import { implicitType, readBoolean } from '../../syntax/yaml/snake-yaml.ts'
import { entryOf, type YamlMapping, type YamlNode, type YamlScalar } from '../../syntax/yaml/yaml-tree.ts'

/** What stands below a path of keys; undefined where a key is missing or has no value. */
export function fieldOf(node: YamlNode | undefined, ...path: readonly string[]): YamlNode | undefined {
  let value = node
  for (const key of path) value = value?.kind === 'mapping' ? entryOf(value, key)?.value : undefined
  return value && isNull(value) ? undefined : value
}

export function blockOf(node: YamlNode | undefined, ...path: readonly string[]): YamlMapping | undefined {
  const value = fieldOf(node, ...path)
  return value?.kind === 'mapping' ? value : undefined
}

export function itemsOf(node: YamlNode | undefined, ...path: readonly string[]): readonly YamlNode[] {
  const value = fieldOf(node, ...path)
  return value?.kind === 'sequence' ? value.items.filter(item => item !== undefined) : []
}

/** A text, number or boolean as it is written, without quotes; the empty text counts as missing. */
export function textOf(node: YamlNode | undefined, ...path: readonly string[]): Located<string> | undefined {
  const value = fieldOf(node, ...path)
  return value?.kind === 'scalar' && value.text !== '' ? { value: value.text, span: value.span } : undefined
}

/** A whole number that is not negative; `unknown` where a placeholder or something else stands. */
export function countOf(
  node: YamlNode | undefined,
  ...path: readonly string[]
): Located<number> | 'unknown' | undefined {
  const value = fieldOf(node, ...path)
  if (!value) return undefined
  if (value.kind !== 'scalar' || !/^\d{1,6}$/.test(value.text)) return 'unknown'
  return { value: Number(value.text), span: value.span }
}

/** `true` or `false`; undefined where nothing says it for certain. */
export function truthOf(node: YamlNode | undefined, ...path: readonly string[]): boolean | undefined {
  const value = fieldOf(node, ...path)
  const isPlain = value?.kind === 'scalar' && value.style === 'plain'
  return isPlain ? (readBoolean(value.text) ?? undefined) : undefined
}

export function isNull(node: YamlNode): boolean {
  return node.kind === 'scalar' && isPlainNull(node)
}

function isPlainNull({ style, tag, text }: YamlScalar): boolean {
  return style === 'plain' && tag === undefined && implicitType(text, 'snake-2') === 'null'
}
