/** Reports nodes whose files are deleted. A node stays in the ring until it is decommissioned. */

import { computeQuorum } from '../../analysis/requests/consistency-level.ts'
import type { ChangedCluster } from '../../changes/comparison.ts'
import { isOperatorManaged } from '../../changes/deployment/match-operators.ts'
import { listOverriddenNodes } from '../../changes/deployment/operator-changes.ts'
import { findEditedSize } from '../../changes/list-changes.ts'
import { mayHoldData } from '../../changes/skipped-bootstraps.ts'
import { groupBy } from '../../collections/group-by.ts'
import { mentionPlan } from '../../format/commands.ts'
import { code, joinParagraphs, joinSentences, msg, numberedList } from '../../format/message-template.ts'
import { formatRepair } from '../../format/nodetool-phrases.ts'
import { namePlanLink, type Text, text } from '../../format/text.ts'
import type { Datacenter } from '../../model/cluster/cluster.ts'
import { collectSeedNodes } from '../../model/cluster/seed-map.ts'
import { getReplicationFactors } from '../../model/keyspace/replication-factors.ts'
import type { Node } from '../../model/node/node.ts'
import { getNodeDatacenter } from '../../model/node/node.ts'
import { findReplacement } from '../../model/node/replacement.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import {
  formatDecommission,
  generalDecommissionAdvice,
  interruptedDecommissionAdvice,
  listReplicaShortages,
  needsForce,
} from '../../simulation/recovery/leaving-nodes.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type FindingEffect, type ViolationText } from '../rule.ts'
import { referToPlan } from './change-advice.ts'

export default defineRule({
  id: 'change/nodes-removed',
  scope: 'change',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  title: 'node removed from the configuration files',
  description:
    'Reports nodes that were in your configuration files but are now missing. If you lower the node count (`size`) ' +
    'in K8ssandra or cass-operator, the finding is only informational.',
  rationale:
    'If you only shut a node down, it stays in the ring and still counts as a replica until it is decommissioned. ' +
    'With several nodes down, too few replicas may remain for a quorum.',
  remedy: joinParagraphs(
    'If K8ssandra or cass-operator manages the nodes, lower the size of the datacenter. The Kubernetes operator then ' +
      'decommissions them.',
    'Otherwise, work on one node at a time:',
    numberedList(
      'Run `nodetool decommission` and wait until it finishes. For a dead node, use `nodetool removenode` instead.',
      'Remove the node from the configuration files.',
    ),
    generalDecommissionAdvice,
  ),
  sources: ['Cassandra: StorageService.decommission', 'Cassandra: NodeTool'],
  invalid: `
#- cluster: 1x4
#- dc1/db4/cassandra.yaml (patch)
cluster_name: prod
#^^^^^^^^^^^^^^^^^ warning[change/nodes-removed]: decommission
#- edit
#- removed: dc1/db4
`,
  moreInvalid: [
    `
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec: { clusterName: orders, serverVersion: 4.1.8, size: 4 }
#- edit
#- east.yaml
apiVersion: cassandra.datastax.com/v1beta1
kind: CassandraDatacenter
metadata: { name: east }
spec: { clusterName: orders, serverVersion: 4.1.8, size: 3 }
#                                                        ^ info[change/nodes-removed]: The Kubernetes operator will decommission
`,
  ],
  valid: `
#- cluster: 1x4
#- edit
#- cluster: 1x4
`,
  *check(change) {
    const overridden = listOverriddenNodes(change)
    const removed = change.removed.filter(node => !overridden.has(node))
    const manual = removed.filter(node => !isOperatorManaged(node))
    const locate = (nodes: readonly Node[]) => ({
      span: findEditedSize(change, nodes[0]!) ?? nodes[0]!.span,
      entities: [change.after],
      relatedEntities: nodes,
    })
    // Only a running node can leave by itself, and a datacenter goes as a whole.
    const staysInDatacenter = (node: Node): boolean =>
      change.after.datacenters.some(({ name }) => name === getNodeDatacenter(node))
    const dead = manual.filter(node => node.observed?.state === 'down' && staysInDatacenter(node))
    const running = manual.filter(node => !dead.includes(node))
    if (dead.length > 0) yield { ...locate(dead), effect: 'breaks-later', ...describeDeadRemoval(change, dead) }
    if (running.length > 0)
      yield {
        ...locate(running),
        effect: 'breaks-later',
        ...describeManualRemoval({ ...change, removed: running }),
      }
    for (const [facts, nodes] of groupBy(removed, ({ deployed }) => deployed?.operator))
      if (facts) yield { ...locate(nodes), ...describeOperatorRemoval(change, facts.datacenter, nodes) }
  },
})

/** Sources: DecommissionNodes in cass-operator, and checkUserKeyspacesReplicationForDecommission in K8ssandra. */
function describeOperatorRemoval(
  { after }: ChangedCluster,
  datacenter: string,
  nodes: readonly Node[],
): ViolationText & { readonly effect: FindingEffect } {
  if (after.datacenters.some(({ name }) => name === datacenter))
    return {
      effect: 'informs',
      headline: text`The Kubernetes operator will decommission [node|nodes] ${nodes}${nodes.length > 1 && ', one at a time'}`,
      help: 'Do not run `nodetool decommission` yourself',
    }
  const blocking = after.keyspaces.filter(
    keyspace => !keyspace.isSystem && getReplicationFactors(keyspace)?.has(datacenter),
  )
  return {
    effect: 'breaks-later',
    headline:
      blocking.length > 0
        ? msg`The Kubernetes operator will not remove datacenter ${datacenter}, because [keyspace|keyspaces] ${blocking} still [has|have] replicas there`
        : `The Kubernetes operator will decommission datacenter ${datacenter} and delete its data volumes`,
    detail: 'Do not run `nodetool decommission` yourself.',
    help: `First move the clients to another datacenter, and run ${formatRepair()}. Then remove ${datacenter} from your keyspaces`,
  }
}

function describeDeadRemoval(change: ChangedCluster, dead: readonly Node[]): ViolationText {
  const [first] = dead as [Node]
  const heir = change.added.find(node => getNodeDatacenter(node) === getNodeDatacenter(first) && !findReplacement(node))
  const option = code(`-Dcassandra.replace_address_first_boot=${first.observed!.address}`)
  return {
    headline: text`[Node|Nodes] ${dead} [is|are] down and no longer in your files, but will stay in the ring until replaced or removed`,
    help: heir
      ? text`If ${heir} replaces ${first}, add ${option} to its JVM options. Otherwise, follow ${mentionPlan('remove-node')}`
      : referToPlan({ procedure: 'remove-node', options: { node: first.name } }),
  }
}

function describeManualRemoval(change: ChangedCluster): ViolationText {
  const { before, removed } = change
  const removedDatacenters = before.datacenters.filter(({ nodes }) => nodes.every(node => removed.includes(node)))
  const affectedKeyspace = findKeyspaceWithoutQuorum(change)
  const seeds = collectSeedNodes(before, before.nodes)
  const removesAllSeeds = seeds !== undefined && seeds.size > 0 && [...seeds].every(seed => removed.includes(seed))

  const running = getRunningCluster(before)
  const oversized = listReplicaShortages(running, removed).map(({ keyspace }) => keyspace)
  const command = code(formatDecommission(needsForce(running, removed)))
  const decommission = text`${oversized.length > 0 && `${formatRepair()}, and then `}${command} on ${removed.length > 1 ? 'one node at a time' : removed}`
  const loss =
    oversized.length > 0 && msg`. That leaves [keyspace|keyspaces] ${oversized} with fewer nodes than replicas`
  const [datacenter] = removedDatacenters
  const isDead = removed.some(({ observed }) => observed?.state === 'down')
  const directHelp = removesAllSeeds
    ? text`First add other nodes to every seed list, then run ${decommission}${loss}. ${interruptedDecommissionAdvice}`
    : text`Run ${decommission} before you apply this edit${loss}. ${interruptedDecommissionAdvice}`

  return {
    headline: text`[Node|Nodes] ${removed} [is|are] no longer in your files, but will stay in the ring until ${isDead ? 'removed' : 'decommissioned'}`,
    detail: joinSentences(
      affectedKeyspace !== undefined &&
        `If you only shut ${removed.length > 1 ? 'them' : 'it'} down, keyspace ${code(affectedKeyspace)} may lose quorum.`,
      removesAllSeeds &&
        (datacenter ? 'No seed will remain, so add other nodes to every seed list first.' : 'No seed will remain.'),
      datacenter &&
        !isDead &&
        joinSentences(
          `Before you decommission, run ${formatRepair()},`,
          msg`and remove [datacenter|datacenters] ${removedDatacenters} from the replication of your keyspaces.`,
          `Then run \`nodetool decommission\` on one node at a time. ${interruptedDecommissionAdvice}.`,
        ),
      removed.some(({ deployed }) => deployed?.container?.statefulSet) &&
        'Kubernetes only deletes the pods, so the decommission must come before this edit.',
    ),
    help: datacenter ? adviseOnDatacenter(datacenter, isDead) : directHelp,
  }
}

/** Once the base keeps no data in the datacenter, this edit is the last step of the plan. */
function adviseOnDatacenter({ name, cluster }: Datacenter, isDead: boolean): Text {
  const link = { procedure: 'remove-datacenter', options: { dc: name } }
  if (isDead || mayHoldData(cluster, name)) return referToPlan(link)
  return text`Decommission these nodes before you apply this edit, as ${namePlanLink(link)} says`
}

function findKeyspaceWithoutQuorum({ before, removed }: ChangedCluster): string | undefined {
  const removedCounts = new Map<string, number>()
  for (const { location } of removed) {
    const datacenter = knownValue(location.datacenter)
    if (datacenter !== undefined) removedCounts.set(datacenter, (removedCounts.get(datacenter) ?? 0) + 1)
  }
  return before.keyspaces.find(keyspace =>
    [...(getReplicationFactors(keyspace) ?? [])].some(
      ([datacenter, { total }]) => total > 0 && (removedCounts.get(datacenter) ?? 0) > total - computeQuorum(total),
    ),
  )?.name
}
