/** Builds the input of the failure analysis from a short notation, and prints an outcome on one line. */

import {
  computeFailureOutcomes,
  type SimulationFilter,
} from '../../../../server/src/core/analysis/failure/failure-simulation.ts'
import type { FailureOutcome } from '../../../../server/src/core/analysis/failure/outcome.ts'
import { resolveClientRequest } from '../../../../server/src/core/analysis/failure/resolved-request.ts'
import type { SimulatedCluster } from '../../../../server/src/core/analysis/failure/simulated-cluster.ts'
import { type Failure, getTunnelId, routeCodes } from '../../../../server/src/core/analysis/network/reachability.ts'
import type { TopologyChange } from '../../../../server/src/core/analysis/replicas/pending-ranges.ts'
import type { RequirementCount } from '../../../../server/src/core/analysis/requests/range-evaluation.ts'
import type { ClientRequest } from '../../../../server/src/core/analysis/requests/request-requirements.ts'
import {
  createTopology,
  type RingNode,
  type RingReplication,
} from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../../../server/src/core/analysis/ring/token-ring.ts'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import { createPairwiseRoutes } from '../constructors.ts'

export interface Setup extends Partial<Pick<SimulatedCluster, 'version' | 'paxos' | 'partitioner'>> {
  /** The owners of equally wide ranges, in ring order. `a1:x` is node a1 of datacenter a, in rack x. */
  readonly ring: string
  /** The RF of each datacenter or, for SimpleStrategy, one RF. `3/1` has a transient replica. */
  readonly rf: Readonly<Record<string, number | string>> | number | string
  /** Only the number of each node's tokens is known. */
  readonly hidesTokens?: boolean
  readonly overrides?: Readonly<Record<string, Partial<RingNode>>>
  /** The datacenter of the clients. Defaults to a. */
  readonly client?: string
  readonly down?: string
  /** The tunnels that fail. `a1-b` stands for those from a1 to every node of b. */
  readonly cut?: string
  /** The pairs of nodes that never had a route, in the same notation. */
  readonly unrouted?: string
  readonly isLinkDown?: boolean
  /** The datacenter that has no data yet. */
  readonly empty?: string
  readonly changes?: Readonly<Record<string, TopologyChange['kind']>>
  /** For each dead node, whether its replacement is up. */
  readonly replaced?: Readonly<Record<string, boolean>>
}

const split = (words = '') => words.split(' ').filter(Boolean)

/** Joins the words for the numbers 1 to `count`. */
export const repeat = (count: number, write: (number: number) => string) =>
  Array.from({ length: count }, (_, index) => write(index + 1)).join(' ')

function listNodes(ring: string) {
  const nodes = new Map<string, { name: string; datacenter: string; rack: string; tokens: bigint[] }>()
  for (const [position, word] of split(ring).entries()) {
    const [name = '', rack = ''] = word.split(':')
    if (!nodes.has(name)) nodes.set(name, { name, datacenter: name[0]!, rack, tokens: [] })
    nodes.get(name)!.tokens.push((BigInt(position + 1) << 64n) / BigInt(split(ring).length) - (1n << 63n) - 1n)
  }
  return [...nodes.values()]
}

function toReplication(rf: Setup['rf']): RingReplication {
  const toFactor = (value: number | string) => {
    const [total = 0, transient = 0] = String(value).split('/').map(Number)
    return { total, transient }
  }
  if (typeof rf !== 'object') return { kind: 'simple', rf: toFactor(rf) }
  return { kind: 'networkTopology', rfByDatacenter: new Map(Object.entries(rf).map(([dc, n]) => [dc, toFactor(n)])) }
}

function listPairs(hosts: readonly string[], pairs: string | undefined) {
  const select = (end: string) => hosts.flatMap((name, host) => (name === end || name[0] === end ? host : []))
  return split(pairs).flatMap(pair => {
    const [from = [], to = []] = pair.split('-').map(select)
    return from.flatMap(a => to.filter(b => a !== b).map(b => [a, b] as const))
  })
}

function createMesh(hosts: readonly string[], unrouted: string | undefined) {
  const routes = new Int32Array(hosts.length ** 2).fill(routeCodes.tunnel)
  for (const [a, b] of listPairs(hosts, unrouted))
    routes[a * hosts.length + b] = routes[b * hosts.length + a] = routeCodes.none
  return { hosts, routes: createPairwiseRoutes(routes), chains: [], assumptions: [] }
}

export function build(setup: Setup) {
  const { hidesTokens, changes, replaced, partitioner = 'murmur3', version = '5.0', paxos = 'v1' } = setup
  const nodes = listNodes(setup.ring)
  const names = nodes.map(({ name }) => name)
  const topology = createTopology(
    nodes.map(({ tokens, ...node }) =>
      changes?.[node.name] === 'joining'
        ? { ...node, tokens: [], tokenCount: 0, coordinates: false }
        : { ...node, tokenCount: tokens.length, ...(!hidesTokens && { tokens }), ...setup.overrides?.[node.name] },
    ),
  )
  const topologyChanges = nodes.flatMap(({ name, tokens }, node) =>
    changes?.[name] ? { node, kind: changes[name], ...(!hidesTokens && { tokens }) } : [],
  )

  const cluster: SimulatedCluster = {
    ...{ topology, partitioner, version, paxos },
    ...(!hidesTokens && { ring: buildTokenRing(topology, partitioner) }),
    ...((setup.cut || setup.unrouted) && { network: createMesh(names, setup.unrouted) }),
    ...(setup.empty && { joiningDatacenters: new Set(split(setup.empty)) }),
    ...(changes && { topologyChanges }),
  }
  const replacements = Object.entries(replaced ?? {}).map(([name, isUp]) => ({ node: names.indexOf(name), isUp }))
  const failure: Failure = {
    hosts: new Set([...split(setup.down).map(name => names.indexOf(name)), ...replacements.map(({ node }) => node)]),
    tunnels: new Set(listPairs(names, setup.cut).map(([a, b]) => getTunnelId(names.length, a, b))),
    ...(setup.isLinkDown && { links: [[0, 1]] }),
    ...(replaced && { replacements }),
  }
  return { cluster, topology, failure, names, replication: toReplication(setup.rf) }
}

/** Also resolves a request such as `read QUORUM`, or `lwt SERIAL ALL` with its commit level. */
export function buildRequest(setup: Setup, words: string) {
  const [operation, level, commitLevel] = split(words)
  const input = build(setup)
  const request = { operation, level, commitLevel, datacenter: setup.client ?? 'a' } as ClientRequest
  return { ...input, request: resolveClientRequest(input.cluster, input.replication, request)! }
}

export function startSimulation(setup: Setup, filter: SimulationFilter) {
  const { cluster, replication, failure } = build(setup)
  const clientDatacenters = [setup.client ?? 'a']
  return computeFailureOutcomes(cluster, [{ name: 'shop', replication }], failure, { clientDatacenters, ...filter })
}

export function simulate(setup: Setup, words: string, filter: SimulationFilter = {}): FailureOutcome {
  const [operations, levels, commitLevels] = split(words).map(word => [word])
  return runToCompletion(
    startSimulation(setup, { operations, levels, commitLevels, ...filter } as SimulationFilter),
  )[0]!
}

/** Lists the setup with each order of its tokens around the ring. All are equally likely. */
export function listRings(setup: Setup): readonly Setup[] {
  const permute = (words: readonly string[]): string[] =>
    words.length === 0
      ? ['']
      : words.flatMap((word, i) => permute(words.toSpliced(i, 1)).map(rest => `${word} ${rest}`))
  const [first, ...others] = split(setup.ring)
  return permute(others).map(order => ({ ...setup, ring: `${first} ${order}` }))
}

export const percent = (share: number) => `${Math.round(share * 100)}%`

/** `1/2 in a` means that 1 replica is live in datacenter a, and 2 are needed. */
export const printCounts = (counts: readonly RequirementCount[]) =>
  counts
    .map(({ alive, needed, datacenter, pending, ...flags }) =>
      [
        `${alive}/${needed}`,
        datacenter && `in ${datacenter}`,
        pending && `with ${pending} pending`,
        ...Object.entries(flags).map(([name, isSet]) => isSet && name),
      ]
        .filter(Boolean)
        .join(' '),
    )
    .join(' and ')

/** Prints the verdict, the share of the ring that stays available, the worst range and the error. */
export function judge(setup: Setup, words: string, filter?: SimulationFilter): string {
  const { verdict, freshness, ring, required, failsWith, dependsOnCoordinator } = simulate(setup, words, filter)
  const amount = ring.fraction === null ? `${percent(ring.lower)} to ${percent(ring.upper)}` : percent(ring.fraction)
  const share = ring.basis === 'exact' ? amount : `${ring.basis} ${amount}`
  return [verdict, freshness, share, printCounts(required), failsWith, dependsOnCoordinator && 'by coordinator']
    .filter(Boolean)
    .join(', ')
}
