/** Entries of a cassandra.yaml by the dotted path that refusals carry, for fixes. */

import { memo } from '../../cache/memo.ts'
import type { ReleaseLine } from '../../catalog/releases/release-lines.ts'
import { findProperty, topClass } from '../../catalog/settings-catalogue.ts'
import type { Span } from '../../source/span.ts'
import { entryOf, entrySearch, type YamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

export interface FoundEntry {
  readonly entry: YamlEntry
  /** Keys of the same block. */
  readonly siblings: readonly string[]
}

const keysIn = memo((block: YamlMapping): readonly string[] => block.entries.map(({ key }) => key.text))

/**
 * The last entry at a path of keys; a key may hold dots itself. Lists are looked into: their items have one path, and
 * `keySpan` tells which is meant.
 */
export function entryAt(root: YamlMapping | undefined, path: string, keySpan?: Span): FoundEntry | undefined {
  if (!root) return undefined
  const siblings = keysIn(root)
  // A hostile file has as many keys as findings: each is found at once.
  if (!path.includes('.')) {
    const entry = entryOf(root, path)
    return entry && { entry, siblings }
  }
  for (let i = root.entries.length - 1; i >= 0; i--) {
    const entry = root.entries[i]!
    const key = entry.key.text
    if (key === path) return { entry, siblings }
    if (!path.startsWith(`${key}.`)) continue
    for (const inner of mappingsIn(entry.value)) {
      const found = entryAt(inner, path.slice(key.length + 1), keySpan)
      if (found && isAt(found, keySpan)) return found
    }
  }
  return undefined
}

const isAt = ({ entry }: FoundEntry, keySpan: Span | undefined) => !keySpan || entry.key.span.start === keySpan.start

function mappingsIn(node: YamlNode | undefined): readonly YamlMapping[] {
  if (node?.kind === 'mapping') return [node]
  if (node?.kind === 'sequence') return node.items.flatMap(item => (item?.kind === 'mapping' ? [item] : []))
  return []
}

/** Every block of a file, the outermost first. */
export function allMappings(root: YamlNode): readonly YamlMapping[] {
  const found: YamlMapping[] = []
  const visit = (node: YamlNode | undefined): void => {
    if (node?.kind === 'mapping') {
      found.push(node)
      for (const { value } of node.entries) visit(value)
    } else if (node?.kind === 'sequence') for (const item of node.items) visit(item)
  }
  visit(root)
  return found
}

/** Entries at the top of a file whose keys are old names in a line. */
export const entriesWithOldNames = entrySearch(
  ({ key }, line: ReleaseLine) => findProperty(line, topClass, key.text)?.renamed !== undefined,
)
