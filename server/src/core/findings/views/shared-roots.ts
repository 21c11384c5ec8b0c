/**
 * Shows the findings that name one root as one problem, on that root. An RF of 2 fails each of its clients, and a new
 * host is missing in the file of each peer. Formats for programs still list every finding and location.
 */

import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { severities } from '../../rules/rule.ts'
import { resolveOrigin } from '../../source/rendered-file.ts'
import { getSpanKey } from '../../source/span.ts'
import { propose } from '../advice.ts'
import type { Finding } from '../finding.ts'
import { addDetail } from '../revise-finding.ts'
import { sanitizeMessage } from '../sanitize-message.ts'

/** An editor lists each related location in the hover, above the help. */
const maxRelated = 3

export function foldSharedRoots(findings: readonly Finding[]): readonly Finding[] {
  const getKey = (finding: Finding): string | Finding => {
    const { rule, root, occurrences } = finding
    if (root?.items) return root.items.length > 0 ? root.key : finding
    return root && occurrences.every(other => other.root?.key === root.key) ? `${rule} ${root.key}` : finding
  }
  return [...groupBy(findings, getKey)].map(([key, group]) => (typeof key === 'string' ? showAtRoot(group) : key))
}

function showAtRoot(group: readonly Finding[]): Finding {
  const findLocated = ({ occurrences }: Finding) => occurrences.find(({ locatesCause }) => locatesCause)
  const [lead, ...others] = group.toSorted(
    (a, b) =>
      severities.indexOf(a.severity) - severities.indexOf(b.severity) ||
      Number(!findLocated(a)) - Number(!findLocated(b)),
  ) as [Finding, ...Finding[]]

  const located = findLocated(lead)
  const occurrence = located ?? lead.occurrences[0]
  const { span, wording } = lead.root!
  const further = wording ? [] : unique(others.map(({ headline }) => headline)).filter(text => text !== lead.headline)
  const links = [lead, ...others].flatMap(finding => findLocated(finding)?.related ?? [])

  const items = lead.root!.items && group.flatMap(({ root }) => root!.items!).map(sanitizeMessage)

  const place = {
    ...(items && { root: { ...lead.root!, items } }),
    span: located?.span ?? resolveOrigin(span),
    headline: wording ? sanitizeMessage(wording.headline) : lead.headline,
    ...addDetail(lead, items?.join(' ') ?? (further.length > 0 && `Also: ${further.join('; ')}.`)),
    related: [...new Map(links.map(link => [`${getSpanKey(link.span)} ${link.message}`, link])).values()].slice(
      0,
      Math.max(maxRelated, located?.related.length ?? 0),
    ),
    advice: (wording ? propose(lead, 'root', { text: sanitizeMessage(wording.help) }) : lead).advice,
    fixes: occurrence.fixes,
  }

  const consequences = group.flatMap(finding => finding.consequences ?? [])
  return {
    ...lead,
    ...place,
    occurrences: [{ ...occurrence, ...place }],
    ...(consequences.length > 0 && { consequences }),
  }
}
