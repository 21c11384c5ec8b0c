import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import type { ComposeServiceFacts } from '../../deployments/runtime-facts.ts'
import { bulletList, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { type Text, text } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getResolvedSeedMap } from '../../model/cluster/seed-map.ts'
import { getJvmFacts } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { defineRule, type Violation } from '../rule.ts'

export default defineRule({
  id: 'deploy/concurrent-bootstrap',
  scope: 'cluster',
  effects: ['breaks-later', 'informs'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'containers that bootstrap at the same time',
  description: joinParagraphs(
    joinSentences(
      'Reports two or more non-seed containers that start without waiting for each other.',
      'The rule applies only before Cassandra 6.0.',
    ),
    'The rule skips a container that has an init container, or whose start command seems to wait for another node.',
  ),
  rationale: joinParagraphs(
    joinSentences(
      'A new non-seed node exits if it sees another node bootstrapping.',
      'If two nodes bootstrap before they see each other, they may choose the same tokens.',
    ),
    joinSentences(
      'In Compose, `depends_on` without a condition does not wait until Cassandra is ready.',
      'In Kubernetes, a StatefulSet waits only if it has both the OrderedReady policy and a readiness probe.',
    ),
  ),
  remedy: joinParagraphs(
    'Start one node at a time:',
    bulletList(
      'Compose: add a health check, and make each node depend on the previous one with `condition: service_healthy`.',
      'Kubernetes: use a StatefulSet with a readiness probe, or add one pod at a time.',
    ),
  ),
  errorMessages: [
    'Other bootstrapping/leaving/moving nodes detected, cannot bootstrap while cassandra.consistent.rangemovement is true',
  ],
  sources: [
    'Cassandra: StorageService (Other bootstrapping/leaving/moving nodes detected)',
    'Kubernetes: StatefulSets, Pod management policies',
  ],
  supersededBy: [
    { rule: 'deploy/seed-unresolvable', sharing: 'node' },
    { rule: 'deploy/host-network-shared', sharing: 'node' },
  ],
  invalid: `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
  db2:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    depends_on: [db1]
  db3:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    depends_on: [db2]
#               ^^^^^ warning[deploy/concurrent-bootstrap]: db2 and db3
`,
  moreInvalid: [
    `
#- compose.yaml
services:
  db1:
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
  worker:
# ^^^^^^ info[deploy/concurrent-bootstrap]: restart
    image: cassandra:4.1
    environment: { CASSANDRA_SEEDS: db1 }
    restart: always
    scale: 2
`,
  ],
  valid: `
#- compose.yaml
x-node: &node
  image: cassandra:4.1
  environment: { CASSANDRA_SEEDS: db1 }
  healthcheck:
    test: nodetool statusbinary | grep -qx running
    start_period: 5m
services:
  db1: *node
  db2:
    <<: *node
    depends_on: { db1: { condition: service_healthy } }
  db3:
    <<: *node
    depends_on: { db2: { condition: service_healthy } }
`,
  *check(cluster) {
    const containers = cluster.nodes.filter(node => node.deployed?.startup)
    for (const nodes of groupBy(containers, node => node.deployment?.scope).values()) {
      const violations = getService(nodes[0]!) ? checkServices(cluster, nodes) : checkPods(cluster, nodes)
      for (const violation of violations) yield { ...violation, entities: [cluster] }
    }
  },
})

const getService = (node: Node) => node.deployed?.container?.composeService

/** Checks whether a node certainly bootstraps as soon as its container starts for the first time. */
function bootstrapsAtStart(cluster: Cluster, node: Node): boolean {
  const seeds = getResolvedSeedMap(cluster).allLists.get(node)
  if (!seeds || seeds.some(({ target }) => target === node || target === 'name' || target === 'stranger')) return false
  const { properties, flags } = getJvmFacts(node)
  return (
    !node.deployed?.startup?.mayWait &&
    !isVersionCertainlySince(node.version, '6.0') &&
    (knownValue(getBooleanSetting(node, 'auto_bootstrap', true)) ?? node.deployed?.startup?.hasImageDefaults) ===
      true &&
    !['consistent.rangemovement', 'auto_bootstrap', 'join_ring'].some(name => properties.has(`cassandra.${name}`)) &&
    !flags.some(flag => flag.placeholder)
  )
}

const describeConflict = (nodes: readonly Node[]): Text =>
  text`Nodes ${nodes} will bootstrap at the same time on their first start, and may exit`

const conflictEffect =
  'A node exits if it sees another one bootstrapping ("Other bootstrapping/leaving/moving nodes detected").'

function* checkServices(cluster: Cluster, nodes: readonly Node[]): Generator<Violation> {
  const stages = computeStartStages(nodes)
  const bootstrapping = nodes.filter(node => stages.has(getService(node)!.name) && bootstrapsAtStart(cluster, node))
  for (const group of groupBy(bootstrapping, node => stages.get(getService(node)!.name)).values()) {
    const [first, second] = group
    if (!first || !second) continue
    const restarts = group.every(node => getService(node)!.restartsOnFailure)
    // Without `depends_on`, the user may start the services one at a time.
    const isMeantToBeOrdered = group.some(node => getService(node)!.dependencies.length > 0)
    const areReplicas = getService(first)!.name === getService(second)!.name
    yield {
      span: (areReplicas ? undefined : getService(second)!.dependenciesSpan) ?? second.deployed!.span,
      effect: isMeantToBeOrdered && !restarts ? 'breaks-later' : 'informs',
      headline: describeConflict(group),
      detail: joinSentences(conflictEffect, restarts && 'Docker will restart it until it has joined.'),
      help: areReplicas
        ? 'Add one container at a time with `docker compose up --scale`'
        : 'Add a health check, and make each node depend on the previous one with `condition: service_healthy`',
      relatedEntities: group,
    }
  }
}

/**
 * Computes how many nodes must become healthy, one after another, before each service starts. Services in the same
 * stage do not wait for each other. A service has no stage if it, or a service that it depends on, may wait for
 * something unknown. Uses Kahn's algorithm.
 */
function computeStartStages(nodes: readonly Node[]): ReadonlyMap<string, number> {
  const predictable = nodes.filter(node => !node.deployed!.startup!.mayWait && !getService(node)!.mayStartSeparately)
  const services = new Map(predictable.map(node => [getService(node)!.name, getService(node)!]))
  const dependents = new Map<string, ComposeServiceFacts[]>()
  for (const service of services.values())
    for (const dependency of service.dependencies) addToGroup(dependents, dependency.service, service)
  const stages = new Map<string, number>()
  const queue = [...services.values()].filter(({ dependencies }) => dependencies.length === 0)
  for (const { name, dependencies } of queue) {
    const earliest = dependencies.map(({ service, waitsUntilReady }) => stages.get(service)! + Number(waitsUntilReady))
    stages.set(name, Math.max(0, ...earliest))
    for (const dependent of dependents.get(name) ?? [])
      if (dependent.dependencies.every(({ service }) => stages.has(service))) queue.push(dependent)
  }
  return stages
}

const remediesByStartOrder = {
  parallel: 'Add one pod at a time; in a new StatefulSet, use `podManagementPolicy: OrderedReady`',
  unordered: 'Use a StatefulSet with a readiness probe, which starts one pod at a time',
  'without-probe': 'Add a readiness probe, so that each pod waits until the previous one has joined',
}

function* checkPods(cluster: Cluster, nodes: readonly Node[]): Generator<Violation> {
  const bootstrapping = nodes.filter(node => node.deployed?.pod?.startOrder && bootstrapsAtStart(cluster, node))
  for (const group of groupBy(bootstrapping, node => node.deployed!.pod!.startOrder!.span).values()) {
    if (group.length < 2) continue
    const { value: startOrder, span } = group[0]!.deployed!.pod!.startOrder!
    yield {
      span,
      effect: startOrder === 'without-probe' ? 'informs' : 'breaks-later',
      headline: describeConflict(group),
      detail: conflictEffect,
      help: remediesByStartOrder[startOrder],
      relatedEntities: group,
    }
  }
}
