/** What the loss of a datacenter leaves to do besides a repair: drivers that return, and writes that it took along. */

import { isDatacenterDown } from '../../analysis/failure/failure-summary.ts'
import { type Failure, noFailure } from '../../analysis/network/reachability.ts'
import { getDatacenterRf } from '../../analysis/ring/cluster-topology.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import { msg } from '../../format/message-template.ts'
import { listReplicaDatacenters } from '../../model/client/workload.ts'
import { findOutcome } from '../assessment/simulated-failure.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { RequestResult } from '../verdict/assess-failure.ts'

/** Returns at most two sentences, and none unless a whole datacenter is down and another is not. */
export function describeWayBack(
  scenario: Scenario,
  failure: Failure,
  results: readonly RequestResult[],
): readonly string[] {
  const { topology } = getClusterAnalysisInput(scenario.cluster)
  const down = topology.datacenters.filter(name => isDatacenterDown(topology, failure, name))
  const local = results.filter(({ client, source }) => source !== 'login' && down.includes(client))
  const listSurvivors = ({ replication }: RequestResult): readonly string[] =>
    listReplicaDatacenters(scenario.cluster, replication).filter(name => !down.includes(name))
  const moved = local
    .filter(({ loadBalancing, client, outcome }) => loadBalancing && outcome.clientDatacenter !== client)
    .filter(request => listSurvivors(request).length > 0)
  const datacenters = unique(moved.map(({ client }) => client))
  const unsent = local.filter(request => needsOnly(scenario, request, down))
  const [writers, survivors] = [unique(unsent.map(({ client }) => client)), unique(unsent.flatMap(listSurvivors))]
  return [
    datacenters.length > 0 &&
      msg`A driver that fails over returns to ${datacenters} by itself, before the repair, so start those nodes with \`-Dcassandra.start_native_transport=false\`, and run \`nodetool enablebinary\` once they have caught up.`,
    survivors.length > 0 &&
      msg`If ${writers} never [returns|return], writes that [it|they] acknowledged but had not yet sent to ${survivors} are lost.`,
  ].filter(sentence => sentence !== false)
}

/** Checks whether the replicas in some datacenters are enough to acknowledge a write. */
function needsOnly(scenario: Scenario, request: RequestResult, datacenters: readonly string[]): boolean {
  const { operation, replication, client } = request
  if (operation === 'read' || operation === 'scan' || operation === 'truncate') return false
  const { required = [] } = findOutcome({ basis: scenario, failure: noFailure }, request, client) ?? {}
  const replicas =
    replication.kind === 'simple'
      ? replication.rf.total - 1
      : sumBy(datacenters, name => getDatacenterRf(replication, name))
  return (
    replicas > 0 &&
    required.every(
      ({ datacenter, needed, batchlog }) =>
        batchlog || (datacenter === null ? needed <= replicas : datacenters.includes(datacenter)),
    )
  )
}
