/** A datacenter that a keyspace names from now on answers with nothing until it is rebuilt. */
import { blockFor, isLocal } from '../../analysis/requests/consistency-level.ts'
import { type ChangedFactor, changedFactors } from '../../changes/changed-factors.ts'
import { say, sentences } from '../../format/say.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { placedReplication, workloadsOf } from '../../model/keyspace/workload.ts'
import { datacenterNamed } from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'change/datacenter-added',
  scope: 'change',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  releases: 'all',
  title: 'new datacenter in a keyspace before it holds data',
  why: 'From the statement on, the nodes of the new datacenter are replicas, and they are empty. A level that they can meet by themselves finds nothing there; LOCAL_QUORUM elsewhere never asks them.',
  remedy:
    'In this order: the nodes with `auto_bootstrap: false`, this statement, `nodetool rebuild -- OLD` on each new node, then clients there. Until then clients ask at LOCAL_QUORUM.',
  sources: [
    'Cassandra: AlterKeyspaceStatement',
    'Apache Cassandra documentation: adding a datacenter (nodetool rebuild)',
  ],
  bad: `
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
  alsoBad: [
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
  good: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- edit
#- cluster: 2x3
`,
  *check({ after: cluster, keyspaces }) {
    for (const pair of keyspaces.pairs) {
      const factors = changedFactors(pair) ?? []
      const source = sourceOf(pair.before)
      if (source === undefined || pair.after.isSystem) continue
      for (const factor of factors) {
        const { datacenter, before, after } = factor
        if (before > 0 || !cluster.datacenters.some(({ name }) => name === datacenter)) continue
        const level = levelMetByItAlone(pair.after, factor)
        const rebuilt = `until \`nodetool rebuild -- ${source}\` has run on each node there`
        yield {
          at: pair.after.replication.span,
          effect: level === undefined ? 'informs' : 'breaks-later',
          message: sentences(
            level === undefined
              ? say`${pair.after} gets ${after} [copy|copies] in ${datacenter}, which [is|are] empty ${rebuilt}.`
              : `${level} of ${pair.after.name} may be answered by ${datacenter} alone, which is empty ${rebuilt}.`,
            level === undefined ? 'Let clients ask there only then.' : 'Until then let clients ask at LOCAL_QUORUM.',
          ),
          about: [pair.after, datacenterNamed(cluster, datacenter)],
        }
      }
    }
  },
})

/** Where most copies are already. */
function sourceOf(keyspace: Keyspace): string | undefined {
  const replication = placedReplication(keyspace)
  if (replication?.kind !== 'networkTopology') return undefined
  const held = [...replication.factors].filter(([, { all }]) => all > 0)
  return held.sort(([a, one], [b, other]) => other.all - one.all || (a < b ? -1 : 1))[0]?.[0]
}

/** A level of the keyspace's clients elsewhere that copies of the new datacenter can meet without any other. */
function levelMetByItAlone(keyspace: Keyspace, { datacenter, after }: ChangedFactor): string | undefined {
  const replication = placedReplication(keyspace)
  if (!replication) return undefined
  const uses = workloadsOf(keyspace).flatMap(({ uses, clients }) =>
    clients.flatMap(client =>
      uses.filter(({ kinds }) => kinds.includes('read')).map(({ level }) => ({ level, client })),
    ),
  )
  return uses.find(
    ({ level, client }) =>
      client !== datacenter &&
      !isLocal(level) &&
      level !== 'EACH_QUORUM' &&
      blockFor(level, replication, client) <= after,
  )?.level
}
