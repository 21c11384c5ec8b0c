import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { getRingReplication, getWorkloads } from '../../model/client/workload.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { formatDatacenters, locateConsistencyLevel } from '../shared/workload-findings.ts'

export default defineRule({
  id: 'consistency/stale-after-failover',
  scope: 'keyspace',
  effects: ['informs'],
  certainty: 'proven',
  traits: ['next-weakness'],
  title: 'stale reads after a failover',
  description: joinParagraphs(
    joinSentences(
      'Reports clients that write at a local consistency level, such as LOCAL_QUORUM,',
      'and fail over to another datacenter with replicas.',
    ),
    'The rule uses `workloads` in foretell.yaml.',
  ),
  rationale: joinParagraphs(
    'Reads may miss the latest writes after a failover, and again when clients move back.',
    joinSentences(
      'A write at a local consistency level waits only for local replicas.',
      'Other datacenters normally receive it a moment later.',
      'If a datacenter misses the write, only hints or a repair deliver it.',
    ),
  ),
  remedy: joinParagraphs(
    'After an outage:',
    numberedList(
      'Wait until all hints are delivered.',
      `If the outage was longer than the hint window (\`max_hint_window\`), run ${formatRepair({ on: 'each node of that datacenter' })}.`,
      'Move the clients back to their original datacenter.',
    ),
    joinSentences(
      'If reads must never miss a write, write at EACH_QUORUM and read at LOCAL_QUORUM.',
      'However, EACH_QUORUM writes fail when any datacenter with replicas is down.',
    ),
  ),
  sources: ['Cassandra: ConsistencyLevel', 'Apache Cassandra documentation: Hints'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1], failover: [dc2] }
#                                                ^^^^^^^^^^^^ info[consistency/stale-after-failover]: dc2
`,
  valid: { replace: 'write: LOCAL_QUORUM', with: 'write: EACH_QUORUM' },
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return
    for (const workload of getWorkloads(keyspace)) {
      const use = workload.uses.find(({ kinds, level }) => kinds.includes('write') && isLocalLevel(level))
      const hasReplicas = (name: string) =>
        replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0
      const failover = workload.failover.filter(
        name => !(workload.clients.length === 1 && workload.clients[0] === name) && hasReplicas(name),
      )
      // client/stale-reads-after-failover reports the failover of a driver.
      if (!workload.config || workload.config.failoverFrom || !use || failover.length === 0) continue
      yield {
        ...locateConsistencyLevel(workload, use, 'write'),
        headline: joinSentences(
          msg`After a failover to ${failover.length > 1 ? 'another datacenter' : formatDatacenters(failover)}, reads of keyspace ${keyspace}`,
          msg`may miss the latest ${use.level} writes`,
        ),
        detail: 'The same can happen when clients return to their original datacenter.',
        help: `Move clients back only after hints are delivered. If the outage outlasted the hint window, first run ${formatRepair({ on: 'each node of their datacenter' })}`,
        entities: [keyspace],
        relatedEntities: [workloadEntity(keyspace), ...failover.map(name => datacenterEntity(cluster, name))],
      }
    }
  },
})
