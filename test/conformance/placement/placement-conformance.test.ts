/** Conformance tests for natural replicas, which must match the output of Cassandra's own code byte for byte. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  getTokenReplicas,
  listReplicatedRanges,
  placeReplicas,
  type ReplicaPlacement,
} from '../../../server/src/core/analysis/replicas/replica-placement.ts'
import {
  createTopology,
  type RingNode,
  type RingReplication,
} from '../../../server/src/core/analysis/ring/cluster-topology.ts'
import { computeMurmur3Token } from '../../../server/src/core/analysis/ring/murmur3.ts'
import { type PartitionKeyType, serializePartitionKey } from '../../../server/src/core/analysis/ring/partition-key.ts'
import { buildTokenRing } from '../../../server/src/core/analysis/ring/token-ring.ts'
import { type GeneratedRing, generateRingNodes } from './generated-rings.ts'

interface Keyspace {
  name: string
  strategy: string
  options: Record<string, string>
  sha256: string
  lookups?: Record<string, number[]>
  bytes?: number
  samples?: { index: number; token: string; replicas: string[] }[]
}

const readRecording = (name: string) => JSON.parse(readFileSync(new URL(name, import.meta.url), 'utf8'))

function toRingReplication(keyspace: Keyspace): RingReplication {
  const factors = Object.entries(keyspace.options).map(
    ([name, value]) => [name, { total: Number(value), transient: 0 }] as const,
  )
  return keyspace.strategy === 'SimpleStrategy'
    ? { kind: 'simple', rf: factors[0]![1] }
    : { kind: 'networkTopology', rfByDatacenter: new Map(factors) }
}

function hashPlacement(placement: ReplicaPlacement): string {
  const hash = createHash('sha256')
  let text = ''
  for (const range of listReplicatedRanges(placement)) text += `${range.upTo}:${range.replicas.join(',')}\n`
  return hash.update(text, 'utf8').digest('hex')
}

describe('replica placement in small rings', () => {
  for (const topology of readRecording('small.json').topologies) {
    it(topology.name, () => {
      const nodes: RingNode[] = topology.nodes.map(
        (node: { address: string; dc: string; rack: string; tokens: string[] }) => ({
          name: node.address,
          datacenter: node.dc,
          rack: node.rack,
          tokens: node.tokens.map(BigInt),
          tokenCount: node.tokens.length,
        }),
      )
      const ring = buildTokenRing(createTopology(nodes))
      for (const keyspace of topology.keyspaces as Keyspace[]) {
        const placement = placeReplicas(ring, toRingReplication(keyspace))
        expect(hashPlacement(placement), keyspace.name).toBe(keyspace.sha256)
        for (const [token, replicas] of Object.entries(keyspace.lookups ?? {})) {
          expect([...getTokenReplicas(placement, BigInt(token))], `${keyspace.name} ${token}`).toEqual(replicas)
        }
      }
    })
  }
})

describe('replica placement in large rings', () => {
  for (const topology of readRecording('large.json').topologies as (GeneratedRing & {
    keyspaces: Keyspace[]
    tokensSha256: string
  })[]) {
    it(topology.name, () => {
      const nodes = generateRingNodes(topology)
      const tokens = nodes.flatMap(node => node.tokens!.map(token => `${token}\n`)).join('')
      expect(createHash('sha256').update(tokens).digest('hex')).toBe(topology.tokensSha256)
      const ring = buildTokenRing(createTopology(nodes))
      for (const keyspace of topology.keyspaces) {
        expect(hashPlacement(placeReplicas(ring, toRingReplication(keyspace))), keyspace.name).toBe(keyspace.sha256)
      }
    })
  }
})

describe('partition keys', () => {
  it('serialize to the same bytes and hash to the same token as in Cassandra', () => {
    const keys: { type: string | string[]; value: string | string[]; hex: string; token: string }[] =
      readRecording('murmur3.json').keys
    for (const { type, value, hex, token } of keys) {
      const types = [type].flat() as PartitionKeyType[]
      const values = [value].flat()
      const key = serializePartitionKey(types.map((keyType, i) => ({ type: keyType, value: values[i]! })))
      if (key.kind === 'refused') throw new Error(`${types} ${values}: ${key.reason}`)
      expect(Buffer.from(key.bytes).toString('hex'), `${types} ${values}`).toBe(hex)
      expect(String(computeMurmur3Token(key.bytes)), `${types} ${values}`).toBe(token)
    }
    expect(keys.length).toBeGreaterThanOrEqual(217)
  })
})
