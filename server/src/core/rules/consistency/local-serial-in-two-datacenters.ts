import { unique } from '../../collections/lists.ts'
import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { capitalize, formatList } from '../../format/text-format.ts'
import { getRingReplication, getWorkloads } from '../../model/client/workload.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import { isUnseenTransaction } from '../../simulation/requests/unseen-requests.ts'
import { listKeyspaceRequests } from '../../simulation/requests/workload-requests.ts'
import { defineRule } from '../rule.ts'
import { createLevelFixes, formatDatacenters, locateConsistencyLevel } from '../shared/workload-findings.ts'
import { toleratesDatacenterFailure } from './level-advice.ts'

export default defineRule({
  id: 'consistency/local-serial-in-two-datacenters',
  scope: 'keyspace',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'LOCAL_SERIAL used from several datacenters',
  description: joinSentences(
    'Reports a keyspace that gets lightweight transactions at LOCAL_SERIAL from clients in several',
    'datacenters. It is only an info if the clients set that level, but no transaction is found in their code.',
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
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- dc1/application.conf
datastax-java-driver.basic {
  contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = dc1
  request.serial-consistency = LOCAL_SERIAL
#                              ^^^^^^^^^^^^ info[consistency/local-serial-in-two-datacenters]: no transaction
}
#- dc2/application.conf
datastax-java-driver.basic {
  contact-points = ["10.20.2.11:9042", "10.20.2.12:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = dc2
  request.serial-consistency = LOCAL_SERIAL
}
`,
  ],
  valid: { replace: 'clients: [dc1, dc2]', with: 'clients: [dc1]\n    failover: [dc2]' },
  fixed: { replace: 'serial: LOCAL_SERIAL', with: 'serial: SERIAL' },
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
    const isUsed = listKeyspaceRequests(keyspace).some(
      request => request.operation === 'lwt' && !isUnseenTransaction(request),
    )
    const advice = toleratesDatacenterFailure(replication)
      ? 'use SERIAL, or run the transactions in only one datacenter'
      : 'run the transactions in only one datacenter'
    yield {
      span: location.span,
      effect: isUsed ? 'breaks-later' : 'informs',
      headline: msg`Transactions at LOCAL_SERIAL on keyspace ${keyspace} may conflict between ${formatDatacenters(datacenters, 3)}`,
      detail: joinSentences(
        isUsed
          ? 'Clients in each of them run lightweight transactions, so'
          : 'Foretell found no transaction in the files. If clients in each of them run one,',
        'two datacenters may apply conflicting updates to the same row.',
        !toleratesDatacenterFailure(replication) && 'SERIAL is also safe, but may fail if a datacenter is down.',
      ),
      help: isUsed ? capitalize(advice) : `If the clients use lightweight transactions, ${advice}`,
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
