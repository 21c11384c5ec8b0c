/** Reports operational requests whose consistency level may make them wait for an analytics or search datacenter. */

import { joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { workloadEntity } from '../../model/entity.ts'
import { getRingReplication, getWorkloads } from '../../model/keyspace/workload.ts'
import { defineRule } from '../rule.ts'
import { capitalize, createLevelFixes, describeUse, locateLevel, toLocalLevel } from '../workload-messages.ts'

const nonLocalLevels = new Set(['ONE', 'TWO', 'THREE', 'QUORUM', 'EACH_QUORUM', 'ALL'])

export default defineRule({
  id: 'consistency/analytics-in-the-path',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'advice',
  versions: 'all',
  title: 'requests that may wait for an analytics datacenter',
  rationale:
    'A datacenter for analytics or search is kept apart so that long scans do not slow the operational one. Levels that count its copies send requests there again: they wait for its busiest hour.',
  remedy: 'Use LOCAL_ONE or LOCAL_QUORUM in the operational datacenter.',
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
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
datacenters: { dc2: { role: analytics } }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }
`,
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
      const roles = formatList([...new Set(remote.map(({ config }) => config!.role!))])
      for (const use of workload.uses) {
        if (!nonLocalLevels.has(use.level)) continue
        yield {
          ...locateLevel(workload, use),
          message: joinSentences(
            msg`${capitalize(describeUse(keyspace, use))} may wait for ${remote}, which [runs|run] ${roles}.`,
            msg`${toLocalLevel(use.level)} does not.`,
          ),
          entities: [keyspace],
          relatedEntities: [workloadEntity(keyspace), ...remote],
          fixes: () => createLevelFixes({ workload, use }, toLocalLevel(use.level)),
        }
      }
    }
  },
})
