/** Matches the entries of a baseline that name no finding to the findings whose cluster or node has a new name. */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { getSpanKey } from '../../source/span.ts'
import type { Finding } from '../finding.ts'

/** A name may contain spaces, so only the kind shows where the next one starts. */
const nameStartPattern =
  / (?=(?:cluster|datacenter|rack|node|host|keyspace|table|setting|statement|file|tunnel|peer|prefix|address):)/

/** Returns the findings that the entries cover, and the entries that cover one. */
export function matchRenamedEntries(
  findings: readonly Finding[],
  ids: readonly string[],
  isWithinLimit: (entry: string, finding: Finding) => boolean,
): { readonly covered: ReadonlySet<Finding>; readonly used: readonly string[] } {
  const coveredOccurrences = new Map(findings.map(finding => [finding, new Map<number, readonly string[]>()]))

  for (const [base, entries] of groupBy(ids, id => id.replace(/ \d{1,4}$/, ''))) {
    const [rule = '', ...names] = base.split(nameStartPattern)
    const matches = findings.flatMap(finding => {
      if (!entries.some(entry => isWithinLimit(entry, finding))) return []
      const indexes = finding.aliases.matchFormerEntry({ rule, names })
      return indexes.length > 0 ? { finding, indexes, span: finding.occurrences[indexes[0]!]!.span } : []
    })

    // An entry was written for one place. If it fits more, as in prod and in staging, one of them is new.
    const places = unique(matches.map(({ span }) => getSpanKey(span)))
    const isInOneFile = new Set(matches.map(({ span }) => span.file.path)).size === 1
    const fitsAll = base.includes('*') || places.length <= entries.length
    const known = new Set(fitsAll ? places : places.slice(0, isInOneFile ? entries.length : 0))

    for (const { finding, indexes, span } of matches)
      if (known.has(getSpanKey(span))) for (const index of indexes) coveredOccurrences.get(finding)!.set(index, entries)
  }

  const covered = findings.filter(finding => coveredOccurrences.get(finding)!.size === finding.occurrences.length)
  return {
    covered: new Set(covered),
    used: covered.flatMap(finding => [...coveredOccurrences.get(finding)!.values()].flat()),
  }
}
