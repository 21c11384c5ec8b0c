/**
 * The way back from an edit that leaves the nodes of a datacenter with different values. Where they differed before,
 * the other nodes show no slip, so the committed value is the only evidence, and a new value gets a finding.
 */

import { lazy } from '../../cache/memoize.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { groupBy } from '../../collections/group-by.ts'
import { createFinding } from '../../findings/create-finding.ts'
import { type Finding, isErrorOrWarning, type RawFinding } from '../../findings/finding.ts'
import { text } from '../../format/text.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import newDifference from '../../rules/change/new-difference.ts'
import { findVariablePart, heapKey, narrowToVariable } from '../../rules/shared/choices.ts'
import { nameNode } from '../../rules/shared/node-messages.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanKey, type Span } from '../../source/span.ts'
import { runNodeRules } from '../../workspace/checks/check-subjects.ts'
import { compareByLocation } from '../../workspace/checks/finding-order.ts'
import type { RevisionComparison } from '../../workspace/revisions/compare-revisions.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { type EditedValue, listEditedValues } from './edited-values.ts'

/** One edited value in the user's files, which may reach several nodes. */
export interface WayBack {
  readonly key: string
  readonly span: Span
  /** The lines that go back with it, such as the -Xms of a heap. */
  readonly otherSpans: readonly Span[]
  /** The nodes of its datacenter had different values before the edit. */
  readonly hasDiffered: boolean
  /** It has the finding `change/new-difference`, or another one in its place. */
  readonly isNewDifference: boolean
  /** Its fix restores the committed value. It has none if that may do harm. */
  readonly getFinding: () => Finding | undefined
}

interface WeighedValue extends EditedValue, Pick<WayBack, 'hasDiffered' | 'isNewDifference'> {
  /** All nodes of its datacenter end with the same value. */
  readonly isRollOut: boolean
}

/** Returns the ways back, and the findings of the comparison together with those about new differences. */
export function addWaysBack(
  { comparison, added, finalize }: RevisionComparison,
  base: Snapshot,
): { readonly added: readonly Finding[]; readonly waysBack: readonly WayBack[] } {
  const values = comparison.clusters.flatMap(({ nodes }) =>
    [...groupBy(nodes, ({ after }) => getNodeDatacenter(after)).values()].flatMap(weighValues),
  )
  const lines = [...groupBy(values, ({ span }) => getSpanKey(locate(span))).values()].filter(alike =>
    alike.some(({ isRollOut }) => !isRollOut),
  )
  const report = (some: readonly EditedValue[]) => finalize(some.map(value => reportValue(value, base)))

  const waysBack = lines.map(alike => ({
    key: alike[0]!.key,
    span: locate(alike[0]!.span),
    otherSpans: alike[0]!.otherSpans?.map(locate) ?? [],
    hasDiffered: alike.some(({ hasDiffered }) => hasDiffered),
    isNewDifference: alike.some(({ isNewDifference }) => isNewDifference),
    getFinding: lazy(() => report(alike)[0]),
  }))

  // A change that has another finding gets no second one.
  const others = added.flatMap(({ occurrences }) => occurrences).filter(({ severity }) => severity !== 'hint')
  const reported = new Set(others.flatMap(listMarkedLines))
  const isReported = ({ span }: EditedValue) => listLines(span).some(line => reported.has(line))
  const unreported = lines.filter((alike, index) => waysBack[index]!.isNewDifference && !alike.some(isReported)).flat()

  if (unreported.length === 0) return { added, waysBack }
  return { added: [...added, ...report(unreported)].sort((a, b) => compareByLocation(a, b)), waysBack }
}

const locate = (span: Span): Span => resolveOrigin(findVariablePart(span))

/** Identifies each line of a value in the user's files. A list has several. */
function listLines(value: Span): readonly string[] {
  const { file, start, end, isAnchor } = locate(value)
  const [first, last] = [offsetToPosition(file, start).line, offsetToPosition(file, Math.max(start, end - 1)).line]
  return isAnchor ? [] : Array.from({ length: last - first + 1 }, (_, index) => `${first + index} ${file.path}`)
}

const listMarkedLines = ({ span, sharedBy = [] }: RawFinding): readonly string[] =>
  [span, ...sharedBy.map(line => line.span)].flatMap(listLines)

/** Compares each edited value with those that the nodes of one datacenter had. */
function weighValues(pairs: readonly BeforeAfter<Node>[]): readonly WeighedValue[] {
  return [...groupBy(pairs.flatMap(listEditedValues), ({ id }) => id).values()].flatMap(edited => {
    const { key, read } = edited[0]!
    const known = pairs.filter(pair => (read(pair.before) ?? read(pair.after)) !== undefined)
    const had = new Set(known.map(pair => read(pair.before)))
    const isRollOut = new Set(known.map(pair => read(pair.after))).size <= 1
    const hasDiffered = had.size > 1

    // A port or a keystore that no two nodes shared belongs to its node, as an address does.
    const mustDiffer = had.size === known.length && /port$|(?:key|trust)store/i.test(key)

    // Where all agreed, the rules of drift see the edit, but they have no fix for a heap.
    const isWatched = !isRollOut && (key === heapKey || (hasDiffered && !mustDiffer))
    const isNew = ({ pair }: EditedValue) => isWatched && !had.has(read(pair.after))
    return edited.map(value => ({ ...value, isRollOut, hasDiffered, isNewDifference: isNew(value) }))
  })
}

function reportValue(value: EditedValue, base: Snapshot): RawFinding {
  const { pair, key, entity, before, after } = value
  const name = key === heapKey ? 'the heap size' : key
  const change = before === undefined ? `sets ${name} to ${after}` : `changes ${name} from ${before} to ${after}`

  const edits = wasFaulty(value, base) ? [] : value.restore().map(narrowToVariable)
  const title = value.committedSpan ? `Change ${name} back to ${before}` : `Remove ${name} again`

  const violation = {
    span: findVariablePart(value.span),
    headline: `This edit ${change}, a value that no node of the datacenter had`,
    detail: text`This affects ${nameNode(pair.after)}.`,
    help: edits.length > 0 ? 'Unless that is intended, restore the old value' : 'Check that the new value is intended',
    entities: [entity],
    relatedEntities: [pair.after],
    fixes: () => (edits.length > 0 ? [{ title, safe: false, edits }] : []),
  }
  return createFinding(newDifference, violation, [])
}

/** Checks for an error or a warning about the committed value. The rules of its node also show what is dismissed. */
function wasFaulty({ pair, key, committedSpan }: EditedValue, base: Snapshot): boolean {
  const lines = committedSpan ? listLines(committedSpan) : []
  const isAboutValue = (finding: RawFinding) =>
    finding.entities.some(entity => entity.kind === 'setting' && entity.name === key) ||
    listMarkedLines(finding).some(line => lines.includes(line))

  // foretell.yaml may have raised the info about a choice.
  const findings = [
    ...runNodeRules(pair.before),
    ...(committedSpan ? base.getFileFindings(locate(committedSpan).file.path) : []),
  ]
  return findings.some(finding => isErrorOrWarning(finding) && !finding.choice && isAboutValue(finding))
}
