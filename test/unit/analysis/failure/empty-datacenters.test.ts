/** Tests what reads return while a datacenter has live replicas, but no data yet. */

import { expect, test } from 'vitest'
import { judge, type Setup, simulate } from './small-clusters.ts'

const full = { ring: 'a1 a2 a3 b1 b2 b3', rf: { a: 3, b: 3 }, empty: 'a' }
const inFull = (change: Partial<Setup>, request: string) => judge({ ...full, ...change }, request)

test('a read that the empty replicas alone can serve fails without an error', () => {
  expect(inFull({}, 'read LOCAL_QUORUM')).toBe('fails, empty, 0%, 3/2 in a joining')
  expect(inFull({ down: 'a1' }, 'read LOCAL_QUORUM')).toBe('fails, empty, 0%, 2/2 in a joining')
  expect(inFull({ hidesTokens: true }, 'read LOCAL_ONE')).toBe('fails, empty, bounds 0%, 3/1 in a joining')
  expect(inFull({ empty: 'b' }, 'read THREE')).toBe('fails, empty, 0%, 6/3')
  expect(inFull({}, 'lwt LOCAL_SERIAL QUORUM')).toBe('fails, empty, 0%, 3/2 in a joining')
  expect(inFull({ cut: 'a1-a' }, 'read LOCAL_QUORUM')).toBe('fails, empty, 0%, 2/2 in a joining, timeout')
})

test('a request that cannot be served by them alone is judged by its live replicas', () => {
  expect(inFull({}, 'write LOCAL_QUORUM')).toBe('survives, 100%, 3/2 in a')
  expect(inFull({}, 'read EACH_QUORUM')).toBe('survives, 100%, 3/2 in a and 3/2 in b')
  expect(inFull({ empty: 'b', isLinkDown: true }, 'read ONE')).toBe('survives, 100%, 3/1')
  expect(inFull({ down: 'a1 a2' }, 'read LOCAL_QUORUM')).toBe('fails, 0%, 1/2 in a, unavailable')
  expect(inFull({ rf: 3, down: 'a1 b1 b3' }, 'read ALL')).toBe('fails, 0%, 1/3, unavailable')
})

test('a read is stale if it can avoid a quorum of the replicas that have data', () => {
  expect(inFull({}, 'read QUORUM')).toBe('survives, stale, 100%, 6/4')
  expect(inFull({ down: 'a1' }, 'read QUORUM')).toBe('survives, 100%, 5/4')
  expect(inFull({ down: 'a1' }, 'read THREE')).toBe('survives, stale, 100%, 5/3')
  expect(inFull({}, 'read ALL')).toBe('survives, 100%, 6/6')
  expect(inFull({}, 'lwt SERIAL ALL')).toBe('survives, stale, 100%, 6/6')
  expect(inFull({ ring: `${full.ring} b4`, down: 'b1 b2 b3' }, 'read QUORUM')).toBe('partial, 43%, 3/4, unavailable')
})

test('replicas for which there is no node do not count', () => {
  const small = { ring: 'a1 a2 b1 b2 b3', paxos: 'v2' } as const
  expect(inFull(small, 'read THREE')).toBe('survives, stale, 100%, 5/3')
  expect(inFull(small, 'read QUORUM')).toBe('survives, 100%, 5/4')
  expect(inFull({ ...small, rf: { a: 3, b: 3, c: 3 } }, 'read SERIAL')).toBe('survives, stale, 100%, 5/3')
  expect(inFull(small, 'read LOCAL_SERIAL')).toBe('fails, empty, 0%, 2/2 in a joining')
})

test.each([
  ['read ONE', { empty: 'b a' }, ['a', 'b']],
  ['read EACH_QUORUM', { empty: 'b' }, ['b']],
  ['read LOCAL_ONE', { empty: 'b' }, []],
  ['lwt LOCAL_SERIAL ALL', { empty: 'b' }, []],
  ['read ONE', { rf: { b: 3 } }, []],
  ['write ONE', {}, []],
])('%s with %j reads from the empty datacenters %j', (request, change, expected) => {
  expect(simulate({ ...full, ...change }, request).emptyDatacenters).toEqual(expected)
})

test('only the ranges whose empty replica is down are certain to return their rows', () => {
  // b1 holds the first half of the ring, and a2 only the second of its six ranges.
  const half = { ring: 'a1 a2 b1 b2 b3 b4', rf: { a: 1, b: 1 }, empty: 'b', down: 'b1' }
  expect(judge(half, 'read ONE')).toBe('partial, empty, 50%, 1/1')
  expect(judge(half, 'scan ONE')).toBe('fails, empty, 0%, 1/1')
  expect(judge({ ...half, down: 'a1 b1' }, 'read ONE')).toBe('partial, empty, 17%, 0/1, unavailable')
  expect(judge({ ...half, client: 'b' }, 'read LOCAL_ONE')).toBe('fails, empty, 0%, 0/1 in b, unavailable')
  expect(judge({ ...half, unrouted: 'a1-a2' }, 'read ONE')).toBe(
    'partial, empty, 50%, 1/1, unavailable, by coordinator',
  )

  const unmeasured = { ...half, partitioner: 'other' } as const
  expect(judge(unmeasured, 'read ONE')).toBe('partial, empty, unknown 0% to 100%, 1/1')
  expect(judge(unmeasured, 'scan ONE')).toBe('fails, empty, bounds 0%, 1/1')

  const hidden = { ...half, hidesTokens: true }
  expect(judge(hidden, 'read ONE')).toBe('partial, empty, expected 25%, 1/1')
  expect(judge({ ...hidden, down: 'a1 b1' }, 'read ONE')).toMatch(/^partial, empty, expected 1[23]%/)
  expect(judge({ ...hidden, rf: { a: 1, b: 2 }, down: 'b1 b2' }, 'read ONE')).toBe('partial, empty, expected 17%, 1/1')
  expect(judge({ ...hidden, down: 'a1' }, 'read ONE')).toBe('fails, empty, bounds 0%, 1/1')
})

test('a read that is empty only with very unlucky tokens is unknown', () => {
  const overrides = { b4: { tokenCount: 100 }, b5: { tokenCount: 100 } }
  const rare = { ring: `${full.ring} b4 b5`, rf: { a: 3, b: '3/1' }, empty: 'b', overrides, hidesTokens: true }
  const { verdict, reason } = simulate({ ...rare, down: 'b4 b5' }, 'read THREE')
  expect([verdict, reason.kind]).toEqual(['unknown', 'empty copies possible'])
})

test('with SimpleStrategy, the share that has live replicas is only an upper bound', () => {
  const simple = { ring: 'a1 a2 b1 b2', rf: 1, empty: 'b', down: 'b1' }
  expect(judge(simple, 'read ONE')).toBe('unknown, bounds 0% to 75%, 0/1')
  expect(judge({ ...simple, hidesTokens: true }, 'read ONE')).toBe('unknown, bounds 0% to 100%, 0/1')
  expect(judge(simple, 'write ONE')).toBe('partial, 75%, 0/1, unavailable')
})
