/** What an outage does to the migration tools that read their own table at ALL. */

import { isAnythingDown } from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Keyspace, KeyspaceContents } from '../../model/cluster/cluster.ts'
import { listToolValues, type ToolRun } from '../../model/keyspace/tool-runs.ts'
import { assessRequest } from '../assessment/assess-request.ts'
import type { GateInput } from '../verdict/outage-gate.ts'

const listRunsAtAll = ({ toolRuns = [] }: KeyspaceContents): readonly ToolRun[] =>
  toolRuns.filter(run => run.source && listToolValues(run, 'level').some(level => level.toUpperCase() === 'ALL'))

/** Returns undefined if no such tool needs a replica that the failure takes away. It never affects the verdict. */
export function describeBlockedMigrations({
  subject: { scenario, selection },
  failure,
}: GateInput): string | undefined {
  if (!isAnythingDown(failure)) return undefined
  const { keyspaces, datacenters, unplacedContents = [] } = scenario.cluster
  const lacksReplica = (keyspace: Keyspace): boolean => {
    const replication = getRingReplication(keyspace)
    if (!replication) return true
    return datacenters.some(({ name: client }) => {
      const request = { replication, operation: 'read', level: 'ALL', client, failover: [] } as const
      const assessment = assessRequest({ basis: scenario, failure, dependencies: 'none' }, request)
      return assessment && assessment.result !== 'ok' && !assessment.hasNoCoordinator
    })
  }
  const blocked = keyspaces.filter(
    keyspace =>
      listRunsAtAll(keyspace).length > 0 &&
      !selection.ignoredKeyspaces?.includes(keyspace.name) &&
      lacksReplica(keyspace),
  )
  const runs = [...blocked, ...unplacedContents].flatMap(listRunsAtAll)
  if (runs.length === 0) return undefined
  const sources = unique(runs.map(({ source }) => source!))
  return msg`While a replica is down, ${runs[0]!.tool} cannot migrate, and a service that runs it first cannot start. It uses ALL; add \`consistency=QUORUM\` to its URL in ${sources}.`
}
