/**
 * Tags that Cassandra's configuration may carry: YAML's own. Any other names a Java class or nothing, and is refused.
 */
import type { YamlProblem } from './yaml-problem.ts'
import type { YamlEntry } from './yaml-tree.ts'

export const knownTagPattern =
  /^(?:!|!!(?:str|int|float|bool|null|seq|map|set|binary|timestamp|omap|pairs|merge)|!<tag:yaml\.org,2002:(?:str|int|float|bool|null|seq|map)>)$/

/** Tags of lists and blocks: no text may carry them. */
export const collectionTagPattern = /^!!(?:seq|map|set|omap|pairs)$/

/** Tags that a list or a block may carry. */
export function isTagAllowedOnCollection(tag: string, isMapping: boolean): boolean {
  return (
    tag === '!' ||
    (isMapping ? /^!!(?:map|set|omap)$/ : /^!!(?:seq|omap|pairs)$/).test(tag) ||
    !knownTagPattern.test(tag)
  )
}

/**
 * Of a key that stands twice SnakeYAML makes the last one alone: what the others would have been, nobody asks. The
 * problems of one block are the last ones.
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
