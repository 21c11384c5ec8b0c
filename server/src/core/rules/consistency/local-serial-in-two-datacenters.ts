import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { getRingReplication, getWorkloads } from '../../model/client/workload.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { createLevelFixes, formatDatacenters, locateConsistencyLevel } from '../shared/workload-findings.ts'
import { toleratesDatacenterFailure } from './level-advice.ts'

export default defineRule({
  id: 'consistency/local-serial-in-two-datacenters',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  title: 'LOCAL_SERIAL used from several datacenters',
  description: joinSentences(
    'Reports a keyspace that gets lightweight transactions at LOCAL_SERIAL from clients in several',
    'datacenters.',
  ),
  rationale: joinSentences(
    'Two conflicting transactions on the same row may both succeed, and the later timestamp wins.',
    'At LOCAL_SERIAL, each datacenter runs Paxos separately and does not see the transactions of the',
    'others.',
  ),
  remedy: joinParagraphs(
    'Run the lightweight transactions of a keyspace in only one datacenter.',
    'Alternatively, use SERIAL. It needs a majority of all replicas, so it may fail during a datacenter outage.',
  ),
  sources: ['Cassandra: Paxos, electorate of LOCAL_SERIAL'],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
workloads:
  - keyspace: shop
    read: LOCAL_QUORUM
    write: LOCAL_QUORUM
    serial: LOCAL_SERIAL
#           ^^^^^^^^^^^^ warning[consistency/local-serial-in-two-datacenters]: dc1 and dc2
    clients: [dc1, dc2]
`,
  moreInvalid: [
    `
#- cluster: 3x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3, 'dc3': 3};
#- foretell.yaml
workloads:
  - keyspace: shop
    serial: LOCAL_SERIAL
#           ^^^^^^^^^^^^ 💡 warning[consistency/local-serial-in-two-datacenters]: Use SERIAL
    clients: [dc1, dc2]
`,
  ],
  valid: { replace: 'clients: [dc1, dc2]', with: 'clients: [dc1]\n    failover: [dc2]' },
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return

    const serialUses = getWorkloads(keyspace).flatMap(workload =>
      workload.uses
        .filter(({ level, kinds }) => level === 'LOCAL_SERIAL' && kinds.includes('serial'))
        .map(use => ({ workload, use })),
    )
    const hasReplicas = (name: string) =>
      replication.kind === 'simple' || (replication.rfByDatacenter.get(name)?.total ?? 0) > 0
    const datacenters = unique(serialUses.flatMap(({ workload }) => workload.clients)).filter(hasReplicas)
    const first = serialUses.find(({ workload }) => workload.clients.some(hasReplicas))
    if (!first || datacenters.length < 2) return

    const location = locateConsistencyLevel(first.workload, first.use, 'serial')
    yield {
      span: location.span,
      headline: msg`Transactions at LOCAL_SERIAL on keyspace ${keyspace} may conflict between ${formatDatacenters(datacenters, 3)}`,
      detail: joinSentences(
        'Clients in each of them run lightweight transactions,',
        'so two datacenters may apply conflicting updates to the same row.',
        !toleratesDatacenterFailure(replication) && 'SERIAL is also safe, but may fail if a datacenter is down.',
      ),
      help: toleratesDatacenterFailure(replication)
        ? 'Use SERIAL, or run the transactions in only one datacenter'
        : 'Run the transactions in only one datacenter',
      related: serialUses.slice(serialUses.indexOf(first) + 1).map(({ workload, use }) => ({
        span: locateConsistencyLevel(workload, use, 'serial').span,
        message: `clients in ${formatList(workload.clients)} also use LOCAL_SERIAL`,
      })),
      entities: [keyspace],
      relatedEntities: [workloadEntity(keyspace), ...datacenters.map(name => datacenterEntity(cluster, name))],
      fixes: () => {
        if (!toleratesDatacenterFailure(replication)) return []
        const edits = serialUses.flatMap(serialUse => createLevelFixes(serialUse, 'SERIAL')[0]?.edits ?? [])
        return edits.length === 0 ? [] : [{ title: 'Change LOCAL_SERIAL to SERIAL', safe: false, edits }]
      },
    }
  },
})
