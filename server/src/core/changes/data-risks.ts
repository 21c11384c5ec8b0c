/** The results of the data-safety check, and their messages. */

import { isLocalLevel } from '../analysis/requests/consistency-level.ts'
import { groupBy } from '../collections/group-by.ts'
import { unique } from '../collections/lists.ts'
import { code, joinSentences, msg } from '../format/message-template.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import { authKeyspaceName, findLoginWorkload, findPossibleLoginWorkload } from '../model/keyspace/logins.ts'
import type { ClientAccess } from './replica-layout.ts'

export interface DataRisk {
  /**
   * - `data-lost`: for some token range, no replica with the existing data remains.
   * - `writes-lost`: every replica that acknowledged a write may be gone.
   * - `empty-read`: a read can get all of its responses from empty replicas.
   * - `stale-read`: a read that was certain to see an acknowledged write can now miss it.
   * - `no-source`: a rebuild names a datacenter that has no replicas.
   * - `left-empty`: replicas are still empty after the last step.
   */
  readonly kind: 'data-lost' | 'writes-lost' | 'empty-read' | 'stale-read' | 'no-source' | 'left-empty'
  readonly keyspace: string
  /** The writes or reads that are affected. */
  readonly access?: ClientAccess
  /** The source of the rebuild, or the datacenter with empty replicas. */
  readonly datacenter?: string
}

const kindsBySeverity: readonly DataRisk['kind'][] = [
  'data-lost',
  'writes-lost',
  'no-source',
  'empty-read',
  'stale-read',
  'left-empty',
]

/** Checks whether a keyspace holds roles that clients need, or may need because the authenticator is unknown. */
export const holdsRoles = (keyspace: string, cluster: Cluster | undefined): boolean =>
  keyspace === authKeyspaceName &&
  (!cluster || (findLoginWorkload(cluster) ?? findPossibleLoginWorkload(cluster)) !== undefined)

/** What new replicas of `system_auth` mean for clients, until the operation that fills them has finished. */
export const describeEmptyRoleReplicas = (operation: 'repair' | 'rebuild'): string =>
  `Logins and requests can fail until the ${operation} ends, because the new replicas do not have the roles yet.`

/** Describes the risks, the worst first. Risks that differ only in the datacenter share a message. */
export function describeDataRisks(risks: readonly DataRisk[]): readonly string[] {
  const sorted = risks.toSorted((a, b) => kindsBySeverity.indexOf(a.kind) - kindsBySeverity.indexOf(b.kind))
  const groups = groupBy(sorted, ({ kind, keyspace, access }) => `${kind} ${keyspace} ${access?.level}`)
  return [...groups.values()].map(describeGroup)
}

function describeGroup(risks: readonly DataRisk[]): string {
  const { kind, access } = risks[0]!
  const keyspace = `keyspace ${code(risks[0]!.keyspace)}`
  const datacenters = unique(risks.flatMap(risk => risk.datacenter ?? risk.access?.datacenter ?? []))
  const where = msg` in ${datacenters}`
  const from = access && isLocalLevel(access.level) && where
  const assumption = access?.origin === 'assumed' && ' (assumed by Foretell)'
  const level = msg`${access?.level}${assumption}${from}`

  switch (kind) {
    case 'data-lost':
      return `Data in ${keyspace} will be lost, because none of the remaining replicas has it.`
    case 'writes-lost':
      return joinSentences(
        `Writes to ${keyspace} at ${level} can be lost,`,
        `because the replicas that acknowledged them are removed before a repair.`,
      )
    case 'no-source':
      return msg`The rebuild will fail, because ${keyspace} has no replicas in [datacenter|datacenters] ${datacenters}.`
    case 'empty-read':
      return access?.origin === 'login'
        ? `Logins can fail, because empty replicas of ${keyspace} can answer reads at ${level}.`
        : `Reads of ${keyspace} at ${level} can return no data, because empty replicas can answer them.`
    case 'stale-read':
      return `Reads of ${keyspace} at ${level} can miss acknowledged writes that are not repaired yet.`
    case 'left-empty':
      return joinSentences(
        msg`Replicas of ${keyspace}${datacenters.length > 0 && where}`,
        `stay empty until you run a repair or rebuild.`,
      )
  }
}
