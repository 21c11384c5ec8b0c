import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { groupBy } from '../../collections/group-by.ts'
import { sumBy, unique } from '../../collections/lists.ts'
import type { DisruptionBudget } from '../../deployments/runtime-facts.ts'
import { joinParagraphs, joinSentences } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import { assessRequest } from '../../simulation/assessment/assess-request.ts'
import { createNodeFailure } from '../../simulation/scenario/cluster-projection.ts'
import { asGiven } from '../../simulation/scenario/prepare-cluster.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule } from '../rule.ts'
import { describeOtherRequests, listTolerantRequests, type TolerantRequest } from './node-group-failures.ts'

export default defineRule({
  id: 'failure/drain-evicts-too-many',
  scope: 'cluster',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  appliesTo: 'multi-node',
  title: 'disruption budget that allows too many evictions',
  description: joinParagraphs(
    'Reports a PodDisruptionBudget that lets a drain evict more nodes at once than the expected requests tolerate.',
    joinSentences(
      "The budget may also come from `maxUnavailable` of a CassandraDatacenter, or from `pdb` in Bitnami's chart.",
      'The evictions of several budgets in one datacenter add up.',
    ),
  ),
  rationale: joinSentences(
    'During an upgrade of Kubernetes or a scale-down of its workers, pods are evicted as fast as their budgets allow.',
    'Evictions do not follow racks, so they can take down several replicas of a row.',
  ),
  remedy: joinParagraphs(
    'Use one budget for all pods of a datacenter, with `maxUnavailable: 1` and no `minAvailable`.',
    'Remove any other budget for these pods, because Kubernetes refuses to evict a pod that has two.',
  ),
  sources: ['Kubernetes: getExpectedPodCount', 'cass-operator: newPodDisruptionBudgetForDatacenter'],
  invalid: `
#- cassandra-nodes.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db }
spec:
  serviceName: db
  replicas: 3
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - { name: db, image: "cassandra:5.0", env: [{ name: CASSANDRA_SEEDS, value: db-0.db }] }
#- budget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db }
spec:
  selector: { matchLabels: { app: db } }
  minAvailable: 1
#               ^ warning[failure/drain-evicts-too-many]: evict 2 nodes
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 3};
`,
  valid: { replace: 'minAvailable: 1', with: 'maxUnavailable: 1' },
  *check(cluster) {
    const reported = new Set<DisruptionBudget>()

    // Each budget alone, and then the budgets of each datacenter together.
    const groups = [...groupBy(cluster.nodes, getBudget).values(), ...cluster.datacenters.map(({ nodes }) => nodes)]
    for (const group of groups) {
      const nodes = group.filter(getBudget)
      const budgets = unique(nodes.map(node => getBudget(node)!))
      const evictions = sumBy(budgets, budget => budget.evictions)
      if (evictions < 2 || budgets.some(budget => reported.has(budget))) continue

      const requests = listTolerantRequests(cluster).filter(request => canDrainBreak(cluster, nodes, request))
      if (requests.length === 0) continue
      for (const budget of budgets) reported.add(budget)

      const [first, ...others] = budgets
      const { level, keyspace, toleratedNodes } = requests[0]!
      const subject =
        others.length > 0 ? `${budgets.length} disruption budgets together let` : 'The disruption budget lets'
      yield {
        span: first!.span,
        headline: `${subject} a drain evict ${evictions} nodes, but ${level} tolerates ${toleratedNodes}`,
        detail: joinSentences(
          `Requests to keyspace ${keyspace} may fail while Kubernetes workers are drained.`,
          describeOtherRequests(requests),
        ),
        help:
          others.length > 0
            ? 'Replace them with one budget for the whole datacenter, with `maxUnavailable: 1`'
            : adviseOnLimit(nodes[0]!),
        related: others.map(({ name, span }) => ({ span, message: `budget ${name}` })),
        entities: [nodes[0]!],
        relatedEntities: [cluster],
      }
    }
  },
})

const getBudget = ({ deployed }: Node): DisruptionBudget | undefined => deployed?.disruptionBudget

function adviseOnLimit({ deployed }: Node): string {
  if (deployed?.operator) return 'Set `maxUnavailable: 1`'
  return deployed?.helm
    ? 'Set `pdb.maxUnavailable: 1` and `pdb.minAvailable: ""`'
    : 'Replace this limit with `maxUnavailable: 1`'
}

/** A drain may evict any of the nodes, so it suffices that the worst choice is not certain to be survived. */
function canDrainBreak(cluster: Cluster, nodes: readonly Node[], request: TolerantRequest): boolean {
  const { level, client, toleratedNodes } = request
  const isLocal = (node: Node) => getNodeDatacenter(node) === client
  const choices = isLocalLevel(level) ? [nodes.filter(isLocal)] : [nodes.filter(isLocal), nodes]
  return choices.map(chooseEvictions).some(evicted => {
    if (evicted.length <= toleratedNodes) return false
    const failure = createNodeFailure(cluster, evicted)
    const result = assessRequest(
      { basis: asGiven(cluster), failure, onlyCertain: true, dependencies: 'none' },
      request,
    )?.result
    return result !== undefined && result !== 'ok'
  })
}

/** Uses up every budget, and takes the nodes from as many racks as possible, because those share the most rows. */
function chooseEvictions(nodes: readonly Node[]): readonly Node[] {
  const racks = groupBy(nodes, ({ location }) => `${knownValue(location.datacenter)}/${knownValue(location.rack)}`)
  const interleaved = [...racks.values()]
    .flatMap(rack => rack.map((node, position) => ({ node, position })))
    .sort((a, b) => a.position - b.position)
    .map(({ node }) => node)
  return [...groupBy(interleaved, getBudget)].flatMap(([budget, members]) => members.slice(0, budget!.evictions))
}
