/** The warning about faults, which stands above every OK and among the reasons of a refusal. */

import { unique } from '../../collections/lists.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Fault } from '../../model/fault.ts'
import { toOneBasedRange } from '../../source/one-based-range.ts'
import { type ClusterFault, listUnstartableHosts } from '../verdict/cluster-faults.ts'

export const locateFault = ({ span }: Fault): string => `${span.file.path}:${toOneBasedRange(span).start.line}`

export const blameFault = (fault: Fault): string => `${locateFault(fault)} has a problem that can make requests fail`

export const offerSuppression = ({ rule }: Fault): string => `If the finding is wrong, suppress ${rule}`

export interface FaultText {
  /** The fault that the text quotes. */
  readonly first: ClusterFault
  readonly says: string
}

/** Returns one text for the nodes that will not start, and one for all other faults, as far as there are any. */
export function describeFaults(faults: readonly ClusterFault[]): readonly FaultText[] {
  const stopping = faults.filter(({ unstartable }) => unstartable.length > 0)
  const others = faults.filter(({ unstartable }) => unstartable.length === 0)
  const inEffectFirst = others.toSorted((a, b) => Number(b.isInEffect) - Number(a.isInEffect))
  return [stopping, inEffectFirst].flatMap(group => (group[0] ? { first: group[0], says: describeAlike(group) } : []))
}

/** A few words without a period, for a place that has no room for the warning. */
export function summarizeFaults(faults: readonly ClusterFault[]): string {
  const nodes = listUnstartableHosts(faults)
  return nodes.length > 0 ? msg`${nodes} will not start again` : `${locateFault(faults[0]!)} has a problem`
}

/** A refusal also says the way out, and whether that is enough. */
export const describeRefusals = (faults: readonly ClusterFault[]): readonly string[] =>
  describeFaults(faults).map(({ first, says }) =>
    joinSentences(
      says,
      `${offerSuppression(first)}.`,
      first.isInUnreadFile && 'The check will still fail until that file is fully analyzed.',
    ),
  )

function describeAlike(faults: readonly ClusterFault[]): string {
  const nodes = unique(faults.flatMap(({ unstartable }) => unstartable))
  return nodes.length > 0
    ? quoteFaults(msg`[Node|Nodes] ${nodes} will not start again.`, faults, 'error')
    : quoteFaults(describeEffect(faults[0]!), faults, 'problem')
}

export const describeMeshFaults = (faults: readonly Fault[]): string =>
  quoteFaults('The files have a problem that can break a tunnel.', faults, 'problem')

function quoteFaults(effect: string, faults: readonly Fault[], noun: string): string {
  const first = faults[0]!
  const count = unique(faults.map(fault => `${fault.rule} ${locateFault(fault)}`)).length - 1
  return joinSentences(
    effect,
    `${locateFault(first)}: ${first.headline}.`,
    first.isBaselined && `Your baseline hides this ${noun}.`,
    count > 0 && `The files have ${count} more such ${noun}${count > 1 ? 's' : ''}.`,
  )
}

const describeEffect = ({ isInEffect }: ClusterFault): string =>
  `The files have a problem that can make requests fail ${isInEffect ? 'even with all nodes up' : 'after a restart'}.`
