/**
 * Reports a lowered replication factor. Without a repair first, writes can be lost with the replicas that are dropped.
 */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { listAnyFactorChanges } from '../../changes/changed-factors.ts'
import type { ClusterEdit } from '../../changes/comparison.ts'
import { describeDataRisks } from '../../changes/data-risks.ts'
import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { listReplicationRisks } from '../../changes/replication-risks.ts'
import { joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatCleanup, formatRepair } from '../../format/nodetool-phrases.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { countAllNodes } from '../../model/cluster/exact-counts.ts'
import { isDeploymentDefault } from '../../source/rendered-file.ts'
import { defineEditRule, type Violation, type ViolationText } from '../rule.ts'
import { createRevertFixes } from './change-advice.ts'
import { adviseOnEdit } from './edit-safety.ts'

export default defineEditRule({
  id: 'change/replicas-dropped',
  scope: 'change',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  title: 'lowered replication factor',
  description: joinParagraphs(
    'Reports an edit that lowers the replication factor (RF) of a keyspace, but not to 0.',
    'If the new RF is at least the number of nodes, every node keeps all the data. The finding is then only ' +
      'informational.',
  ),
  rationale:
    'Reads may miss writes that exist only on the removed replicas, and a cleanup may delete those writes ' +
    'permanently. The keyspace may also tolerate fewer node failures.',
  remedy: joinParagraphs(
    numberedList(
      'Make sure that the lower replication factor still tolerates the failures that you expect.',
      `Run ${formatRepair({ keyspace: 'KEYSPACE' })}, so that the remaining replicas have every write.`,
      'Lower the replication factor.',
      `Run ${formatCleanup({ keyspace: 'KEYSPACE', on: 'every node of the datacenter' })}.`,
    ),
  ),
  sources: ['Cassandra: AlterKeyspaceStatement', 'Cassandra: NetworkTopologyStrategy'],
  invalid: `
#- cluster: 1x5
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 5};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 warning[change/replicas-dropped]: cleanup
`,
  moreInvalid: [
    `
#- cluster: 1x1
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
#- edit
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'SimpleStrategy', 'replication_factor': 1};
--  ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^ 💡 info[change/replicas-dropped]: No data moves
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
  fixed: { replace: "'dc1': 3", with: "'dc1': 5" },
  check: checkEdit,
})

function* checkEdit({ keyspaces, configs }: ClusterEdit): Iterable<Violation> {
  for (const pair of keyspaces.pairs)
    for (const { datacenter, before: oldRf, after: newRf } of listAnyFactorChanges(pair)) {
      if (newRf === 0 || newRf >= oldRf || isGeneratedByOperator(pair.after)) continue
      const headline = `Keyspace ${pair.after.name} goes from RF ${oldRf} to RF ${newRf}${datacenter === undefined ? '' : ` in datacenter ${datacenter}`}`
      const nodeCount = countNodes(pair.before, datacenter)
      const dropsReplicas = newRf < nodeCount
      yield {
        span: pair.after.replication.span,
        effect: dropsReplicas ? 'breaks-later' : 'informs',
        ...(dropsReplicas
          ? { ...describeDrop(pair, headline, oldRf, newRf), help: adviseOnEdit(pair, configs) }
          : {
              headline,
              detail: describeKeptReplicas(nodeCount, datacenter),
              help: 'Check that the lower replication factor is also enough when you add nodes',
            }),
        entities: [pair.after],
        cause: `${pair.after.name} ${oldRf} ${newRf}`,
        fixes: () => createRevertFixes('the replication', pair.after.replication.span, pair.before.replication.span),
      }
    }
}

const isGeneratedByOperator = ({ statement }: Keyspace) => isDeploymentDefault(statement)

/** Counts the nodes that can be replicas. Returns infinity if the files may not show all of them. */
function countNodes({ cluster }: Keyspace, datacenter: string | undefined): number {
  return countAllNodes(cluster, datacenter) ?? Number.POSITIVE_INFINITY
}

function describeKeptReplicas(nodeCount: number, datacenter: string | undefined): string {
  const scope = datacenter === undefined ? 'the cluster' : 'the datacenter'
  if (nodeCount === 0) return `No data moves, because ${scope} has no nodes.`
  return msg`No data moves, because ${scope} has only ${nodeCount} [node|nodes], which [keeps|each keep] all the data.`
}

function describeDrop(
  pair: BeforeAfter<Keyspace>,
  change: string,
  oldRf: number,
  newRf: number,
): Omit<ViolationText, 'help'> {
  const getTolerance = (rf: number) => rf - computeQuorum(rf)
  const risks = listReplicationRisks(pair).filter(({ kind }) => kind === 'writes-lost' || kind === 'stale-read')
  const { name, cluster } = pair.after
  return {
    headline: `${change}, which can lose unrepaired writes`,
    detail: joinSentences(
      getTolerance(newRf) < getTolerance(oldRf) &&
        `A quorum will tolerate ${pluralize(getTolerance(newRf), 'replica')} down instead of ${getTolerance(oldRf)}.`,
      describeDataRisks(risks)[0] ?? 'Some writes may exist only on the replicas that are removed.',
      cluster?.nodes.every(isOperatorManaged)
        ? 'After the change, a cleanup CassandraTask frees the disk space.'
        : `To free the disk space after the change, run ${formatCleanup({ keyspace: name })}.`,
    ),
  }
}
