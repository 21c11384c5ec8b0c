/**
 * Conformance tests for token allocation against Cassandra's own allocators: the tokens of nodes that join one at a
 * time, and the ring ownership after each join.
 */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import {
  allocateTokens,
  listAllocatedNodes,
  measureRingBalance,
} from '../../../server/src/core/analysis/ring/token-allocation.ts'

interface Case {
  name: string
  mode: 'bootstrap' | 'offline'
  rf: number
  numTokens: number
  starts: string[]
  startsUsed: number
  nodes: { dc: string; rack: string; tokens?: string[]; refused?: string }[]
  ownership: Record<string, number[]>
}

const { cases }: { cases: Case[] } = JSON.parse(readFileSync(new URL('tokens.json', import.meta.url), 'utf8'))

describe('token allocation', () => {
  for (const testCase of cases) {
    it(testCase.name, () => {
      const joining = testCase.nodes.map((node, i) => ({ name: `n${i + 1}`, datacenter: node.dc, rack: node.rack }))
      const options = {
        localReplicationFactor: testCase.rf,
        numTokens: testCase.numTokens,
        starts: testCase.starts.map(BigInt),
        mode: testCase.mode === 'offline' ? 'generatetokens' : 'bootstrap',
      } as const
      const plan = allocateTokens(joining, options)
      plan.nodes.forEach((node, i) => {
        const golden = testCase.nodes[i]!
        if (golden.tokens)
          expect(node.kind === 'allocated' ? node.tokens.map(String) : node.reason, node.name).toEqual(golden.tokens)
        else
          expect(
            node.kind === 'refused' && JSON.stringify(golden).includes(node.reason),
            `${node.name} ${JSON.stringify(golden)}`,
          ).toBe(true)
      })
      expect(plan.startsUsed).toBe(testCase.startsUsed)
      for (const [joinedCount, expectedShares] of Object.entries(testCase.ownership)) {
        const names = new Set(joining.slice(0, Number(joinedCount)).map(node => node.name))
        const nodes = listAllocatedNodes(plan).filter(node => names.has(node.name))
        const { shares } = measureRingBalance(nodes, testCase.nodes[Number(joinedCount) - 1]!.dc, testCase.rf)
        expect(shares.length).toBe(expectedShares.length)
        shares.forEach(({ share }, i) => {
          expect(Math.abs(share - expectedShares[i]!), `${joinedCount} joins, ${i}`).toBeLessThan(1e-12)
        })
      }
    })
  }
})
