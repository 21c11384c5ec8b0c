/** Generates a cluster spec from a seed: version, datacenters, racks, tokens, keyspaces, assertions and a mesh. */

import {
  type AssertionSpec,
  type ClusterSpec,
  type FailureUnit,
  type KeyspaceSpec,
  listDatacenters,
  type NodeSpec,
  type Partitioner,
  type VersionSeries,
  type WorkloadSpec,
} from './cluster-spec.ts'
import type { FailedUnit } from './model-failure.ts'
import { buildReferenceModel } from './model-failure.ts'
import { generateMesh } from './random-mesh.ts'
import { createSeededRandom, type SeededRandom } from './seeded-random.ts'

/** Small enough that every set of nodes can be tried. */
const maxNodes = 10

export function generateClusterSpec(seed: number): ClusterSpec {
  const random = createSeededRandom(seed)
  const version = random.oneOf<VersionSeries>(['3.11', '4.0', '4.1', '5.0', '6.0'])
  const partitioner = random.isTrue(0.85)
    ? 'Murmur3Partitioner'
    : random.oneOf(['RandomPartitioner', 'RandomPartitioner', 'ByteOrderedPartitioner'] as const)
  const hasTransient = version !== '3.11' && random.isTrue(0.1)
  const tokenCount = hasTransient ? 1 : random.oneOf([1, 1, 2, 4, 16])
  const isIpv6 = random.isTrue(0.1)
  const nodes = generateNodes(random, { tokenCount, isIpv6, partitioner })
  const datacenters = listDatacenters({ nodes })
  const isJoining = datacenters.length > 1 && !hasTransient && random.isTrue(0.1)
  const spec: ClusterSpec = {
    version,
    partitioner,
    paxos: version !== '3.11' && version !== '4.0' && random.isTrue(0.3) ? 'v2' : 'v1',
    tokensKnown: partitioner !== 'ByteOrderedPartitioner' && random.isTrue(0.65),
    ...(isJoining ? { joiningDatacenter: datacenters.at(-1)! } : {}),
    nodes: hasTransient || isJoining ? nodes : maybeMarkNodeAsNew(random, nodes),
    keyspaces: [1, 2].map(index =>
      generateKeyspace(random, { name: `ks${index}`, datacenters, hasTransient, isBefore40: version === '3.11' }),
    ),
    // A lone node on a tunnel stands for a larger cluster, and the reference model needs all nodes.
    interfaces: nodes.length > 1 ? generateMesh(random, nodes) : [],
    workloads: [],
    assertions: [],
  }
  const withWorkload = random.isTrue(0.3) ? { ...spec, workloads: [generateWorkload(random, datacenters)] } : spec
  return { ...withWorkload, assertions: generateAssertions(random, withWorkload) }
}

interface NodeOptions {
  readonly tokenCount: number
  readonly isIpv6: boolean
  readonly partitioner: Partitioner
}

function generateNodes(random: SeededRandom, { tokenCount, isIpv6, partitioner }: NodeOptions): readonly NodeSpec[] {
  const nodes: NodeSpec[] = []
  const datacenterCount = random.oneOf([1, 2, 2, 3, 4])
  for (let d = 1; d <= datacenterCount; d++) {
    const rackCount = random.between(1, 5)
    const nodeCount = random.between(1, Math.max(1, Math.floor(maxNodes / datacenterCount)))
    for (let n = 1; n <= nodeCount; n++)
      nodes.push({
        name: `d${d}n${n}`,
        datacenter: `dc${d}`,
        rack: `r${random.isTrue(0.7) ? ((n - 1) % rackCount) + 1 : random.between(1, rackCount)}`,
        address: isIpv6 ? `fd00:${d}::${10 + n}` : `10.${d}.0.${10 + n}`,
        tokens: generateTokens(random, tokenCount, partitioner),
      })
  }
  return nodes
}

export function generateTokens(random: SeededRandom, tokenCount: number, partitioner: Partitioner): readonly bigint[] {
  const nextToken = {
    Murmur3Partitioner: () => BigInt.asIntN(64, random.bits()),
    RandomPartitioner: () => BigInt.asUintN(127, (random.bits() << 64n) | random.bits()),
    ByteOrderedPartitioner: () => random.bits(),
  }[partitioner]
  return Array.from({ length: tokenCount }, nextToken)
}

function maybeMarkNodeAsNew(random: SeededRandom, nodes: readonly NodeSpec[]): readonly NodeSpec[] {
  const last = nodes.at(-1)!
  const otherNodeCount = nodes.filter(node => node.datacenter === last.datacenter).length - 1
  return otherNodeCount > 0 && random.isTrue(0.1) ? [...nodes.slice(0, -1), { ...last, state: 'new' }] : nodes
}

interface KeyspaceOptions {
  readonly name: string
  readonly datacenters: readonly string[]
  readonly hasTransient: boolean
  readonly isBefore40: boolean
}

function generateKeyspace(random: SeededRandom, keyspaceOptions: KeyspaceOptions): KeyspaceSpec {
  const { name, datacenters, hasTransient, isBefore40 } = keyspaceOptions
  const nextFactor = () =>
    hasTransient && random.isTrue(0.7) ? random.oneOf(['3/1', '3/2', '2/1']) : `${random.between(1, 4)}`
  if (random.isTrue(0.15)) return { name, strategy: 'SimpleStrategy', options: { replication_factor: nextFactor() } }
  const options: Record<string, string> = {}
  const usesShorthand = !isBefore40 && random.isTrue(0.2)
  if (usesShorthand) options.replication_factor = nextFactor()
  for (const datacenter of datacenters)
    if (random.isTrue(usesShorthand ? 0.3 : 0.85)) options[datacenter] = random.isTrue(0.08) ? '0' : nextFactor()
  const hasReplicas = usesShorthand || Object.values(options).some(text => text !== '0')
  // Resilience is meaningless for a keyspace without replicas.
  return { name, strategy: 'NetworkTopologyStrategy', options: hasReplicas ? options : { [datacenters[0]!]: '3' } }
}

/**
 * Generates a workload for the first keyspace. Requests to the other keyspace are assumed, or specified by assertions.
 */
function generateWorkload(random: SeededRandom, datacenters: readonly string[]): WorkloadSpec {
  const clients = datacenters.filter(() => random.isTrue(0.5))
  return {
    keyspace: 'ks1',
    level: random.oneOf(['ONE', 'QUORUM', 'LOCAL_QUORUM', 'LOCAL_QUORUM'] as const),
    clients: clients.length > 0 ? clients : [datacenters[0]!],
    failover: datacenters.filter(() => random.isTrue(0.4)).slice(0, 1),
  }
}

function generateAssertions(random: SeededRandom, cluster: ClusterSpec): readonly AssertionSpec[] {
  const { units } = buildReferenceModel(cluster)
  const kinds = (Object.keys(units) as FailureUnit[]).filter(unit => units[unit].length > 0)
  const nextUnitCount = () => {
    const unit = random.oneOf(kinds)
    return { unit, count: random.between(1, Math.min(unit === 'tunnel' ? 2 : 3, units[unit].length)) }
  }
  return [1, 2, 3].map(() => {
    const keyspace = random.oneOf(cluster.keyspaces).name
    const first = nextUnitCount()
    const second = nextUnitCount()
    // Two counts of the same kind of unit would be equivalent to one count.
    const unitCounts = random.isTrue(0.2) && second.unit !== first.unit ? [first, { ...second, count: 1 }] : [first]
    if (cluster.workloads.some(workload => workload.keyspace === keyspace)) return { keyspace, unitCounts }
    const operation = random.oneOf(['lwt', 'batch', undefined, undefined, undefined] as const)
    const level =
      operation === 'lwt'
        ? random.oneOf(['SERIAL', 'LOCAL_SERIAL'] as const)
        : random.oneOf(['ONE', 'LOCAL_ONE', 'QUORUM', 'LOCAL_QUORUM', 'EACH_QUORUM', 'ALL', 'TWO'] as const)
    const client = { level, clientDatacenter: random.oneOf(listDatacenters(cluster)) }
    return { keyspace, ...(operation ? { operation } : {}), client, unitCounts }
  })
}

/** Generates three failures: none, one unit, and several units at once. */
export function generateFailures(seed: number, cluster: ClusterSpec): readonly (readonly FailedUnit[])[] {
  const random = createSeededRandom(seed + 0x10000000)
  const { units } = buildReferenceModel(cluster)
  const kinds = (Object.keys(units) as FailureUnit[]).filter(unit => units[unit].length > 0)
  const nextUnit = (): FailedUnit => {
    const unit = random.oneOf(kinds)
    return { unit, name: random.oneOf(units[unit]) }
  }
  const several = [nextUnit(), nextUnit(), nextUnit()].slice(0, random.between(2, 3))
  return [[], [nextUnit()], several]
}
