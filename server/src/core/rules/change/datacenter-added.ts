/**
 * Reports a datacenter that is added to a keyspace's replication. Its replicas return no data until they are rebuilt.
 */

import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { listReplicationFactorChanges, type ReplicationFactorChange } from '../../changes/changed-factors.ts'
import type { ClusterEdit } from '../../changes/comparison.ts'
import { holdsRoles } from '../../changes/data-risks.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { listReplicationRisks } from '../../changes/replication-risks.ts'
import { listDatacentersWithReplicas } from '../../changes/safe-replication.ts'
import { bulletList, joinParagraphs, msg, numberedList } from '../../format/message-template.ts'
import { formatRebuild } from '../../format/nodetool-phrases.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { toFactors } from '../../model/keyspace/plain-factors.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { defineEditRule, type FindingEffect, type Violation, type ViolationText } from '../rule.ts'
import { adviseOnEdit } from './edit-safety.ts'

export default defineEditRule({
  id: 'change/datacenter-added',
  scope: 'change',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  title: 'datacenter added to a keyspace, with no data until a rebuild',
  description: joinParagraphs(
    'Reports a datacenter that is added to the replication of an existing keyspace.',
    'The finding is a warning if clients in other datacenters may miss data. For example, reads at ONE or QUORUM may ' +
      'use the new replicas before they have any data.',
  ),
  rationale: joinParagraphs(
    'Reads may miss data, because the new replicas are empty until you rebuild them. The effect depends on the read:',
    bulletList(
      'If it uses only new replicas, it finds none of the existing rows.',
      'If its quorum includes some new replicas, it may miss recent writes.',
      'If it uses LOCAL_QUORUM in another datacenter, it is safe.',
    ),
  ),
  remedy: joinParagraphs(
    numberedList(
      'Switch the clients in the existing datacenters to LOCAL_QUORUM.',
      'Start the new nodes with `auto_bootstrap: false`.',
      'Add the new datacenter to the keyspace.',
      `For each keyspace, including system_auth, run ${formatRebuild('each new node')}.`,
      'Wait for every rebuild to finish before you send clients to the new datacenter.',
    ),
  ),
  sources: [
    'Cassandra: AlterKeyspaceStatement',
    'Apache Cassandra documentation: adding a datacenter (nodetool rebuild)',
  ],
  supersededBy: [{ rule: 'change/keyspace-moved', sharing: 'keyspace' }],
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
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[change/datacenter-added]: rebuild -ks shop -- dc1
`,
    `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }]
#- users.cql
CREATE KEYSPACE users WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ info[change/datacenter-added]: rebuild -ks shop -- dc1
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
  check: checkEdit,
})

function* checkEdit({ after: cluster, keyspaces, configs }: ClusterEdit): Iterable<Violation> {
  for (const pair of keyspaces.pairs) {
    const replication = getRingReplication(pair.before)
    // The rebuild of another keyspace does not copy the roles. An operator that replicates them also rebuilds them.
    const needsRoles = holdsRoles(pair.after.name, cluster) && !isDeploymentDefault(pair.after.statement)
    if (!replication || (pair.after.isSystem && !needsRoles)) continue

    // A keyspace that had no replicas has no data to miss.
    const from = toFactors(replication)
    if (listDatacentersWithReplicas(pair.before.cluster, from).length === 0) continue

    for (const rfChange of listReplicationFactorChanges(pair) ?? []) {
      const { datacenter, before: oldRf } = rfChange
      if (oldRf > 0 || cluster?.datacenters.every(({ name }) => name !== datacenter)) continue
      // The failed assertion reports it, and a rebuild would copy the data there.
      const config = configs?.getConfig(pair.after.statement.file.path)
      if (!mayStoreIn({ ...pair.after, config }, datacenter)) continue
      yield {
        span: pair.after.replication.span,
        ...describeAddition(pair, rfChange),
        help: adviseOnEdit(pair, configs),
        entities: [pair.after, ...keyspaceDatacenterEntities(pair.after, datacenter)],
      }
    }
  }
}

function describeAddition(
  pair: BeforeAfter<Keyspace>,
  { datacenter, after: newRf }: ReplicationFactorChange,
): Omit<ViolationText, 'help'> & { readonly effect: FindingEffect } {
  // Clients do not choose the level of a login.
  const level = pair.after.isSystem ? undefined : findAffectedLevel(pair)
  const keyspace = pair.after.name
  const addition = msg`This edit adds ${newRf} empty [replica|replicas] of keyspace ${keyspace} in datacenter ${datacenter}`
  if (level === undefined) return { effect: 'informs', headline: addition }
  return {
    effect: 'breaks-later',
    headline: `Reads of keyspace ${keyspace} at ${level} may miss existing data until datacenter ${datacenter} is rebuilt`,
    detail: `${addition}.`,
  }
}

/** Finds a consistency level at which reads can miss data in any datacenter, because empty replicas count for it. */
function findAffectedLevel(pair: BeforeAfter<Keyspace>): string | undefined {
  return listReplicationRisks(pair).find(
    ({ kind, access }) => (kind === 'empty-read' || kind === 'stale-read') && access && !isLocalLevel(access.level),
  )?.access?.level
}
