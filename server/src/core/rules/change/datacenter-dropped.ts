import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { listReplicationFactorChanges } from '../../changes/changed-factors.ts'
import type { ClusterEdit } from '../../changes/comparison.ts'
import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { joinParagraphs, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { getWorkloads } from '../../model/client/workload.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { lacksDatacenter } from '../../model/cluster/exact-counts.ts'
import { listUnmatchedDatacenters } from '../../model/cluster/map-datacenters.ts'
import { datacenterEntity } from '../../model/entity.ts'
import type { Node } from '../../model/node/node.ts'
import { interruptedDecommissionAdvice } from '../../simulation/recovery/leaving-nodes.ts'
import { defineEditRule, type Violation } from '../rule.ts'
import { createRevertFixes } from './change-advice.ts'
import { adviseOnEdit } from './edit-safety.ts'

export default defineEditRule({
  id: 'change/datacenter-dropped',
  scope: 'change',
  effects: ['breaks-later', 'never-works'],
  certainty: 'proven',
  title: 'replication change that leaves a datacenter with no replicas',
  description: joinParagraphs(
    'Reports an edit that removes a datacenter from the replication of a keyspace, although that datacenter still ' +
      'has nodes, or may have some whose files are elsewhere.',
    'The finding is an error if clients there use a local consistency level, such as LOCAL_QUORUM. Foretell reads ' +
      'their level from foretell.yaml or from the client configuration files.',
  ),
  rationale:
    'LOCAL_ONE and LOCAL_QUORUM requests fail immediately in the datacenter that loses its replicas. Requests at ' +
    'other consistency levels go to a remote datacenter.',
  remedy: joinParagraphs(
    numberedList(
      'Move the clients to another datacenter.',
      `Run ${formatRepair({ keyspace: 'KEYSPACE' })}, so that the remaining datacenters have the latest writes.`,
      'Remove the datacenter from the keyspace.',
    ),
    'If you are removing the whole datacenter, run `nodetool decommission` afterward, on one node at a time. ' +
      `Do not run this command if a Kubernetes operator manages the nodes. ${interruptedDecommissionAdvice}.`,
  ),
  errorMessages: ['UnavailableException', 'Cannot achieve consistency level …'],
  sources: ['Cassandra: ConsistencyLevel', 'Apache Cassandra documentation: decommissioning a datacenter'],
  supersededBy: [{ rule: 'change/keyspace-moved', sharing: 'keyspace' }],
  invalid: `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1] }]
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/datacenter-dropped]: dc2
`,
  moreInvalid: [
    `
#- cluster: 2x3
#- foretell.yaml
workloads: [{ keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }]
#                                   ^^^^^^^^^^^^ error[consistency/level-never-met]
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 error[change/datacenter-dropped]: LOCAL_QUORUM
`,
  ],
  valid: `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
`,
  fixed: { replace: "'dc1': 3", with: "'dc1': 3, 'dc2': 3" },
  check: checkEdit,
})

function* checkEdit({ after: cluster, keyspaces, configs }: ClusterEdit): Iterable<Violation> {
  for (const pair of keyspaces.pairs)
    for (const { datacenter, after: newRf } of listReplicationFactorChanges(pair) ?? []) {
      const nodes = cluster?.datacenters.find(({ name }) => name === datacenter)?.nodes
      if (newRf > 0 || (cluster && !nodes && !mayHaveHiddenNodes(cluster, pair.before, datacenter))) continue
      yield { ...reportDrop(pair, datacenter, cluster, nodes), help: adviseOnEdit(pair, configs) }
    }
}

function reportDrop(
  pair: BeforeAfter<Keyspace>,
  datacenter: string,
  cluster: Cluster | undefined,
  nodes: readonly Node[] | undefined,
): Omit<Violation, 'help'> {
  const level = nodes && (findLocalClientLevel(pair.after, datacenter) ?? findLocalClientLevel(pair.before, datacenter))
  return {
    span: pair.after.replication.span,
    effect: level === undefined ? 'breaks-later' : 'never-works',
    headline:
      level === undefined
        ? `Keyspace ${pair.after.name} will have no replicas in datacenter ${datacenter}${nodes ? ', which still has nodes' : ''}`
        : `All ${level} requests to keyspace ${pair.after.name} from datacenter ${datacenter} will fail, because it will have no replicas there`,
    detail:
      level === undefined && nodes && !nodes.every(isOperatorManaged)
        ? `If you are removing all of ${datacenter}, decommission its nodes after this change, one at a time. ${interruptedDecommissionAdvice}.`
        : undefined,
    entities: [pair.after, ...(cluster ? [datacenterEntity(cluster, datacenter)] : [])],
    fixes: () =>
      cluster ? createRevertFixes('the replication', pair.after.replication.span, pair.before.replication.span) : [],
  }
}

/** An edit that corrects a misspelled name takes replicas from no node. */
function mayHaveHiddenNodes(cluster: Cluster, before: Keyspace, datacenter: string): boolean {
  const isTypo = listUnmatchedDatacenters(before.cluster!).some(
    ({ kind, name }) => kind !== 'alias' && name === datacenter,
  )
  return !isTypo && !lacksDatacenter(cluster, datacenter) && !lacksDatacenter(before.cluster, datacenter)
}

/** Finds a local consistency level that clients in the datacenter use. Default workloads do not count. */
function findLocalClientLevel(keyspace: Keyspace, datacenter: string): string | undefined {
  return getWorkloads(keyspace)
    .filter(({ config, clients }) => config && clients.includes(datacenter))
    .flatMap(({ uses }) => uses)
    .find(({ level }) => isLocalLevel(level))?.level
}
