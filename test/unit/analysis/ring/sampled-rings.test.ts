/** Tests that rings drawn without tokens are distributed like rings of uniformly random tokens. */
import { expect, test } from 'vitest'
import { createTopology } from '../../../../server/src/core/analysis/ring/cluster-topology.ts'
import { sampleRings } from '../../../../server/src/core/analysis/ring/sampled-rings.ts'
import { sum } from '../../../../server/src/core/collections/lists.ts'

const tokenCounts = [1, 16, 23, 24]
const nodes = tokenCounts.map((tokenCount, i) => ({ name: `db${i}`, datacenter: 'dc1', rack: 'r1', tokenCount }))
const mean = (values: readonly number[]) => sum(values) / values.length

// One known token only rotates the ring.
test.each([
  ['no known token', nodes],
  ['one known token', [{ ...nodes[0]!, tokens: [0n] }, ...nodes.slice(1)]],
])('ownership has the mean and the spread of random tokens with %s', (_, members) => {
  const rings = sampleRings(createTopology(members), undefined, 1)
  for (const { owners, shares } of rings) {
    expect(sum(shares!)).toBeCloseTo(1, 9)
    expect(tokenCounts.map((_, node) => owners.filter(owner => owner === node).length)).toEqual(tokenCounts)
  }
  // 16 of 64 uniform spacings follow Beta(16, 48).
  const owned = rings.map(({ owners, shares }) => sum(shares!.filter((_, position) => owners[position] === 1)))
  expect(Math.abs(mean(owned) - 0.25)).toBeLessThan(0.012)
  const deviation = Math.sqrt(mean(owned.map(share => (share - 0.25) ** 2)))
  expect(deviation / Math.sqrt((0.25 * 0.75) / 65)).toBeCloseTo(1, 0.5)
  // Neighbors have the same owner as often as two tokens drawn without replacement.
  const repeats = rings.map(({ owners }) => owners.filter((owner, i) => owner === owners.at(i - 1)).length / 64)
  expect(Math.abs(mean(repeats) - sum(tokenCounts.map(count => count * (count - 1))) / (64 * 63))).toBeLessThan(0.012)
})
