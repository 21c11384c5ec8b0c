/**
 * Reports a datacenter that is added to a keyspace's replication. Its replicas return no data until they are rebuilt.
 */
import { computeBlockFor, isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { listReplicationFactorChanges, type ReplicationFactorChange } from '../../changes/changed-factors.ts'
import { code, joinSentences, msg } from '../../format/message-template.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { datacenterEntity } from '../../model/entity.ts'
import { getRingReplication, getWorkloads } from '../../model/keyspace/workload.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'change/datacenter-added',
  scope: 'change',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  versions: 'all',
  title: 'empty replicas in a datacenter added to a keyspace',
  description:
    'Reports a datacenter that is added to the replication of an existing keyspace. The finding is a warning if ' +
    'clients in other datacenters may miss data. That can happen if the new, empty replicas are enough for the ' +
    'consistency level of a read.',
  rationale:
    'As soon as the replication changes, the nodes of the new datacenter are replicas, but they have no data yet. A ' +
    'read that only these replicas answer misses all existing rows. LOCAL_QUORUM reads in other datacenters never ' +
    'use them.',
  remedy:
    'Start the new nodes with `auto_bootstrap: false`, alter the keyspace, and run `nodetool rebuild -- SOURCE_DC` ' +
    'on each new node. Only then send clients to the new datacenter. Until the rebuild is done, use LOCAL_QUORUM in ' +
    'the other datacenters.',
  sources: [
    'Cassandra: AlterKeyspaceStatement',
    'Apache Cassandra documentation: adding a datacenter (nodetool rebuild)',
  ],
  invalid: `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: THREE, write: THREE, clients: [dc1] }]
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ warning[change/datacenter-added]: THREE
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }]
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[change/datacenter-added]: rebuild -- dc1
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- edit
#- cluster: 2x3
`,
  *check({ after: cluster, keyspaces }) {
    for (const pair of keyspaces.pairs) {
      const rfChanges = listReplicationFactorChanges(pair) ?? []
      const source = findRebuildSource(pair.before)
      if (source === undefined || pair.after.isSystem) continue
      for (const rfChange of rfChanges) {
        const { datacenter, before: oldRf, after: newRf } = rfChange
        if (oldRf > 0 || !cluster.datacenters.some(({ name }) => name === datacenter)) continue
        const level = findLevelMetByNewReplicas(pair.after, rfChange)
        const keyspace = code(pair.after)
        const rebuild = code(`nodetool rebuild -- ${source}`)
        yield {
          span: pair.after.replication.span,
          effect: level === undefined ? 'informs' : 'breaks-later',
          message:
            level === undefined
              ? joinSentences(
                  msg`Keyspace ${keyspace} gets ${newRf} [replica|replicas] in datacenter ${datacenter},`,
                  `which will have no data until you run ${rebuild} on each node there.`,
                  `Do not send clients to ${datacenter} before that.`,
                )
              : joinSentences(
                  `Reads of keyspace ${keyspace} at ${level} may miss existing data.`,
                  `The new replicas in datacenter ${datacenter} are empty, and a read may use only those replicas.`,
                  `Use LOCAL_QUORUM until you have run ${rebuild} on each node of that datacenter.`,
                ),
          entities: [pair.after, datacenterEntity(cluster, datacenter)],
        }
      }
    }
  },
})

/** Finds the datacenter that already has the most replicas, as the source for `nodetool rebuild`. */
function findRebuildSource(keyspace: Keyspace): string | undefined {
  const replication = getRingReplication(keyspace)
  if (replication?.kind !== 'networkTopology') return undefined
  const replicated = [...replication.rfByDatacenter].filter(([, { total }]) => total > 0)
  return replicated.sort(([nameA, rfA], [nameB, rfB]) => rfB.total - rfA.total || (nameA < nameB ? -1 : 1))[0]?.[0]
}

/**
 * Finds a read consistency level, used by clients in other datacenters, that the replicas of the new datacenter can
 * meet on their own.
 */
function findLevelMetByNewReplicas(
  keyspace: Keyspace,
  { datacenter, after: newRf }: ReplicationFactorChange,
): string | undefined {
  const replication = getRingReplication(keyspace)
  if (!replication) return undefined
  const uses = getWorkloads(keyspace).flatMap(({ uses, clients }) =>
    clients.flatMap(client =>
      uses.filter(({ kinds }) => kinds.includes('read')).map(({ level }) => ({ level, client })),
    ),
  )
  return uses.find(
    ({ level, client }) =>
      client !== datacenter &&
      !isLocalLevel(level) &&
      level !== 'EACH_QUORUM' &&
      computeBlockFor(level, replication, client) <= newRf,
  )?.level
}
