/** Checks every number that the hovers cite against its source, to the published precision. */
import { describe, expect, it } from 'vitest'
import {
  computeConvictionSeconds,
  computeStartupConvictionSeconds,
} from '../../../../server/src/core/analysis/failure/failure-detection.ts'
import {
  computeExpectedNeighbors,
  computeOutagesPerCentury,
} from '../../../../server/src/core/analysis/failure/outage-probability.ts'
import { listFailureTimelineEvents } from '../../../../server/src/core/analysis/failure/timeline.ts'
import { computeHeapBytes, getCalculatedHeap } from '../../../../server/src/core/catalog/heap-sizing.ts'

describe('vnodes and outages (Lynch and Snyder 2018)', () => {
  it.each([
    [1, '3.907'],
    [4, '14.255'],
    [16, '40.641'],
    [256, '64.000'],
  ] as const)('%i tokens per node give %s expected neighbors', (tokens, expected) => {
    expect(computeExpectedNeighbors({ nodes: 96, tokens, replicationFactor: 3 }).toFixed(3)).toBe(expected)
  })
  it.each([
    [12.5, '0.747712'],
    [25, '2.989917'],
    [50, '11.952217'],
    [100, '47.749343'],
    [200, '190.522373'],
  ] as const)('a failure rate of %d gives %s outages per century', (rate, expected) => {
    expect(computeOutagesPerCentury({ nodes: 96, tokens: 256, replicationFactor: 3 }, rate).toFixed(6)).toBe(expected)
  })
})

describe('default heap size (cassandra-env.sh)', () => {
  it.each([
    [1, 512],
    [2, 1024],
    [8, 2048],
    [16, 4096],
    [32, 8192],
  ] as const)('%i GiB of memory gives a heap of %i MiB', (gib, heap) => {
    expect(computeHeapBytes(getCalculatedHeap('quarter', true), gib * 2 ** 30)).toBe(heap * 2 ** 20)
  })
})

describe('failure detection', () => {
  it.each([
    [5, '11.5'],
    [8, '18.4'],
    [12, '27.6'],
    [16, '36.8'],
  ] as const)('a phi threshold of %i marks a node down after %s s', (phi, expected) => {
    expect(computeConvictionSeconds(phi).toFixed(1)).toBe(expected)
    expect(computeStartupConvictionSeconds(phi)).toBeCloseTo(2 * computeConvictionSeconds(phi), 9)
  })
})

describe('outage timeline', () => {
  it('lists failure detection, the end of the hint window, and the expiry of tombstones and hints', () => {
    const timeline = listFailureTimelineEvents({})
    expect(timeline.map(({ after, event }) => [Math.round(after * 10) / 10, event])).toEqual([
      [18.4, 'convicted'],
      [10800, 'hints-stop'],
      [864000, 'tombstones-expire'],
      [864000, 'hints-expire'],
    ])
    expect(listFailureTimelineEvents({}, 3600).map(entry => entry.event)).toEqual(['convicted'])
  })
  it('hints expire early when gc_grace_seconds is short', () => {
    const timeline = listFailureTimelineEvents({
      tables: [
        { name: 'shop.carts', gcGraceSeconds: 3600 },
        { name: 'shop.users', gcGraceSeconds: 864000 },
      ],
    })
    expect(timeline.map(entry => entry.event)).toEqual(['convicted', 'tombstones-expire', 'hints-expire', 'hints-stop'])
    expect(timeline[1]!.tables).toEqual(['shop.carts'])
  })
})
