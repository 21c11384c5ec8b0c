/** The errors that keep a node from starting. A running node shows them only at its next restart. */

import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { indexNodesByFile, type Node } from '../model/node/node.ts'
import { getSpanKey } from '../source/span.ts'
import type { Finding, RawFinding } from './finding.ts'
import { toSourceSpan } from './map-to-source.ts'

export interface StartupFinding {
  readonly finding: RawFinding
  readonly nodes: readonly Node[]
  /** A baseline hides the finding from `check`. Unlike a suppression, it does not say that the finding is wrong. */
  readonly isBaselined: boolean
  /** It is only unknown whether the nodes start. */
  readonly isExcerpt: boolean
}

/** These rules report statements and commands that a running node refuses. */
const requestRules = ['cql/', 'consistency/', 'repair/', 'replication/', 'syntax/cql-']

const isStartupError = ({ severity, effect, rule, preventsStart }: RawFinding): boolean =>
  severity === 'error' && (preventsStart || (effect === 'refuses' && !requestRules.some(id => rule.startsWith(id))))

/** An excerpt does not show whether its node starts, and suppressing its warning does not show that either. */
export const isAboutExcerpt = ({ rule, preventsStart }: RawFinding): boolean =>
  rule === 'settings/missing-key' && preventsStart === true

interface FindingStages {
  /** Still in each node's rendered files, so that two services of one Compose file can be told apart. */
  readonly unmapped: readonly RawFinding[]
  readonly unsuppressed: readonly RawFinding[]
  readonly reported: readonly Finding[]
}

export function listStartupFindings(
  { unmapped, unsuppressed, reported }: FindingStages,
  allNodes: readonly Node[],
): readonly StartupFinding[] {
  const errors = [...unsuppressed.filter(isStartupError), ...unmapped.filter(isAboutExcerpt)]
  if (errors.length === 0) return []
  const getPlace = ({ rule, span }: RawFinding): string => `${rule} ${getSpanKey(toSourceSpan(span))}`
  const origins = groupBy(unmapped.filter(isStartupError), getPlace)
  const reportedPlaces = new Set(reported.flatMap(({ occurrences }) => occurrences.map(getPlace)))
  return [...groupBy(errors, getPlace)].map(([place, alike]) => ({
    finding: alike[0]!,
    nodes: unique((origins.get(place) ?? alike).flatMap(origin => listAffectedNodes(origin, allNodes))),
    isBaselined: !reportedPlaces.has(place),
    isExcerpt: isAboutExcerpt(alike[0]!),
  }))
}

function listAffectedNodes({ entities, relatedEntities, span }: RawFinding, nodes: readonly Node[]): readonly Node[] {
  const named = [...entities, ...relatedEntities].filter(entity => entity.kind === 'node')
  return named.length > 0 ? named : indexNodesByFile(nodes)(span.file.path)
}
