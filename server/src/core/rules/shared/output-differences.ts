/** Shows all differences from found output as one warning. Each stays a finding, so a baseline hides no later one. */

import type { Cluster, OutputDifference } from '../../model/cluster/cluster.ts'
import { listDisputes } from '../../model/observed/differences.ts'
import { describeDifference, describeMismatch } from '../../simulation/wording/difference-messages.ts'
import { toAnchorSpan } from '../../source/span.ts'
import type { SharedRoot, Violation } from '../rule.ts'

const help = 'If these changes are deployed, save the output again. If not, finish them or correct your files'

/** Returns undefined unless found output differs. A violation with this root and no `items` only follows from that. */
export function findDisputeRoot(cluster: Cluster): SharedRoot | undefined {
  const disputes = listDisputes(cluster)
  if (!disputes[0]) return undefined
  const wording = { headline: describeMismatch(disputes), help }
  const { span } = disputes[0]
  return {
    key: `output ${cluster.name}`,
    span: toAnchorSpan({ ...span, end: span.start + span.file.text.slice(span.start, span.end).search(/\r?\n|$/) }),
    wording,
    items: [],
  }
}

/** `drift` is what a difference from present output means. Found output may be the wrong side, so it gets no fix. */
export function reportDifference(cluster: Cluster, difference: OutputDifference, drift: Violation): Violation {
  const sentence = describeDifference(difference)
  const violation = { ...drift, cause: sentence }
  if (!difference.isFound) return violation

  const { fixes: _, ...withoutFixes } = violation
  return {
    ...withoutFixes,
    headline: sentence.slice(0, -1),
    detail: undefined,
    help,
    root: { ...findDisputeRoot(cluster)!, items: [sentence] },
  }
}
