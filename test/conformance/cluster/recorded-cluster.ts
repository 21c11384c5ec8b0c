/** The six-node cluster from which the results in this folder were recorded, shared by the conformance tests. */
import { readFileSync } from 'node:fs'
import { createTopology, type RingReplication } from '../../../server/src/core/analysis/ring/cluster-topology.ts'
import { buildTokenRing } from '../../../server/src/core/analysis/ring/token-ring.ts'

/** Reads a JSON file of recorded results from this folder. */
export const readRecording = (name: string) => JSON.parse(readFileSync(new URL(name, import.meta.url), 'utf8'))

/** The nodes, tokens and replica placements that the servers reported. */
export const recordedCluster: {
  nodes: { name: string; dc: string; rack: string; tokens: string[] }[]
  keys: { table: string; key: unknown; token: string }[]
  keyspaces: Record<
    string,
    { replication: Record<string, string>; replicas: number[][]; ring: [string, string, number[]][] }
  >
} = readRecording('placements.json')

export const topology = createTopology(
  recordedCluster.nodes.map(node => ({
    name: node.name,
    datacenter: node.dc,
    rack: node.rack,
    tokens: node.tokens.map(BigInt),
    tokenCount: node.tokens.length,
  })),
)
export const ring = buildTokenRing(topology)

/** Converts the replication map of a keyspace to the simulator's input. */
export function toRingReplication(options: Record<string, string>): RingReplication {
  const factors = Object.entries(options)
    .filter(([name]) => name !== 'class')
    .map(([name, value]) => [name, { total: Number(value), transient: 0 }] as const)
  return options.class!.endsWith('SimpleStrategy')
    ? { kind: 'simple', rf: factors[0]![1] }
    : { kind: 'networkTopology', rfByDatacenter: new Map(factors) }
}
