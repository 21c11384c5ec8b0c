/** Every single failure that a search leaves out is one that the plain assessment tolerates. */

import { expect, test } from 'vitest'
import { failureKinds } from '../../server/src/core/analysis/network/failure-kinds.ts'
import type { RequestOperation } from '../../server/src/core/analysis/requests/consistency-level.ts'
import { listAllowedLevels } from '../../server/src/core/analysis/requests/consistency-level.ts'
import { getSimulatedCluster } from '../../server/src/core/simulation/assessment/simulated-failure.ts'
import { distinguishesNodes, listSingleFailures } from '../../server/src/core/simulation/assessment/single-failures.ts'
import { selectKeyspaceRequests } from '../../server/src/core/simulation/requests/select-requests.ts'
import { asGiven } from '../../server/src/core/simulation/scenario/prepare-cluster.ts'
import { trySingleFailures, tryUnits } from '../../server/src/core/simulation/tolerance/failure-search.ts'
import type { ToleranceQuery } from '../../server/src/core/simulation/tolerance/tolerance.ts'
import { healthyCluster } from '../support/fixture.ts'
import { shareOfRuns } from '../support/test-size.ts'
import type { ClusterSpec, KeyspaceSpec } from './cluster-spec.ts'
import { createSnapshot } from './query-foretell.ts'
import { generateApplication, renderApplication } from './random-application.ts'
import { generateClusterSpec, generateTokens } from './random-cluster.ts'
import { generateMesh } from './random-mesh.ts'
import { renderClusterFiles, type SpecFile } from './render-files.ts'
import { createSeededRandom } from './seeded-random.ts'

const seeds = Array.from({ length: shareOfRuns(48) }, (_, index) => Number(process.env.SEED ?? 1) * 1000 + index)
const operations: readonly RequestOperation[] = ['read', 'write', 'lwt', 'counter', 'batch', 'scan', 'truncate']

/** Adds datacenters that are alike, or differ only in their racks, their RF or their state. */
function addDatacenters(cluster: ClusterSpec, seed: number): ClusterSpec {
  const random = createSeededRandom(seed)
  const [names, size] = [['north', 'south', 'remote'], random.between(2, 4)] as const
  const added = names.flatMap((datacenter, index) => {
    const racks = random.oneOf([1, 2, 3, 3, 3])
    return Array.from({ length: size }, (_, i) => ({
      name: `${datacenter}${i + 1}`,
      datacenter,
      rack: `r${(i % racks) + 1}`,
      address: `10.${index + 2}.0.${i + 1}`,
      tokens: generateTokens(random, 3, 'Murmur3Partitioner'),
    }))
  })
  const spread = (keyspace: KeyspaceSpec): KeyspaceSpec => {
    if (random.isTrue(0.15)) return { ...keyspace, strategy: 'SimpleStrategy', options: { replication_factor: '3' } }
    const factors = names.map(name => [name, `${Math.min(size, random.oneOf([0, 2, 3, 3]))}`])
    return { ...keyspace, options: { ...keyspace.options, ...Object.fromEntries(factors) } }
  }
  const nodes = [...cluster.nodes, ...added]
  return {
    ...cluster,
    nodes,
    tokensKnown: random.isTrue(0.3),
    keyspaces: cluster.keyspaces.map(spread),
    interfaces: random.isTrue(0.4) ? generateMesh(random, nodes) : [],
    ...(random.isTrue(0.15) && { joiningDatacenter: 'remote' }),
  }
}

function compareWithPlainSearch(files: readonly SpecFile[], seed: number): void {
  const random = createSeededRandom(seed)
  const cluster = createSnapshot(files).clusters[0]!
  const basis = asGiven(cluster)
  for (const keyspace of cluster.keyspaces.filter(({ isSystem }) => !isSystem)) {
    const others = [random.oneOf(operations), random.oneOf(operations)].flatMap(operation =>
      selectKeyspaceRequests(keyspace, {
        operations: [operation],
        levels: [random.oneOf(listAllowedLevels(operation))],
      }),
    )
    for (const request of [...selectKeyspaceRequests(keyspace, {}), ...others])
      for (const kind of failureKinds) {
        const query: ToleranceQuery = { basis, request, dependencies: 'stated' }
        const tried = new Set([...trySingleFailures(query, kind)].map(({ units }) => units?.[0]))
        const { failures } = listSingleFailures(
          getSimulatedCluster(basis),
          kind,
          distinguishesNodes(basis, request, 'stated'),
        )
        const missed = failures
          .filter(({ unit }) => !tried.has(unit))
          .filter(({ unit }) => (tryUnits(query, [unit]).assessment?.result ?? 'ok') !== 'ok')
        const label = `${keyspace.name} ${request.operation} ${request.level} in ${request.client}`
        expect(
          missed.map(({ unit }) => unit),
          label,
        ).toEqual([])
      }
  }
}

test.each(seeds)('with roles, views, failover and similar datacenters for seed %i', seed => {
  const application = generateApplication(seed)
  compareWithPlainSearch(
    renderApplication({ ...application, cluster: addDatacenters(application.cluster, seed) }),
    seed,
  )
})

// In 1092, TRUNCATE needs the tunnels of a node that has not joined yet.
test.each([...seeds, 1092])('with any version, strategy and mesh for seed %i', seed => {
  compareWithPlainSearch(renderClusterFiles(generateClusterSpec(seed)), seed)
})

test('one remote datacenter stands for all that are like it', () => {
  const files = healthyCluster(8, 3).set(
    'schema.cql',
    "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': 3};",
  )
  const cluster = createSnapshot([...files].map(([path, text]) => ({ path, text }))).clusters[0]!
  const keyspace = cluster.keyspaces.find(({ name }) => name === 'shop')!
  const request = selectKeyspaceRequests(keyspace, { operations: ['write'], levels: ['QUORUM'] })[0]!
  const counts = (['node', 'rack', 'datacenter', 'link'] as const).map(
    kind => [...trySingleFailures({ basis: asGiven(cluster), request }, kind)].length,
  )
  expect(counts).toEqual([2, 2, 2, 1])
})
