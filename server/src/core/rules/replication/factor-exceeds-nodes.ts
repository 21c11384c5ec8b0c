/**
 * Reports a replication factor that exceeds the number of nodes.
 *
 * Cassandra does not create the extra replicas, but consistency levels still count them.
 */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text, type Wording } from '../../format/text.ts'
import { pluralize } from '../../format/text-format.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import { isSingleNodeCluster } from '../../model/cluster/single-node.ts'
import { keyspaceDatacenterEntities } from '../../model/entity.ts'
import { countNodesByDatacenter, isReplicationStatementAccepted } from '../../model/keyspace/keyspace-validation.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import { knownValue } from '../../source/fact.ts'
import type { Span } from '../../source/span.ts'
import { defineRule } from '../rule.ts'
import { recommendedRf } from '../shared/factor-plan.ts'
import { adviseOnFactors, adviseOnNodes, adviseOnSimpleFactor, toAdvised } from '../shared/replication-advice.ts'
import { findReplicationMapEntry } from '../shared/replication-maps.ts'
import { supersededByLocationName } from '../shared/supersessions.ts'

export default defineRule({
  id: 'replication/factor-exceeds-nodes',
  scope: 'keyspace',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'tuning',
  title: 'replication factor above the number of nodes',
  description: joinSentences(
    'Reports a user keyspace whose replication factor is higher than the number of nodes in the datacenter.',
    'With SimpleStrategy, the nodes of the whole cluster are counted.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'Requests tolerate fewer node failures than the replication factor suggests.',
      'Cassandra calculates a quorum from the replication factor, but stores at most one replica per node.',
    ),
    'For example, with two nodes and RF 3, LOCAL_QUORUM needs both nodes.',
  ),
  remedy: joinSentences(
    'Add nodes. If they exist already, list them in foretell.yaml.',
    'Lower the replication factor only if it stays at 3 or more, and its quorum then tolerates more failed nodes.',
  ),
  errorMessages: [
    'Your replication factor … for keyspace … is higher than the number of nodes …',
    'UnavailableException',
    'Cannot achieve consistency level …',
  ],
  sources: ['Cassandra: NetworkTopologyStrategy.maybeWarnOnOptions, ConsistencyLevel.blockFor'],
  supersededBy: supersededByLocationName,
  invalid: `
#- cluster: 2x2
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 2, 'dc2': 3};
--                                                        ^ warning[replication/factor-exceeds-nodes]: 2 nodes
`,
  moreInvalid: [
    `
#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 33};
--                                              ^^ 💡 warning[replication/factor-exceeds-nodes]: 3 nodes
`,
  ],
  valid: `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication =
    {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`,
  fixed: { replace: ': 33};', with: ': 3};' },
  *check(keyspace) {
    const nodeCounts = countNodesByDatacenter(keyspace.cluster) ?? keyspace.cluster?.stated?.sizes
    // Cassandra does not give this warning for its system keyspaces.
    if (keyspace.isSystem || !isReplicationStatementAccepted(keyspace)) return

    const { name } = keyspace
    for (const shortage of [
      ...findClusterShortage(keyspace),
      ...(nodeCounts ? findDatacenterShortages(keyspace, nodeCounts) : []),
    ]) {
      const { rf, nodeCount, datacenter, span, isLiteral } = shortage
      const [scope, level] = datacenter ? [`datacenter ${datacenter}`, 'LOCAL_QUORUM'] : ['the cluster', 'QUORUM']
      const target = findLowerFactor(keyspace, shortage)

      yield {
        span,
        headline: `Keyspace ${name} has RF ${rf}, but ${scope} has only ${pluralize(nodeCount, 'node')}`,
        detail: `${level} needs ${computeQuorum(rf)} replicas${describeOutcome(computeQuorum(rf), nodeCount)}.`,
        help: adviseOnShortage(keyspace, shortage, target),
        entities: [keyspace, ...(datacenter ? keyspaceDatacenterEntities(keyspace, datacenter) : [])],
        relatedEntities: datacenter ? [] : (keyspace.cluster?.datacenters ?? []),
        trialEdits: isLiteral ? [{ span, newText: String(nodeCount) }] : undefined,
        fixes: () =>
          isLiteral && target !== undefined
            ? [
                {
                  title: `Set the replication factor to ${target}`,
                  safe: false,
                  edits: [{ span, newText: String(target) }],
                },
              ]
            : [],
      }
    }
  },
})

/**
 * Finds a common RF whose quorum spares more nodes than the present one. The usual factor of the other datacenters is
 * better than one replica on every node, and `33` is a typo of `3`. Below 3, Foretell would advise raising it again.
 */
function findLowerFactor(keyspace: Keyspace, { rf, nodeCount }: NodeShortage): number | undefined {
  const others = [...(getReplicationFactors(keyspace)?.values() ?? [])].map(({ total }) => total)
  const largest = Math.max(recommendedRf, nodeCount - 1 + (nodeCount % 2))
  const countSpare = (factor: number): number => Math.min(factor, nodeCount) - computeQuorum(factor)

  return [...others, ...(rf >= 10 ? [recommendedRf] : []), largest].find(
    factor => factor >= recommendedRf && factor <= Math.max(nodeCount, largest) && countSpare(factor) > countSpare(rf),
  )
}

function adviseOnShortage(keyspace: Keyspace, shortage: NodeShortage, lower: number | undefined): Wording {
  const { rf, nodeCount, datacenter } = shortage
  const subject = toAdvised(keyspace)
  if (lower !== undefined)
    return datacenter === undefined
      ? adviseOnSimpleFactor(subject, lower)
      : adviseOnFactors(subject, new Map([[datacenter, lower]]))

  const nodes = adviseOnNodes(subject, [{ datacenter, count: rf, present: nodeCount }])
  const isForDevelopers = subject.cluster && isSingleNodeCluster(subject.cluster)
  return isForDevelopers
    ? text`${nodes}. If this one node is only for development, create the keyspace there with RF 1`
    : nodes
}

function describeOutcome(quorum: number, nodeCount: number): string {
  if (quorum > nodeCount) return ' and will always fail'
  return quorum === nodeCount ? ', so it will fail whenever one of these nodes is down' : ''
}

interface NodeShortage {
  readonly rf: number
  readonly nodeCount: number
  readonly datacenter: string | undefined
  readonly span: Span
  /** Whether `span` is the literal replication factor, which a fix can replace. */
  readonly isLiteral: boolean
}

/** Finds a shortage for SimpleStrategy, which counts the nodes of all datacenters. */
function findClusterShortage({ replication, cluster }: Keyspace): readonly NodeShortage[] {
  if (replication.kind !== 'simple' || !cluster || getKnowledge(cluster).extent === 'open') return []
  const nodeCount = cluster.nodes.length
  const rf = knownValue(replication.rf)?.total ?? 0
  if (rf <= nodeCount || nodeCount === 0) return []
  const rfSpan = replication.rf.kind === 'known' ? replication.rf.span : undefined
  return [{ rf, nodeCount, datacenter: undefined, span: rfSpan ?? replication.span, isLiteral: rfSpan !== undefined }]
}

function findDatacenterShortages(keyspace: Keyspace, nodeCounts: ReadonlyMap<string, number>): readonly NodeShortage[] {
  const { replication } = keyspace
  const implicitRf = replication.kind === 'network-topology' ? replication.otherDatacenters : undefined
  const implicitSpan = implicitRf?.kind === 'known' ? implicitRf.span : undefined
  return [...(getReplicationFactors(keyspace) ?? [])].flatMap(([datacenter, { total }]) => {
    const nodeCount = nodeCounts.get(datacenter) ?? 0
    if (nodeCount === 0 || total <= nodeCount) return []
    const rfLiteral = findReplicationMapEntry(keyspace, datacenter)?.value
    const span = rfLiteral?.span ?? implicitSpan ?? replication.span
    return [{ rf: total, nodeCount, datacenter, span, isLiteral: rfLiteral !== undefined }]
  })
}
