import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getRingReplication, getWorkloads } from '../../model/client/workload.ts'
import { workloadEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { locateConsistencyLevel } from '../shared/workload-findings.ts'
import { adviseLocalLevel, describeUsePlainly } from './level-advice.ts'

const nonLocalLevels = new Set(['ONE', 'TWO', 'THREE', 'QUORUM', 'EACH_QUORUM', 'ALL'])

export default defineRule({
  id: 'consistency/analytics-in-the-path',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'advice',
  title: 'requests that may wait for an analytics datacenter',
  description: joinParagraphs(
    'Reports application requests that may wait for replicas in a separate analytics or search datacenter.',
    'The rule uses `workloads` and the `role` of each datacenter in foretell.yaml.',
  ),
  rationale: joinSentences(
    'Long scans in an analytics or search datacenter may slow down your application.',
    'Levels such as QUORUM also count the replicas in that datacenter, so requests may wait for them.',
  ),
  remedy: 'Use LOCAL_ONE or LOCAL_QUORUM in the datacenter that serves the application.',
  sources: ['Apache Cassandra documentation: Dynamo, multiple datacenters', 'Cassandra: ConsistencyLevel'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
datacenters: { dc2: { role: analytics } }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: EACH_QUORUM, clients: [dc1] }
#                                                ^^^^^^^^^^^ 💡 warning[consistency/analytics-in-the-path]: dc2
`,
  valid: { replace: 'EACH_QUORUM', with: 'LOCAL_QUORUM' },
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return
    const analyticsDatacenters = cluster.datacenters.filter(({ config, name }) => {
      const hasReplicas = replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0
      return hasReplicas && (config?.role === 'analytics' || config?.role === 'search')
    })
    for (const workload of getWorkloads(keyspace)) {
      if (!workload.config) continue
      const remote = analyticsDatacenters.filter(
        ({ name }) =>
          !workload.clients.includes(name) && (workload.clients.length > 0 || cluster.datacenters.length > 1),
      )
      if (remote.length === 0) continue
      const roles = formatList(unique(remote.map(({ config }) => config!.role!)))
      for (const use of workload.uses) {
        if (!nonLocalLevels.has(use.level)) continue
        yield {
          ...locateConsistencyLevel(workload, use),
          headline: msg`${describeUsePlainly(keyspace, use)} may wait for ${roles} [datacenter|datacenters] ${remote}`,
          ...adviseLocalLevel(workload, use),
          entities: [keyspace],
          relatedEntities: [workloadEntity(keyspace), ...remote],
        }
      }
    }
  },
})
