/** The measured cluster of six nodes, as every conformance test of this folder sees it. */
import { readFileSync } from 'node:fs'
import { createTopology, type RingReplication } from '../../../server/src/core/analysis/ring/cluster-shape.ts'
import { buildTokenRing } from '../../../server/src/core/analysis/ring/token-ring.ts'

/** A file of verdicts beside this one. */
export const readRecording = (name: string) => JSON.parse(readFileSync(new URL(name, import.meta.url), 'utf8'))

/** Nodes, tokens and placements of the cluster as its servers told them. */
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

/** The replication map of a keyspace as the simulator takes it. */
export function toRingReplication(options: Record<string, string>): RingReplication {
  const factors = Object.entries(options)
    .filter(([name]) => name !== 'class')
    .map(([name, value]) => [name, { total: Number(value), transient: 0 }] as const)
  return options.class!.endsWith('SimpleStrategy')
    ? { kind: 'simple', rf: factors[0]![1] }
    : { kind: 'networkTopology', rfByDatacenter: new Map(factors) }
}
