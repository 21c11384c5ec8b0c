/**
 * The YAML tags that Cassandra's configuration can use, which are the standard ones. Any other tag names a Java class
 * or nothing at all, and is rejected.
 */
import type { YamlProblem } from './yaml-problem.ts'
import type { YamlEntry } from './yaml-tree.ts'

export const knownYamlTagPattern =
  /^(?:!|!!(?:str|int|float|bool|null|seq|map|set|binary|timestamp|omap|pairs|merge)|!<tag:yaml\.org,2002:(?:str|int|float|bool|null|seq|map)>)$/

/** Matches collection tags, which are not allowed on scalars. */
export const collectionTagPattern = /^!!(?:seq|map|set|omap|pairs)$/

/** Returns whether a tag is compatible with a sequence or mapping. */
export function isTagAllowedOnCollection(tag: string, isMapping: boolean): boolean {
  return (
    tag === '!' ||
    (isMapping ? /^!!(?:map|set|omap)$/ : /^!!(?:seq|omap|pairs)$/).test(tag) ||
    !knownYamlTagPattern.test(tag)
  )
}

/**
 * Removes the tag errors of entries that a later duplicate key overrides, because SnakeYAML constructs only the last
 * entry of a key. The problems of the current mapping must be at the end of `problems`.
 */
export function dropOverriddenTagErrors(problems: YamlProblem[], entries: readonly YamlEntry[]): void {
  const [first] = entries
  const startIndex = first ? problems.findLastIndex(({ span }) => span.start < first.span.start) + 1 : problems.length
  if (startIndex === problems.length) return
  const lastByKey = new Map(entries.map(entry => [entry.key.text, entry]))
  const overridden = entries.filter(entry => lastByKey.get(entry.key.text) !== entry)
  if (overridden.length === 0) return
  const isRelevant = ({ kind, span }: YamlProblem) =>
    !/^(?:unknown-tag|collection-tag-on-text)$/.test(kind) ||
    !overridden.some(entry => entry.span.start <= span.start && span.end <= entry.span.end)
  problems.splice(startIndex, problems.length - startIndex, ...problems.slice(startIndex).filter(isRelevant))
}
