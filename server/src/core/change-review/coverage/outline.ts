/**
 * Outlines: the content of a file as a tree without comments and formatting, and the differences between two of them.
 * Equal outlines prove that an edit changes nothing.
 */
import { groupBy } from '../../collections/group-by.ts'
import { findLineReplacements } from '../../source/line-diff.ts'
import type { Located, Span } from '../../source/span.ts'

export interface OutlinePart {
  /** Matches the part with its counterpart in the other revision. */
  readonly key: string
  /** Equal for parts with the same meaning. It may contain secrets. */
  readonly content: string
  /** The text of a scalar of YAML. It may be a secret. */
  readonly scalar?: Located<string>
  readonly span: Span
  readonly children?: Outline
  /** The children are the lines of a text, so their keys may be secret. */
  readonly isText?: boolean
}

export interface Outline {
  readonly parts: readonly OutlinePart[]
  readonly isOrdered: boolean
}

/** A part that was added, removed or changed. */
export interface OutlineEdit {
  /** The parts that contain the edit, from the outermost one to the edited part. */
  readonly path: readonly OutlinePart[]
  readonly before?: OutlinePart
  readonly after?: OutlinePart
}

export function createLeafPart(key: string, value: string, span: Span): OutlinePart {
  return { key, content: `${key.length}:${key}${value.length}:${value}`, span }
}

export function createParentPart(key: string, children: Outline, span: Span): OutlinePart {
  const contents = children.parts.map(({ content }) => content)
  return { ...createLeafPart(key, (children.isOrdered ? contents : contents.sort()).join(''), span), children }
}

export function diffOutlines(before: Outline, after: Outline, parents: readonly OutlinePart[] = []): OutlineEdit[] {
  const [removed, added] = after.isOrdered ? findOrderedChanges(before, after) : findUnorderedChanges(before, after)
  const candidates = new Map([...groupBy(removed, ({ key }) => key)].map(([key, parts]) => [key, parts.toReversed()]))
  const edits = added.flatMap((part): OutlineEdit[] => {
    const old = candidates.get(part.key)?.pop()
    const path = [...parents, part]
    if (!old) return [{ path, after: part }]
    const inner = old.children && part.children ? diffOutlines(old.children, part.children, path) : []
    // A part without inner edits has either a new value or a new position.
    return inner.length > 0 ? inner : [{ path, before: old, after: part }]
  })
  return [...edits, ...[...candidates.values()].flat().map(part => ({ path: [...parents, part], before: part }))]
}

type RemovedAndAdded = readonly [readonly OutlinePart[], readonly OutlinePart[]]

function findOrderedChanges(before: Outline, after: Outline): RemovedAndAdded {
  const listContents = ({ parts }: Outline) => parts.map(({ content }) => content)
  const hunks = findLineReplacements(listContents(before), listContents(after))
  return [
    hunks.flatMap(({ from, to }) => before.parts.slice(from, to)),
    hunks.flatMap(({ start, end }) => after.parts.slice(start, end)),
  ]
}

function findUnorderedChanges(before: Outline, after: Outline): RemovedAndAdded {
  return [subtractParts(before.parts, after.parts), subtractParts(after.parts, before.parts)]
}

function subtractParts(parts: readonly OutlinePart[], others: readonly OutlinePart[]): readonly OutlinePart[] {
  const counts = new Map<string, number>()
  for (const { content } of others) counts.set(content, (counts.get(content) ?? 0) + 1)
  return parts.filter(({ content }) => {
    const count = counts.get(content) ?? 0
    counts.set(content, count - 1)
    return count <= 0
  })
}
