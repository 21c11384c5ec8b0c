/**
 * Marks the related locations of some rules as places of their findings, such as the file that lacks a [Peer] section.
 * This comes after grouping and baselines, so a further place changes no id and needs no entry of its own.
 */

import type { Finding, FindingOccurrence } from '../../findings/finding.ts'
import { ruleById } from '../../findings/rule-by-id.ts'
import { getSpanKey } from '../../source/span.ts'

export function addRelatedPlaces(finding: Finding): Finding {
  const message = ruleById.get(finding.rule)?.marksRelated
  if (message === undefined) return finding

  // Hosts that are rendered from one template have their places in the same file.
  const places = new Map<string, FindingOccurrence>()
  for (const occurrence of finding.occurrences)
    for (const { span } of occurrence.related)
      if (span.file.path !== occurrence.span.file.path && !places.has(getSpanKey(span)))
        places.set(getSpanKey(span), { ...occurrence, span, related: [{ span: occurrence.span, message }] })

  return { ...finding, occurrences: [...finding.occurrences, ...places.values()] }
}
