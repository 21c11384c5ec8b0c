/**
 * Removes the findings that the finding about an unfinished copy repeats, such as a duplicate address. It takes over
 * their ids, so that a baseline that lists one of them still covers it.
 */

import { groupBy } from '../../collections/group-by.ts'
import unfinishedCopy from '../../rules/identity/unfinished-copy.ts'
import { findLineAt } from '../../source/line-index.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import type { Span } from '../../source/span.ts'
import type { Finding, RawFinding } from '../finding.ts'

/** A stale name in one setting leaves no doubt about who or where the host is. */
export const isAboutCopy = ({ rule, entities }: Pick<Finding, 'rule' | 'entities'>): boolean =>
  rule === unfinishedCopy.id && entities[0]?.kind !== 'setting'

function identifyLine(rule: string, span: Span): string {
  const { file, start } = resolveOrigin(span)
  return `${rule} ${findLineAt(file, start).line} ${file.path}`
}

/** Creates a test for a finding that one of these findings about copies repeats. */
export function createReplacedTest(findings: readonly RawFinding[]): (finding: RawFinding) => boolean {
  const lines = new Set(listClaims(findings).map(({ line }) => line))
  return ({ rule, span }) => lines.size > 0 && lines.has(identifyLine(rule, span))
}

const listClaims = <F extends RawFinding>(findings: readonly F[]) =>
  findings
    .filter(isAboutCopy)
    .flatMap(copy => (copy.formerFindings ?? []).map(({ rule, span }) => ({ copy, line: identifyLine(rule, span!) })))

export function replaceByCopies(findings: readonly Finding[]): {
  readonly named: readonly Finding[]
  readonly replaced: readonly Finding[]
} {
  const claims = listClaims(findings)
  if (claims.length === 0) return { named: findings, replaced: [] }

  const byLine = groupBy(claims, ({ line }) => line)
  const replacements = findings.flatMap(finding => {
    const claiming = finding.occurrences.map(({ rule, span }) => byLine.get(identifyLine(rule, span)))
    return claiming.every(Boolean) ? claiming.flat().map(claim => ({ copy: claim!.copy, finding })) : []
  })

  const replaced = new Set(replacements.map(({ finding }) => finding))
  const byCopy = groupBy(replacements, ({ copy }) => copy)
  const inheritIds = (copy: Finding): Finding => {
    const formerIds = (): readonly string[] => [
      ...copy.aliases.formerIds(),
      ...byCopy
        .get(copy)!
        .flatMap(({ finding: { id, aliases } }) => [id, ...aliases.occurrenceIds(), ...aliases.formerIds()]),
    ]
    return { ...copy, aliases: { ...copy.aliases, formerIds } }
  }
  const kept = findings.filter(finding => !replaced.has(finding))
  return { named: kept.map(finding => (byCopy.has(finding) ? inheritIds(finding) : finding)), replaced: [...replaced] }
}
