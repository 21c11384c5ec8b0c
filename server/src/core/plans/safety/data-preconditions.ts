/** Preconditions that the procedures which move data have in common. */

import { hasMetadataService } from '../../catalog/cassandra-version.ts'
import { listUnknownKeyspaces } from '../../changes/unknown-replication.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import { joinTexts, text, type Wording } from '../../format/text.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { findLoginWorkload } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import type { DownNodeAdvice } from '../../simulation/recovery/down-node-advice.ts'
import { adviseOnNodes } from '../../simulation/recovery/down-node-advice.ts'
import type { PlanPrecondition } from '../procedure.ts'
import { getRfIn } from '../replication/replication-edits.ts'

/** `nodetool netstats` shows a repair only while it streams, and not while it compares the replicas. */
export const noRepairPrecondition: PlanPrecondition = {
  description: 'Scheduled repairs are paused until this plan ends, and `ValidationExecutor` is idle on every node.',
  verifyWith: 'nodetool tpstats',
  topic: 'paused-repairs',
}

export const listKeyspacesQuery = 'SELECT keyspace_name, replication FROM system_schema.keyspaces'

/** A plan can protect only the keyspaces that it knows. `which` selects those that matter. */
export function checkKeyspacesKnown(which: string, firstCheck?: string): PlanPrecondition {
  return {
    description: joinSentences(
      firstCheck,
      `Your schema files show the real replication of every keyspace ${which}.`,
      'If not, correct them and plan again.',
    ),
    query: listKeyspacesQuery,
  }
}

/** Lists the check for a cluster with authentication whose files do not state the replication of `system_auth`. */
export function listAssumedAuthPreconditions(cluster: Cluster): readonly PlanPrecondition[] {
  const logins = findLoginWorkload(cluster)
  if (!logins || logins.keyspace) return []
  const description = joinSentences(
    'Keyspace `system_auth`, which your files do not define, has replicas on the live nodes.',
    'With the default RF 1, you must create the roles that a dead node stored again.',
  )
  return [{ description, query: listKeyspacesQuery }]
}

const adviseOnLostNodes = (cluster: Cluster, nodes: readonly Node[]): DownNodeAdvice =>
  adviseOnNodes(cluster, node => nodes.some(({ name }) => name === node.name))

/** A plan gives up a dead node only if starting it is no option. */
export function checkCannotStart(cluster: Cluster, node: Node): PlanPrecondition {
  const { start } = adviseOnLostNodes(cluster, [node])
  return { description: `${start}. Go on only if you cannot.` }
}

/** Checks that each datacenter keeps as many nodes as its highest replication factor. */
export function checkRemainingNodes(
  cluster: Cluster,
  leaving: readonly Node[],
  areDead = false,
): readonly PlanPrecondition<Wording>[] {
  // Lowering the RF needs a repair, which fails while a replica is down.
  const remedy = areDead
    ? text`${adviseOnLostNodes(cluster, leaving).fallback}.`
    : text`Lower the RF first with ${mentionPlan('change-factor')}.`
  const unknown = listUnknownKeyspaces(cluster.keyspaces).map(code)

  return cluster.datacenters.flatMap(({ name, nodes }): readonly PlanPrecondition<Wording>[] => {
    const remaining = nodes.filter(node => !leaving.includes(node)).length
    if (remaining === nodes.length || remaining === 0) return []
    const maxRf = Math.max(0, ...cluster.keyspaces.flatMap(keyspace => getRfIn(keyspace, name) ?? []))
    const isMet = remaining >= maxRf
    if (isMet && unknown.length > 0)
      return [
        {
          description: msg`Datacenter ${name} will keep ${remaining} [node|nodes]. Make sure that the RF of [keyspace|keyspaces] ${unknown} is not higher there.`,
        },
      ]

    const description = joinTexts(
      isMet
        ? msg`Datacenter ${name} will keep ${remaining} [node|nodes], enough for the highest RF there (${maxRf}).`
        : msg`Datacenter ${name} would have only ${remaining} [node|nodes], but a keyspace has RF ${maxRf} there.`,
      !isMet && remedy,
    )
    return maxRf === 0 ? [] : [{ description, isMet }]
  })
}

/** Lists the SimpleStrategy keyspaces that have more replicas than `nodeCount`. */
export function listOversizedSimpleKeyspaces({ keyspaces }: Cluster, nodeCount: number): readonly string[] {
  return keyspaces.flatMap(keyspace => {
    const replication = getRingReplication(keyspace)
    return replication?.kind === 'simple' && replication.rf.total > nodeCount ? keyspace.name : []
  })
}

/** A member of the cluster metadata service hands over its role before it leaves (ReconfigureCMS). */
export function listCmsPreconditions({ version }: Cluster, node: string): readonly PlanPrecondition[] {
  if (!hasMetadataService(version.series)) return []
  const description = joinSentences(
    'A majority of the members of the cluster metadata service is up.',
    `If node ${node} is a member, its datacenter must have another live node that is not a member yet.`,
    'If there is no such node, first lower the number of members in that datacenter with `nodetool cms reconfigure`.',
  )
  return [{ description, verifyWith: 'nodetool cms describe' }]
}
