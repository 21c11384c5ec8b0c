/**
 * Generates large rings from a seed with SplitMix64, as specified in large.json. The benchmarks use these rings too.
 */
import type { RingNode } from '../../../server/src/core/analysis/ring/cluster-topology.ts'

export interface GeneratedRing {
  name: string
  nodes: number
  vnodes: number
  seed: string
  dcs: string[]
  racks: Record<string, string[]>
}

export function generateRingNodes(ring: GeneratedRing): RingNode[] {
  let state = BigInt(ring.seed)
  const next = () => {
    state = BigInt.asUintN(64, state + 0x9e3779b97f4a7c15n)
    let z = state
    z = BigInt.asUintN(64, (z ^ (z >> 30n)) * 0xbf58476d1ce4e5b9n)
    z = BigInt.asUintN(64, (z ^ (z >> 27n)) * 0x94d049bb133111ebn)
    return BigInt.asIntN(64, z ^ (z >> 31n))
  }
  return Array.from({ length: ring.nodes }, (_, i) => {
    const nodeNumber = i + 1
    const datacenter = ring.dcs[i % ring.dcs.length]!
    const racks = ring.racks[datacenter]!
    return {
      name: `10.${(nodeNumber >> 16) & 255}.${(nodeNumber >> 8) & 255}.${nodeNumber & 255}`,
      datacenter,
      rack: racks[Math.floor(i / ring.dcs.length) % racks.length]!,
      tokens: Array.from({ length: ring.vnodes }, next),
      tokenCount: ring.vnodes,
    }
  })
}
