/**
 * One line of a client gives one finding of a rule, however many keyspaces, datacenters and clusters it affects. The
 * findings that it stands for keep their ids, so baselines and `diff` work on those.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { severities } from '../../rules/rule.ts'
import { offsetToPosition } from '../../source/line-index.ts'
import type { Finding } from '../finding.ts'
import { addDetail } from '../revise-finding.ts'

/** `isClientFile` is true for a finding in source code, client settings or a deployment. */
export function mergeClientLines(
  findings: readonly Finding[],
  isClientFile: (finding: Finding) => boolean,
): readonly Finding[] {
  const isAboutRequests = ({ entities: [subject], restsOn }: Finding) =>
    subject?.kind === 'keyspace' || subject?.kind === 'use' || (restsOn !== undefined && 'profiles' in restsOn)
  const getKey = ({ rule, occurrences }: Finding) =>
    [
      rule,
      ...occurrences.map(({ span: { file, start } }) => `${offsetToPosition(file, start).line} ${file.path}`),
    ].join('\n')
  const groups = groupBy(findings, finding =>
    isAboutRequests(finding) && isClientFile(finding) ? getKey(finding) : finding,
  )
  return [...groups.values()].map(joinParts)
}

function joinParts(parts: readonly Finding[]): Finding {
  const [first, ...others] = parts.toSorted((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity))
  if (others.length === 0) return first!
  const further = unique(others.map(({ headline }) => headline)).filter(headline => headline !== first!.headline)
  const headline = further.length > 0 ? `${first!.headline} (and ${further.length} similar)` : first!.headline
  const list =
    further.length > 0 &&
    `The same line causes: ${further.slice(0, 12).join('; ')}${further.length > 12 ? '; and more' : ''}.`
  const wording = { headline, ...addDetail(first!, list) }
  const [own, ...elsewhere] = first!.occurrences
  return {
    ...first!,
    ...wording,
    occurrences: [{ ...own, ...wording }, ...elsewhere],
    names: () => unique(parts.flatMap(part => part.names())),
    parts,
  }
}

export const listParts = (findings: readonly Finding[]): readonly Finding[] =>
  findings.flatMap(finding => finding.parts ?? finding)

/** Returns the findings with only these of their parts. */
export function keepParts(findings: readonly Finding[], kept: readonly Finding[]): readonly Finding[] {
  const keptSet = new Set(kept)
  return findings.flatMap(finding => {
    const all = listParts([finding])
    const parts = all.filter(part => keptSet.has(part))
    if (parts.length === all.length) return finding
    return parts.length === 0 ? [] : joinParts(parts)
  })
}
