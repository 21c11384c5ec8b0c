import { getDatacenterRf } from '../../analysis/ring/cluster-topology.ts'
import { bulletList, joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { getRingReplication, getWorkloads, listReplicaDatacenters } from '../../model/client/workload.ts'
import { datacenterEntity, workloadEntity } from '../../model/entity.ts'
import { listEmptyReadClients } from '../../simulation/assessment/empty-reads.ts'
import { findJoiningNodes } from '../../simulation/scenario/joining-nodes.ts'
import { defineRule } from '../rule.ts'
import {
  describeAssumedLevel,
  describeLocalLevelFailover,
  formatDatacenters,
  locateConsistencyLevel,
  toLocalLevel,
} from '../shared/workload-findings.ts'
import { describeUsePlainly } from './level-advice.ts'

export default defineRule({
  id: 'consistency/read-may-be-empty',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'reads that a joining datacenter may answer with no rows',
  description: joinParagraphs(
    'Reports reads that the replicas of a joining datacenter can serve alone.',
    joinSentences(
      'A datacenter is joining if it has a `state` in foretell.yaml.',
      'The consistency levels come from your client configuration and from `workloads` in foretell.yaml.',
    ),
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Such a read succeeds with no rows, and the application sees no error.',
      'The new replicas count as live, but have no existing data until `nodetool rebuild` has finished.',
    ),
    joinSentences(
      'At a local level, this affects the clients in the joining datacenter.',
      'At a level such as ONE it affects all clients, because the coordinator picks the replicas that respond fastest.',
    ),
  ),
  remedy: joinParagraphs(
    'Until `nodetool rebuild` has finished on every node of the joining datacenter:',
    bulletList(
      'Connect all clients to a datacenter that has the data.',
      'Use LOCAL_ONE, LOCAL_QUORUM or LOCAL_SERIAL there.',
    ),
    'Afterward, remove `state` from foretell.yaml.',
  ),
  sources: [
    'Cassandra: ReplicaPlans.contactForRead',
    'Measured: reads in a datacenter that was not rebuilt succeeded and returned 0 of 300 rows',
  ],
  invalid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
datacenters: { dc2: { state: joining } }
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc2] }
#                           ^^^^^^^^^^^^ warning[consistency/read-may-be-empty]: joining datacenter dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
datacenters: { dc2: { state: joining } }
workloads:
  - { keyspace: shop, read: ONE, write: ALL, clients: [dc1] }
#                           ^^^ warning[consistency/read-may-be-empty]: LOCAL_ONE
`,
  ],
  valid: { replace: 'clients: [dc2]', with: 'clients: [dc1]' },
  *check(keyspace) {
    const { cluster } = keyspace
    const replication = getRingReplication(keyspace)
    if (!cluster || !replication) return

    const joining = findJoiningNodes(cluster).datacenters
    const withReplicas = listReplicaDatacenters(cluster, replication)
    // A keyspace without replicas elsewhere has nothing to rebuild from.
    if (joining.size === 0 || withReplicas.every(name => joining.has(name))) return

    const isPopulated = (name: string) => !joining.has(name) && getDatacenterRf(replication, name) > 0
    for (const workload of getWorkloads(keyspace))
      for (const use of workload.uses) {
        const clients = listEmptyReadClients(workload, use)
        if (clients.length === 0) continue

        // `localLevel` is undefined if the level is already local. Such a read goes to the client's own datacenter, so
        // it finds no rows for certain. At a level such as ONE, the coordinator may pick a replica in any joining
        // datacenter.
        const kinds = use.kinds.filter(kind => kind !== 'write')
        const localLevel = toLocalLevel(use.level)
        const empty = localLevel ? withReplicas.filter(name => joining.has(name)) : clients
        const move = !clients.every(isPopulated) && 'connect the clients to a datacenter with the data'
        const steps = [move, localLevel && `use ${localLevel}`].filter(step => typeof step === 'string')

        yield {
          ...locateConsistencyLevel(workload, use, kinds[0]),
          headline: joinSentences(
            msg`${describeUsePlainly(keyspace, { ...use, kinds })} ${localLevel && 'may '}find no rows`,
            msg`in joining ${formatDatacenters(empty)}`,
          ),
          detail: joinSentences(
            'The replicas there count as live but have no existing data, so the requests succeed without an error.',
            localLevel && msg`At ${use.level}, a coordinator in any datacenter may pick only those replicas.`,
            localLevel && describeLocalLevelFailover(workload),
            workload.levelsAssumed && describeAssumedLevel(workload),
          ),
          help: msg`Until \`nodetool rebuild\` has finished on every joining node, ${steps}`,
          entities: [keyspace],
          relatedEntities: [workloadEntity(keyspace), ...empty.map(name => datacenterEntity(cluster, name))],
        }
      }
  },
})
