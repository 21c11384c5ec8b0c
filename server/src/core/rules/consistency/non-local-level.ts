import type { RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { formatDuration } from '../../format/duration.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { getRingReplication, getWorkloads, type Workload } from '../../model/client/workload.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { workloadEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { findLinkWithRoundTrip, formatDatacenters, locateConsistencyLevel } from '../shared/workload-findings.ts'
import { adviseLocalLevel, describeUsePlainly } from './level-advice.ts'

const nonLocalLevels = new Set(['ONE', 'TWO', 'THREE', 'QUORUM', 'ALL', 'SERIAL'])

export default defineRule({
  id: 'consistency/non-local-level',
  scope: 'keyspace',
  effects: ['costs'],
  certainty: 'advice',
  title: 'consistency level that may wait for another datacenter',
  description: joinParagraphs(
    'Reports requests at ONE, TWO, THREE, QUORUM, ALL or SERIAL if the keyspace has replicas in a remote datacenter.',
    'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
    'Beside a warning about the same level, only `--verbose` and the formats for programs list it.',
  ),
  rationale: joinSentences(
    'Requests may wait for a cross-datacenter round trip,',
    'and then depend on the link between the datacenters.',
    'ONE, TWO, THREE, QUORUM, ALL and SERIAL count the replicas in every datacenter.',
  ),
  remedy: 'If you do not need consistency across datacenters, use LOCAL_ONE, LOCAL_QUORUM or LOCAL_SERIAL.',
  sources: ['Cassandra: ConsistencyLevel', 'Apache Cassandra documentation: Dynamo, tunable consistency'],
  supersededBy: [{ rule: 'consistency/read-may-be-empty', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
network: { links: [{ between: [dc1, dc2], roundTrip: 80ms }] }
workloads:
  - { keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1] }
#                           ^^^^^^ 💡 info[consistency/non-local-level]: 80 ms
`,
  valid: { replace: 'QUORUM, write: QUORUM', with: 'LOCAL_QUORUM, write: LOCAL_QUORUM' },
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication || cluster.datacenters.length < 2) return
    for (const workload of getWorkloads(keyspace))
      for (const use of workload.uses) {
        if (!workload.config || !nonLocalLevels.has(use.level)) continue
        const remote = describeRemoteDatacenters(cluster, replication, workload)
        if (remote === undefined) continue
        yield {
          ...locateConsistencyLevel(workload, use),
          headline: msg`${describeUsePlainly(keyspace, use)} may wait for replicas in ${remote}`,
          ...adviseLocalLevel(workload, use),
          entities: [keyspace],
          relatedEntities: [workloadEntity(keyspace)],
        }
      }
  },
})

/**
 * Describes the datacenters with replicas that are remote for at least one client, with their round trips if
 * configured. Analytics and search datacenters are left to consistency/analytics-in-the-path.
 */
function describeRemoteDatacenters(
  cluster: Cluster,
  replication: RingReplication,
  { clients }: Workload,
): string | undefined {
  const replicaDatacenters = cluster.datacenters
    .filter(({ config }) => config?.role !== 'analytics' && config?.role !== 'search')
    .map(({ name }) => name as string)
    .filter(name => replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0)
  if (clients.length === 0) return replicaDatacenters.length > 1 ? formatDatacenters(replicaDatacenters) : undefined
  const remoteNames = replicaDatacenters.filter(name => clients.some(client => client !== name))
  const descriptions = remoteNames.map(name => {
    const roundTrips = clients.flatMap(client =>
      client === name ? [] : (findLinkWithRoundTrip(cluster, client, name)?.roundTripMillis ?? []),
    )
    return roundTrips.length > 0 ? `${name} (${formatDuration(Math.max(...roundTrips))} round trip)` : name
  })
  return descriptions.length > 0 ? formatDatacenters(descriptions) : undefined
}
