/** The fix for stale reads: both levels become a quorum, where the files write them out. */

import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import { type Access, hasOneDatacenter, type StaleRead } from '../../simulation/verdict/stale-reads.ts'
import { createSpan, getSpanKey, getSpanText } from '../../source/span.ts'
import type { TextEdit } from '../../source/text-edit.ts'
import type { Fix, Violation } from '../rule.ts'
import { recommendedRf } from '../shared/factor-plan.ts'
import { toleratesDatacenterFailure } from './level-advice.ts'

export type Quorum = 'LOCAL_QUORUM' | 'QUORUM'

/** `isRequired` is set if foretell.yaml says that the reads must see the latest write. */
export function offerQuorums(
  pairs: readonly StaleRead[],
  quorum: Quorum,
  isRequired: boolean,
): Pick<Violation, 'fixes' | 'helpNote'> {
  const { read, cause } = pairs[0]!
  if (cause === 'joining') return {}

  // With two datacenters, QUORUM trades stale reads for an outage. That is a choice for a person, and not a fix.
  const { keyspace } = read.workload
  if (quorum === 'QUORUM' && !hasOneDatacenter(keyspace) && !toleratesDatacenterFailure(getRingReplication(keyspace)!))
    return { helpNote: 'Requests at QUORUM can fail while another datacenter is down' }

  return { fixes: () => createFixes(pairs, quorum, isRequired) }
}

function createFixes(pairs: readonly StaleRead[], quorum: Quorum, isRequired: boolean): readonly Fix[] {
  if (pairs.some(({ cause }) => cause === 'joining') || !canSpareReplica(pairs[0]!.read)) return []

  // A write at EACH_QUORUM overlaps either quorum.
  const weak = pairs
    .flatMap(({ read, write }) => [{ access: read, kind: 'read' } as const, { access: write, kind: 'write' } as const])
    .filter(({ access }) => access.level !== quorum && access.level !== 'EACH_QUORUM')
  const edits = weak.flatMap(({ access, kind }) => replaceLevel(access, kind, quorum) ?? [])
  if (edits.length < weak.length) return []

  // foretell.yaml only describes the application, so an edit there changes no request.
  const doubt = isRequired && weak.every(({ access }) => access.workload.config?.levelsFrom) ? undefined : 'guess'
  const isLowered = weak.some(({ access }) => access.level === 'QUORUM')
  return [
    {
      title: `Read and write at ${quorum}`,
      safe: false,
      premise: isRequired ? undefined : 'reads must see the latest write',
      caution: isLowered ? 'weakens-guarantee' : doubt,
      edits: [...new Map(edits.map(edit => [getSpanKey(edit.span), edit])).values()],
    },
  ]
}

/** With RF 2, a quorum fails as soon as one node is down. */
function canSpareReplica({ workload }: Access): boolean {
  const replication = getRingReplication(workload.keyspace)!
  const factors = replication.kind === 'simple' ? [replication.rf] : [...replication.rfByDatacenter.values()]
  return factors.every(({ total }) => total === 0 || total >= recommendedRf)
}

/** Returns undefined if the level is a default or a variable, or if the driver would no longer fail over. */
function replaceLevel({ workload, use, level }: Access, kind: 'read' | 'write', quorum: Quorum): TextEdit | undefined {
  const { config, failover } = workload
  if (config?.failoverFrom && failover.length > 0 && isLocalLevel(quorum) && !isLocalLevel(level)) return undefined
  const span = config?.[kind] === level ? (config.spans.get(kind) ?? use.span) : use.span
  if (!span || level.endsWith('SERIAL')) return undefined

  // The level may have a qualifier or quotes, as in `ConsistencyLevel.ONE`, and any case, as in `gocql.LocalOne`.
  const text = getSpanText(span)
  const [, written] = /^["']?(?:\w{1,99}\.){0,9}(\w{1,20})["']?$/.exec(text) ?? []
  if (written === undefined || written.toUpperCase().replace('_', '') !== level.replace('_', '')) return undefined
  const start = span.start + text.lastIndexOf(written)
  const newText = spellLike(written, quorum, text.includes('.'))
  return { span: createSpan(span.file, start, start + written.length), newText }
}

/** In code, a lowercase `one` is a member whose sibling is `localQuorum`. In a setting, it is `local_quorum`. */
function spellLike(written: string, quorum: Quorum, isMember: boolean): string {
  if (written === written.toUpperCase()) return quorum
  const pascalCase = quorum === 'QUORUM' ? 'Quorum' : 'LocalQuorum'
  if (written[0] === written[0]!.toUpperCase()) return pascalCase
  const isCamelCase = written !== written.toLowerCase() || (isMember && !written.includes('_'))
  return isCamelCase ? pascalCase[0]!.toLowerCase() + pascalCase.slice(1) : quorum.toLowerCase()
}
