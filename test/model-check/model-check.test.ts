/**
 * Tests Foretell against an independent brute-force reference model on a few generated workspaces. `npm run
 * fuzz -- simulation` runs thousands.
 */
import { expect, test } from 'vitest'
import type { ClusterSpec } from './cluster-spec.ts'
import { describeCluster } from './describe-cluster.ts'
import { findDifferences } from './find-differences.ts'
import { generateTestCase } from './generate-test-case.ts'

const seeds = Array.from({ length: 8 }, (_, i) => i + 1)

test.each(seeds)('agrees with the reference model for seed %i', seed => {
  const { cluster, queries } = generateTestCase(seed)
  const differences = findDifferences(cluster, queries).map(({ kind, detail }) => `${kind}: ${detail}`)
  expect(differences, describeCluster(cluster).join('\n')).toEqual([])
})

test('agrees when a hub in another datacenter separates a coordinator from the leader of a counter write', () => {
  const nodes = ['10.1.0.1', '10.2.0.1', '10.2.0.2'].map((address, index) => ({
    name: `n${index}`,
    datacenter: index === 0 ? 'dc1' : 'dc2',
    rack: 'r1',
    address,
    tokens: [BigInt(index - 1) * 2n ** 62n],
  }))
  const spokes = nodes.slice(1).map(({ name, address }) => ({ host: name, allowedIps: [`${address}/32`] }))
  const interfaces = nodes.map(({ name, address }, index) => ({
    host: name,
    address,
    prefixLength: 32,
    tableOff: false,
    peers: (index === 0 ? spokes : [{ host: 'n0', allowedIps: ['10.0.0.0/8'] }]).map(peer => ({
      ...peer,
      hasEndpoint: true,
    })),
  }))
  const cluster: ClusterSpec = {
    version: '5.0',
    partitioner: 'Murmur3Partitioner',
    paxos: 'v1',
    tokensKnown: true,
    nodes,
    keyspaces: [{ name: 'shop', strategy: 'NetworkTopologyStrategy', options: { dc1: '1', dc2: '1' } }],
    interfaces,
    workloads: [],
    assertions: [],
  }
  const queries = { failures: [], operations: [], resilienceOperations: ['counter'], checksAssertions: false } as const
  expect(findDifferences(cluster, queries)).toEqual([])
})
