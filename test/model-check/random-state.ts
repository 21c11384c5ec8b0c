/**
 * Draws an application whose saved output shows nodes that are down, joining or leaving, and judges it by brute force.
 */
import { formatRing, formatStatus } from '../support/saved-outputs.ts'
import type { ClusterSpec, NodeSpec } from './cluster-spec.ts'
import { buildReferenceModel } from './model-failure.ts'
import { computeRanges } from './model-replicas.ts'
import { type Application, generateApplication, renderApplication, succeedsInModel } from './random-application.ts'
import { generateTokens } from './random-cluster.ts'
import type { SpecFile } from './render-files.ts'
import { createSeededRandom } from './seeded-random.ts'

interface ClusterState {
  readonly application: Application
  /** As in `nodetool status`, by node name. The default is `UN`. */
  readonly codes: Readonly<Record<string, string>>
  readonly down: readonly string[]
}

export function generateClusterState(seed: number): ClusterState {
  const random = createSeededRandom(-seed)
  const drawn = generateApplication(seed)
  const members = drawn.cluster.nodes
  const code = random.oneOf(['UJ', 'UJ', 'DJ', '?J', 'UL', 'UN'])
  const beside = random.oneOf(members)
  const tokens = generateTokens(random, 3, 'Murmur3Partitioner')
  const joiner: NodeSpec = { ...beside, name: 'joiner', address: '10.7.0.1', tokens }
  const nodes = code.endsWith('J') ? [...members, joiner] : members
  const codes: Record<string, string> = { [code.endsWith('J') ? joiner.name : beside.name]: code }
  const victim = random.oneOf(members).name
  if (code === 'UN' || random.isTrue(0.3)) codes[victim] = `D${codes[victim]?.[1] ?? 'N'}`
  const client = drawn.client.startsWith('driver') ? 'driver' : 'workload'
  return {
    application: { ...drawn, client, hasZones: false, cluster: { ...drawn.cluster, nodes, interfaces: [] } },
    codes,
    down: Object.keys(codes).filter(name => !codes[name]!.startsWith('U')),
  }
}

export function renderClusterState({ application, codes }: ClusterState): readonly SpecFile[] {
  const { nodes, tokensKnown } = application.cluster
  const running = nodes.map((node, index) => ({
    ...node,
    state: codes[node.name] ?? 'UN',
    hostId: `00000000-0000-4000-8000-${String(index + 1).padStart(12, '0')}`,
  }))
  // The usual note would say that the keyspaces differ in replication, and so that one is missing.
  const text = (formatStatus(running) + (tokensKnown ? formatRing(running) : '')).replace(/^Note: .*/gm, 'Note: none')
  return [...renderApplication(application), { path: 'status.txt', text }]
}

/** Lists the arguments of `--lose`, each with its nodes. The empty one is for no further failure. */
export function listTargets({ nodes }: ClusterSpec): ReadonlyMap<string, readonly string[]> {
  const targets = new Map<string, string[]>([['', []]])
  for (const { name, datacenter, rack } of nodes)
    for (const target of [`node:${name}`, `rack:${datacenter}/${rack}`])
      targets.set(target, [...(targets.get(target) ?? []), name])
  return targets
}

export function succeedsInState(
  { application, codes }: ClusterState,
  down: readonly string[],
  partitions: number,
): boolean {
  const { cluster, level } = application
  const without = (mode: string): ClusterSpec => ({
    ...cluster,
    nodes: cluster.nodes.filter(({ name }) => codes[name]?.[1] !== mode),
  })
  const [current, future] = [without('J'), without('L')]
  const units = current.nodes.flatMap(({ name }) => (down.includes(name) ? ({ unit: 'node', name } as const) : []))
  if (!succeedsInModel({ ...application, cluster: current }, buildReferenceModel(current), units, partitions))
    return false
  const findReplicas = (ring: ClusterSpec, token: bigint): readonly NodeSpec[] => {
    const ends = ring.nodes.flatMap(({ tokens }) => tokens).sort((a, b) => (a < b ? -1 : 1))
    const range = computeRanges(ring, cluster.keyspaces[0]!)[
      Math.max(
        0,
        ends.findIndex(end => end >= token),
      )
    ]
    return (range?.replicas ?? [])
      .map(({ node }) => node)
      .filter(node => !level.startsWith('LOCAL') || node.datacenter === 'east')
  }
  return cluster.nodes
    .flatMap(({ tokens }) => tokens)
    .every(token => {
      const natural = findReplicas(current, token)
      const pending = findReplicas(future, token).filter(node => !natural.includes(node))
      const needed = (level.endsWith('ONE') ? 1 : Math.floor(natural.length / 2) + 1) + pending.length
      return [...natural, ...pending].filter(({ name }) => !down.includes(name)).length >= needed
    })
}
