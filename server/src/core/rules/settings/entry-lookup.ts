/** Lookup of cassandra.yaml entries by the dotted paths in validation errors, for use in fixes. */

import { memoize } from '../../cache/memoize.ts'
import { findConfigClassProperty, rootConfigClass } from '../../catalog/settings-catalog.ts'
import type { VersionSeries } from '../../catalog/versions/version-series.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import {
  createYamlEntrySearch,
  findYamlEntry,
  type YamlEntry,
  type YamlMapping,
  type YamlNode,
} from '../../syntax/yaml/yaml-tree.ts'

export interface YamlEntryWithSiblings {
  readonly entry: YamlEntry
  /** The keys of the mapping that contains the entry, without the defaults that an image or operator supplies. */
  readonly siblings: readonly string[]
}

const getMappingKeys = memoize((mapping: YamlMapping): readonly string[] =>
  mapping.entries.flatMap(({ key }) => (isDeploymentDefault(key.span) ? [] : key.text)),
)

/**
 * Finds the last entry at a dotted path. A key may itself contain dots.
 *
 * Also searches lists. Their items share one path, so `keySpan` selects among them.
 */
export function findYamlEntryByPath(
  root: YamlMapping | undefined,
  path: string,
  keySpan?: Span,
): YamlEntryWithSiblings | undefined {
  if (!root) return undefined
  const siblings = getMappingKeys(root)
  // A hostile file can have one finding per key, so this lookup must take constant time.
  if (!path.includes('.')) {
    const entry = findYamlEntry(root, path)
    return entry && { entry, siblings }
  }
  for (let i = root.entries.length - 1; i >= 0; i--) {
    const entry = root.entries[i]!
    const key = entry.key.text
    if (key === path) return { entry, siblings }
    if (!path.startsWith(`${key}.`)) continue
    for (const inner of listValueMappings(entry.value)) {
      const match = findYamlEntryByPath(inner, path.slice(key.length + 1), keySpan)
      if (match && matchesKeySpan(match, keySpan)) return match
    }
  }
  return undefined
}

const matchesKeySpan = ({ entry }: YamlEntryWithSiblings, keySpan: Span | undefined) =>
  !keySpan || entry.key.span.start === keySpan.start

function listValueMappings(node: YamlNode | undefined): readonly YamlMapping[] {
  if (node?.kind === 'mapping') return [node]
  if (node?.kind === 'sequence') return node.items.flatMap(item => (item?.kind === 'mapping' ? [item] : []))
  return []
}

/** Lists every mapping in a file, outermost first. */
export function collectYamlMappings(root: YamlNode): readonly YamlMapping[] {
  const mappings: YamlMapping[] = []
  const visit = (node: YamlNode | undefined): void => {
    if (node?.kind === 'mapping') {
      mappings.push(node)
      for (const { value } of node.entries) visit(value)
    } else if (node?.kind === 'sequence') for (const item of node.items) visit(item)
  }
  visit(root)
  return mappings
}

/** Finds the top-level entries whose keys are legacy names in a version series. */
export const findLegacyNameEntries = createYamlEntrySearch(
  ({ key }, series: VersionSeries) => findConfigClassProperty(series, rootConfigClass, key.text)?.renamed !== undefined,
)
