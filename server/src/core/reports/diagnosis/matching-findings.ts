/** Selects the findings that bear on an error: by the rules of its causes, by its words, and by its kind. */

import type { Finding, FindingOccurrence } from '../../findings/finding.ts'
import { getRuleGroup } from '../../help/documentation-url.ts'
import type { ErrorKind } from '../../help/errors/known-error.ts'
import type { ErrorReading } from '../../help/errors/recognize-error.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import { stateHarms } from '../../workspace/fix-harms/state-harms.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import {
  concernsOtherDriver,
  concernsOtherKeyspace,
  concernsOtherNode,
  concernsOtherSetting,
  concernsOtherTable,
  getEntityName,
  listEntities,
} from './finding-subjects.ts'
import { type LineScorer, namedScore } from './message-words.ts'

export interface MatchingFindings {
  /** Those that can cause the error, the most likely one first. */
  readonly causing: readonly FindingOccurrence[]
  /** The remaining ones that cause errors of the same kind, such as all that stop a node. */
  readonly ofKind: readonly FindingOccurrence[]
  /** The remaining errors and warnings about something that the message names. */
  readonly named: readonly FindingOccurrence[]
}

export interface FindingQuery {
  readonly error: ErrorReading
  /** The rules of the causes that remain, in order. */
  readonly causeRules: readonly string[]
  /** If there are any, findings about other keyspaces are left out. */
  readonly keyspaces: readonly string[]
  readonly score: LineScorer
}

export function matchFindings(snapshot: Snapshot, query: FindingQuery): MatchingFindings {
  const { error, causeRules, keyspaces, score } = query
  const rules = [...causeRules, ...error.relatedRules.map(({ id }) => id)]

  // Each finding is represented by the occurrence that shares the most words with the message. Its `position` is the
  // place of its rule among the rules that can cause the error, or -1.
  const matches = listFindings(snapshot, error)
    .flatMap(finding => {
      const isOfKind = kindFilters[error.kind]?.(finding, snapshot) ?? false
      const scored = finding.occurrences
        .filter(
          occurrence =>
            !concernsOtherKeyspace(occurrence, keyspaces) &&
            !concernsOtherDriver(occurrence, snapshot, error) &&
            !concernsOtherTable(occurrence, error),
        )
        .map(occurrence => {
          const { file, start } = occurrence.span
          const points = score(file, offsetToPosition(file, start).line, [
            ...listEntities(occurrence).flatMap(getEntityName),
            ...(error.kind === 'query' ? [occurrence.headline] : []),
          ])
          // It may still stop another node, or stop this one next.
          const isElsewhere =
            concernsOtherNode(occurrence, snapshot, error) ||
            (points < namedScore && concernsOtherSetting(occurrence, error))
          return { occurrence, points: isElsewhere ? -1 : points }
        })

      const [best] = scored.sort((a, b) => b.points - a.points)
      if (!best) return []
      const position = best.points < 0 ? -1 : findPosition(best.occurrence, rules, error)
      return { ...best, isOfKind, isNamed: best.points >= namedScore, position }
    })
    .filter(({ isOfKind, isNamed, position }) => isOfKind || isNamed || position >= 0)
    // Sorting is stable, so the order of the rules only decides between findings with equal points.
    .sort((a, b) => Number(a.position < 0) - Number(b.position < 0) || a.position - b.position)
    .sort((a, b) => b.points - a.points)

  // A finding is a cause if its rule is known to be one. So is a finding that the message names, if it leads to errors
  // of this kind, or if it is an error itself and little is known about the message. For a mistake in a query whose
  // message is in the error tables, only `findPosition` decides.
  const causing = matches.filter(
    ({ occurrence, isOfKind, isNamed, position }) =>
      position >= 0 ||
      (isNamed &&
        !(occurrence.query && error.source === 'table') &&
        (isOfKind ||
          ((error.kind === 'unknown' || (error.kind === 'query' && error.source !== 'table')) &&
            occurrence.severity === 'error'))),
  )

  const rest = matches.filter(match => !causing.includes(match))
  const toFindings = (list: typeof matches) => list.map(({ occurrence }) => occurrence)
  return {
    causing: toFindings(causing),
    ofKind: toFindings(rest.filter(({ isOfKind }) => isOfKind)),
    named: toFindings(rest.filter(({ occurrence, isOfKind }) => !isOfKind && isSerious(occurrence))),
  }
}

/** A refused start shows what the node has stored, so the fix that restores it needs no condition. */
function listFindings({ findings }: Snapshot, { facts: { mismatch } }: ErrorReading): readonly Finding[] {
  if (!mismatch) return findings
  return findings.map(finding =>
    stateHarms(
      finding,
      harm =>
        harm.kind !== 'changes-stored-value' || harm.value !== mismatch.stored || harm.stored !== mismatch.configured,
    ),
  )
}

/** One rule reports many kinds of mistake in a query, so there the kind decides. */
function findPosition({ rule, query }: FindingOccurrence, rules: readonly string[], error: ErrorReading): number {
  if (!query || error.source !== 'table') return rules.indexOf(rule)
  const isCause = error.causes.some(({ queryErrors }) => queryErrors?.some(start => query.kind.startsWith(start)))
  return isCause ? 0 : -1
}

const isSerious = ({ severity }: FindingOccurrence): boolean => severity === 'error' || severity === 'warning'

const isInGroup = ({ rule }: Finding, ...groups: readonly string[]): boolean => groups.includes(getRuleGroup(rule))

const getFileKind = ({ span }: Finding, snapshot: Snapshot): string => snapshot.findFile(span.file.path)?.kind ?? ''

const kindFilters: { readonly [K in ErrorKind]?: (finding: Finding, snapshot: Snapshot) => boolean } = {
  startup: (finding, snapshot) =>
    finding.effect === 'refuses' &&
    !isInGroup(finding, 'client', 'consistency', 'cql', 'repair', 'replication', 'wireguard') &&
    !['cql', 'wireguard', 'foretell-yaml'].includes(getFileKind(finding, snapshot)),
  client: finding => isSerious(finding) && isInGroup(finding, 'client'),
  query: (finding, snapshot) =>
    (finding.severity === 'error' && (isInGroup(finding, 'cql') || finding.rule === 'client/query-rejected')) ||
    (getFileKind(finding, snapshot) === 'cql' && finding.effect === 'refuses') ||
    finding.rule === 'cql/name-not-created' ||
    finding.rule === 'cql/script-sent-wrongly',
  wireguard: (finding, snapshot) =>
    finding.severity === 'error' &&
    (isInGroup(finding, 'wireguard', 'mesh', 'mtu') || getFileKind(finding, snapshot) === 'wireguard'),
}
