/** Tests the numbers that are reported for a node, rack or datacenter whose failure alone breaks a request. */

import { describe, expect, test } from 'vitest'
import { findSinglePointsOfFailure } from '../../../../server/src/core/analysis/failure/failure-point-search.ts'
import { findRacksWithAllReplicas } from '../../../../server/src/core/analysis/failure/replica-concentration.ts'
import {
  countReplicasPerRange,
  findShortageWhenHealthy,
  type SingleFailureKind,
  type SingleFailureQuery,
} from '../../../../server/src/core/analysis/failure/single-points-of-failure.ts'
import { build, buildRequest, percent, printCounts, type Setup } from './small-clusters.ts'

function find(setup: Setup, kind: SingleFailureKind, level: string, change: Partial<SingleFailureQuery> = {}): string {
  const { cluster, topology, request } = buildRequest(setup, `read ${level}`)
  const known = { isComplete: true, datacentersWithUnknownRacks: new Set<string>() }
  const query = { ...request, ...known, topology, ring: cluster.ring, clientDatacenter: request.datacenter, ...change }
  return findSinglePointsOfFailure(query, kind)
    .map(({ datacenter, units, certainty, failedReplicas, placed, short: { remaining, ...short }, share }) => {
      const counts = printCounts([{ ...short, alive: remaining }])
      const part = share === undefined ? '' : `, ${percent(share)}`
      return `${datacenter} [${units}] ${certainty}, ${failedReplicas} of ${placed} lost, ${counts}${part}`
    })
    .join('; ')
}

const unknownRacks = { datacentersWithUnknownRacks: new Set(['a']) }
const spare = { overrides: { a9: { tokens: [], tokenCount: 0 } } }

describe('NetworkTopologyStrategy', () => {
  test('a node or a remote datacenter is critical if the other replicas are too few', () => {
    const two = { ring: 'a1 a2 a3 b1 b2', rf: { a: 3, b: 2 } }
    expect(find(two, 'node', 'EACH_QUORUM')).toBe('b [] certain, 1 of 2 lost, 1/2 in b')
    expect(find(two, 'datacenter', 'QUORUM')).toBe('')
    expect(find({ ...two, client: 'b' }, 'datacenter', 'QUORUM')).toBe('a [a] certain, 3 of 3 lost, 2/3, 100%')
    expect(find({ ...two, rf: { a: 1, b: 0 } }, 'node', 'ONE')).toBe('a [] certain, 1 of 1 lost, 0/1')
    expect(find({ ...two, rf: { a: 4 } }, 'node', 'ALL')).toBe('')
    expect(find({ ...two, rf: { a: 4 } }, 'node', 'ALL', { isComplete: false })).toBe('a [] certain, 1 of 4 lost, 3/4')
  })

  test('with tokens, racks are sorted by their share of the ring, including its last range', () => {
    // The first and the last two of the five ranges have two replicas in rack x, and the others two in y.
    const racks = { ring: 'a1:x a2:x a3:y a4:y a4', rf: { a: 3 } }
    expect(find(racks, 'rack', 'QUORUM')).toBe('a [x,y] exact, 2 of 3 lost, 1/2, 60%')
    expect(find({ ...racks, ring: 'a1:x a2:x a3:y a3 a4:y' }, 'rack', 'QUORUM')).toBe(
      'a [y,x] exact, 2 of 3 lost, 1/2, 60%',
    )
    expect(find({ ...racks, partitioner: 'other' }, 'rack', 'QUORUM')).toBe('a [x,y] exact, 2 of 3 lost, 1/2')
    expect(find({ ring: 'a1 b1:x b2:y', rf: { a: 1, b: 1 } }, 'rack', 'ONE')).toBe('')
    expect(find(racks, 'rack', 'ONE')).toBe('')
    expect(find(racks, 'rack', 'QUORUM', unknownRacks)).toBe('')
    expect(find(racks, 'rack', 'QUORUM', { isComplete: false })).toBe('')
    expect(find({ ring: 'a1:x a2:x a9:y b1:z', rf: { a: 2 }, ...spare }, 'rack', 'ALL')).toBe('')
    expect(find({ ring: 'a1:x a2:x a3:x a4:y a5:y', rf: { a: 4 } }, 'rack', 'QUORUM')).toBe(
      'a [x,y] exact, 3 of 4 lost, 1/3, 100%',
    )
    expect(find({ ring: 'a1:x a2:y a3:x a4:y a5:x a6:y', rf: { a: 4 } }, 'rack', 'TWO')).toBe('')
    expect(find({ ring: 'a1 b1:x b2:y b2', rf: { a: 1, b: 1 } }, 'rack', 'ALL')).toBe(
      'b [x,y] exact, 1 of 1 lost, 1/2, 50%',
    )
  })

  test('without tokens, a rack is certain to be critical if it must hold enough replicas', () => {
    const inRacks = (ring: string, a: number, level: string) =>
      find({ ring, rf: { a }, hidesTokens: true }, 'rack', level)
    expect(inRacks('a1:x a2:x a3:y a4:y', 3, 'QUORUM')).toBe('a [x,y] certain, 2 of 3 lost, 1/2')
    expect(inRacks('a1:x a2:x a3:x a4:y a5:y', 4, 'QUORUM')).toBe('a [x] certain, 2 of 4 lost, 2/3')
    expect(inRacks('a1:x a2:x a3:x a4:y', 4, 'TWO')).toBe('a [x] certain, 3 of 4 lost, 1/2')
    expect(inRacks('a1:x a2:x a3:x a4:y a5:y a6:z', 5, 'THREE')).toBe('a [x] possible, 3 of 5 lost, 2/3')
    expect(inRacks('a1:x a2:y a3:z a4:z', 3, 'QUORUM')).toBe('')
  })
})

describe('SimpleStrategy', () => {
  const mixed = { ring: 'a1:x a2:x a3:y b1:z b2:z', rf: 3 }

  test('with tokens, the worst unit of each datacenter is reported', () => {
    expect(find(mixed, 'rack', 'QUORUM')).toBe('a [x] exact, 2 of 3 lost, 1/2, 40%')
    expect(find(mixed, 'rack', 'ALL')).toBe('a [x,y] exact, 2 of 3 lost, 1/3, 80%')
    expect(find({ ring: 'a3:y b1:z b2:z a1:x a2:x', rf: 3 }, 'rack', 'ALL')).toBe(
      'a [y,x] exact, 2 of 3 lost, 1/3, 80%',
    )
    expect(find(mixed, 'rack', 'QUORUM', unknownRacks)).toBe('')
    expect(find({ ring: 'a1:x a2:x a9:y', rf: 2, ...spare }, 'rack', 'ONE')).toBe('')
    expect(find(mixed, 'datacenter', 'QUORUM', unknownRacks)).toBe('b [b] exact, 2 of 3 lost, 1/2, 40%')
    expect(find({ ...mixed, client: 'b' }, 'datacenter', 'QUORUM')).toBe('a [a] exact, 3 of 3 lost, 0/2, 60%')
    expect(find({ ...mixed, partitioner: 'other' }, 'rack', 'QUORUM')).toBe('a [x] exact, 2 of 3 lost, 1/2')
    expect(find({ ring: 'a1 a2 a2 a3', rf: 1 }, 'node', 'ONE')).toBe('a [] exact, 1 of 1 lost, 0/1, 50%')
  })

  test('a local level counts the replicas that happen to be local', () => {
    expect(find(mixed, 'node', 'LOCAL_ONE')).toBe('a [] exact, 1 of 3 lost, 0/1 in a, 20%')
    expect(find(mixed, 'datacenter', 'QUORUM', { clientDatacenter: undefined })).toMatch(/^a \[a\] .*; b \[b\] /)
    expect(find(mixed, 'node', 'LOCAL_QUORUM')).toBe('')
    expect(find(mixed, 'node', 'LOCAL_ONE', { clientDatacenter: undefined })).toBe('')
    expect(find(mixed, 'rack', 'QUORUM', { clientDatacenter: undefined })).toBe('a [x] exact, 2 of 3 lost, 1/2, 40%')
  })

  test('without tokens, only a node is known to hold a replica', () => {
    const hidden = { ...mixed, hidesTokens: true }
    expect(find(hidden, 'node', 'ALL')).toBe('a [] certain, 1 of 3 lost, 2/3')
    expect(find(mixed, 'node', 'ALL', { isComplete: false })).toBe('a [] certain, 1 of 3 lost, 2/3')
    expect(find(hidden, 'node', 'QUORUM')).toBe('')
    expect(find({ ...hidden, rf: 1 }, 'node', 'LOCAL_ONE')).toBe('')
    expect(find({ ring: 'a1 a2', rf: 1 }, 'node', 'LOCAL_ONE', { isComplete: false })).toBe('')
    expect(find(hidden, 'rack', 'ALL')).toBe('')
    expect(find(hidden, 'node', 'LOCAL_QUORUM')).toBe('')
    expect(find({ ...hidden, rf: 6 }, 'node', 'ALL')).toBe('')
    expect(find({ ...hidden, ring: 'a1 a2' }, 'node', 'LOCAL_QUORUM')).toBe('a [] certain, 1 of 2 lost, 1/2 in a')
  })
})

test.each([
  ['read LOCAL_QUORUM', 'a1 b1', { a: 3 }, true, { datacenter: 'a', needed: 2, remaining: 1 }],
  ['read LOCAL_QUORUM', 'a1 b1', { a: 3 }, false, undefined],
  ['read LOCAL_ONE', 'a1 b1', { b: 1 }, true, { datacenter: 'a', needed: 1, remaining: 0 }],
  ['read LOCAL_ONE', 'a1', {}, true, { datacenter: 'a', needed: 1, remaining: 0 }],
  ['read EACH_QUORUM', 'a1', { a: 1, c: 1 }, true, { datacenter: 'c', needed: 1, remaining: 0 }],
  ['batch ALL', 'a1 b1', 3, true, { datacenter: null, needed: 3, remaining: 2 }],
  ['read LOCAL_QUORUM', 'a1', 3, true, { datacenter: 'a', needed: 2, remaining: 1 }],
  ['read LOCAL_QUORUM', 'a1', 3, false, undefined],
  ['lwt LOCAL_SERIAL ALL', 'a1 b1', 1, true, undefined],
] as const)(
  '%s on the healthy nodes %s with RF %j (all nodes known: %s) lacks %j',
  (words, ring, rf, isComplete, expected) => {
    const { topology, replication, request } = buildRequest({ ring, rf }, words)
    const counts = countReplicasPerRange(topology, replication, isComplete)
    expect(findShortageWhenHealthy(replication, counts, request.requirements)).toEqual(expected)
  },
)

test.each<[Setup, string, number | undefined]>([
  [{ ring: 'a1:x a2:x a3:y a4:y a5:y', rf: 2 }, 'y x', 0.6],
  [{ ring: 'a1:x a2:x a3:y a4:y a5:y', rf: 3 }, 'y', 0.2],
  [{ ring: 'a1:x a2:y a3:z a4:x', rf: 2 }, 'x', 0.25],
  [{ ring: 'a1:x a2:y a2 a2 a3:z a3', rf: 1, partitioner: 'other' }, 'y z x', undefined],
  [{ ring: 'a1:x a2:x b1:y', rf: { a: 2 } }, 'x', 1],
  [{ ring: 'a1:x a2:x b1:y', rf: { a: 2, b: 1 } }, '', undefined],
])('in %j, the racks "%s" hold all replicas of a share of %s', (setup, expected, share) => {
  const { cluster, topology, replication } = build(setup)
  const found = findRacksWithAllReplicas(cluster.ring!, replication)
  expect(found.racks.map(rack => topology.racks[rack]!.name).join(' ')).toBe(expected)
  expect(found.share).toEqual(share && expect.closeTo(share, 9))
})
