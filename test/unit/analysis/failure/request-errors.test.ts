/** Tests whether a request gets Unavailable or times out, through which coordinators, and how often. */

import { describe, expect, test } from 'vitest'
import { getGossipViews, hasPartition, isIrregular } from '../../../../server/src/core/analysis/failure/gossip-views.ts'
import { build, percent, repeat, type Setup, simulate } from './small-clusters.ts'

const full = { ring: 'a1 a2 a3 b1 b2 b3', rf: { a: 3, b: 3 } }

function findErrors(change: Partial<Setup>, request: string, onlyCertain = false): string {
  const { failsWith, timeouts, timesOutBriefly } = simulate({ ...full, ...change }, request, { onlyCertain })
  const share = timeouts?.share === null ? 'some' : percent(timeouts?.share ?? 0)
  const through = timeouts && `${share} through ${timeouts.coordinators.join(' ')}`
  return [failsWith, through, timesOutBriefly && 'briefly'].filter(Boolean).join(', ') || 'none'
}

describe.each([false, true])('every node holds every range (tokens hidden: %s)', hidesTokens => {
  const errors = (change: Partial<Setup>, request: string) => findErrors({ ...change, hidesTokens }, request)

  test('a replica times out only while gossip shows it as up', () => {
    expect(errors({ cut: 'a1-b1' }, 'read ALL')).toBe('timeout, 100% through a1')
    expect(errors({ cut: 'a1-b1', client: 'b' }, 'read ALL')).toBe('timeout, 100% through b1')
    expect(errors({ unrouted: 'a1-b1' }, 'read ALL')).toBe('unavailable')
    expect(errors({ cut: 'a-b1 b-b1' }, 'read ALL')).toBe('unavailable')
    expect(errors({ isLinkDown: true }, 'read QUORUM')).toBe('unavailable')
    expect(errors({ cut: 'a1-b1', unrouted: 'a2-b1' }, 'read ALL')).toBe('unavailable')
    expect(errors({ cut: 'a1-b', paxos: 'v2' }, 'read SERIAL')).toBe('timeout, 100% through a1')
    expect(errors({ cut: 'a-b1', ring: 'a3 a1 a2 b1 b2 b3' }, 'read ALL')).toBe('timeout, 100% through a1 a2 a3')
    expect(errors({ cut: 'a1-a2' }, 'truncate ALL')).toBe('timeout, 100% through a1 a2')
    expect(errors({ unrouted: 'a1-a2' }, 'truncate ALL')).toBe('unavailable')
  })

  test('the commit of an LWT times out where Cassandra does not count its replicas first', () => {
    expect(errors({ down: 'b1', version: '3.11' }, 'lwt SERIAL ALL')).toBe('timeout, 100% through a1 a2 a3')
    expect(errors({ down: 'b1' }, 'lwt SERIAL ALL')).toBe('unavailable')
    expect(errors({ down: 'b1', version: '3.11' }, 'lwt SERIAL QUORUM')).toBe('none')
    expect(errors({ down: 'b1 b2 b3', version: '3.11' }, 'lwt SERIAL ALL')).toBe('unavailable')
  })

  test('a write times out as often as it picks a forwarder that cannot deliver it', () => {
    expect(errors({ cut: 'a1-b1' }, 'write QUORUM')).toBe('timeout, 33% through a1')
    expect(errors({ unrouted: 'a1-b1' }, 'write QUORUM')).toBe('none')
    expect(errors({ cut: 'a1-b1' }, 'write LOCAL_QUORUM')).toBe('none')
    expect(errors({ cut: 'a1-a2' }, 'write LOCAL_QUORUM')).toBe('none')
    expect(errors({ cut: 'b1-b2' }, 'write ALL')).toBe('timeout, 67% through a1 a2 a3')
    expect(errors({ cut: 'a1-b1 b1-b3 b2-b3' }, 'write EACH_QUORUM')).toBe('timeout, 56% through a1 a2 a3')
    expect(errors({ cut: 'a-b1 a3-b2' }, 'write QUORUM')).toBe('timeout, 44% through a1 a2 a3')
    expect(errors({ isLinkDown: true }, 'write THREE')).toBe('none')
  })

  test('each remote datacenter has its own forwarder', () => {
    const three = { ring: `${full.ring} c1 c2 c3`, rf: { a: 3, b: 3, c: 3 }, cut: 'a1-b1 a1-c1' }
    expect(errors(three, 'write QUORUM')).toBe('timeout, 11% through a1')
    expect(errors(three, 'write EACH_QUORUM')).toBe('timeout, 56% through a1')
  })

  test('a counter write goes through any local replica that looks up', () => {
    expect(errors({ cut: 'a1-a2' }, 'counter ONE')).toBe('timeout, 33% through a1 a2')
    expect(errors({ unrouted: 'a1-a2' }, 'counter ONE')).toBe('none')
    expect(errors({ cut: 'a1-b1' }, 'counter ALL')).toBe('timeout, 33% through a1 a2 a3')
    expect(errors({ unrouted: 'a1-b1' }, 'counter ALL')).toBe('unavailable')
    expect(errors({ cut: 'a1-b1', rf: { b: 3 } }, 'counter ONE')).toBe('timeout, 33% through a1')
  })

  test('a batch may wait for a silent node that is to store its batchlog', () => {
    expect(errors({ cut: 'a2-a1' }, 'batch ONE')).toBe('some through a1 a2')
    expect(errors({ cut: 'a1-a2 a1-b1' }, 'batch ONE')).toBe('some through a1 a2')
    expect(errors({ cut: 'a1-b1' }, 'batch ONE')).toBe('none')
    expect(errors({ cut: 'a1-a' }, 'batch ONE')).toBe('timeout, 100% through a1')
  })

  test('a read times out briefly if it asks more silent replicas than a speculative retry makes up for', () => {
    expect(errors({ cut: 'a1-a' }, 'read ONE')).toBe('briefly')
    expect(errors({ cut: 'a1-a2' }, 'read ONE')).toBe('none')
    expect(errors({ cut: 'a1-b1' }, 'read EACH_QUORUM')).toBe('briefly')
    expect(errors({ cut: 'a1-b1 a1-b2' }, 'read QUORUM')).toBe('briefly')
    expect(errors({ cut: 'a1-b1 a1-b2' }, 'read THREE')).toBe('none')
    expect(errors({ cut: 'a1-a' }, 'write ONE')).toBe('none')
    expect(errors({ cut: 'a1-a' }, 'lwt SERIAL ONE')).toBe('briefly')
    expect(errors({ cut: 'a1-a', paxos: 'v2' }, 'lwt SERIAL ONE')).toBe('none')
  })
})

describe('ranges differ', () => {
  const uneven = { ring: 'a1 b1 b1 b2', rf: { b: 1 }, cut: 'a1-b1' }

  test('the share of timeouts follows the widths of the ranges, if they are known', () => {
    expect(findErrors(uneven, 'read ONE')).toBe('timeout, 75% through a1')
    expect(findErrors(uneven, 'read ONE', true)).toBe('timeout, 75% through a1')
    expect(findErrors(uneven, 'scan ONE')).toBe('timeout, 100% through a1')
    expect(findErrors({ ...uneven, partitioner: 'other' }, 'read ONE')).toBe('timeout, some through a1')
    expect(findErrors({ ...uneven, partitioner: 'other', rf: { b: 2 } }, 'write ONE')).toBe('timeout, 50% through a1')
    expect(findErrors({ ...uneven, hidesTokens: true }, 'read ONE', true)).toBe('timeout, some through a1')
    const manyTokens = { ...uneven, ring: `a1 ${repeat(30, () => 'b1 b1 b2')}`, hidesTokens: true }
    expect(simulate(manyTokens, 'read ONE').timeouts!.share).toBeCloseTo(2 / 3, 1)
  })

  test('a counter write is unavailable through a coordinator that sees no local replica', () => {
    expect(findErrors({ unrouted: 'a1-a2', rf: { a: 1, b: 1 } }, 'counter ONE')).toBe('unavailable')
  })

  test('a read waits for the full replica', () => {
    expect(findErrors({ ...uneven, rf: { b: '2/1' } }, 'read ONE')).toBe('timeout, 75% through a1')
  })

  test('without tokens, an error is certain only if all ranges of some node have it', () => {
    const wide = { ring: 'a1 b1 b2 b3 b4', rf: { b: 2 }, hidesTokens: true }
    expect(findErrors({ ...wide, cut: 'a1-b1' }, 'write ONE', true)).toBe('timeout, some through a1')
    expect(findErrors({ ...wide, cut: 'b1-b2' }, 'write TWO', true)).toBe('some through a1')
    const two = { ...wide, ring: `a2 ${wide.ring}`, cut: 'b1-b2 a1-b3' }
    expect(findErrors(two, 'write TWO', true)).toBe('timeout, some through a1 a2')
    expect(findErrors({ ...wide, unrouted: 'a1-b1 a1-b2' }, 'read ONE')).toBe('none')
    expect(findErrors({ ...wide, rf: { b: 3 }, cut: 'b1-b2' }, 'write THREE', true)).toBe('some through a1')
    const known = { ...wide, rf: { b: 3 }, cut: 'b1-b2', hidesTokens: false }
    expect(findErrors(known, 'write THREE')).toBe('timeout, 40% through a1')
  })

  test('one range whose replicas are silent is enough for brief timeouts', () => {
    expect(findErrors({ ring: 'a1 b1 b2 b3 b4', rf: { b: 3 }, cut: 'a1-b1 a1-b2' }, 'read ONE')).toBe('briefly')
  })
})

describe('more than 64 nodes differ in what they reach', () => {
  const crowd = (pairs: number) => ({
    ring: `${full.ring} ${repeat(pairs, n => `c${n} d${n}`)}`,
    unrouted: repeat(pairs, n => `c${n}-d${n}`),
  })
  const errors = (change: Partial<Setup>, request: string) => findErrors({ ...crowd(32), ...change }, request)

  test('that is where the ranges are no longer checked one by one', () => {
    const check = ({ cluster, failure }: ReturnType<typeof build>) => isIrregular(cluster, failure)
    expect([31, 32].map(pairs => check(build({ ...full, ...crowd(pairs) })))).toEqual([false, true])
  })

  test('too few replicas time out only if every coordinator sees every node as up', () => {
    expect(errors({ cut: 'a1-b1' }, 'read ALL')).toBe('timeout')
    expect(errors({ cut: 'a-b1' }, 'read ALL')).toBe('timeout')
    expect(errors({ down: 'a1 a2 a3' }, 'read ONE')).toBe('unavailable')
    expect(errors({ down: 'b1' }, 'read ALL')).toBe('unavailable')
    expect(errors({ cut: 'a-b1', unrouted: `a1-b1 ${crowd(32).unrouted}` }, 'read ALL')).toBe('unavailable')
  })

  test('a write may time out if it depends on a forwarder, a leader or a batchlog that may be silent', () => {
    expect(errors({ cut: 'a1-b1' }, 'write QUORUM')).toBe('some through a1')
    expect(errors({ cut: 'b1-b2' }, 'write QUORUM')).toBe('some through a1 a2 a3')
    expect(errors({ cut: 'a1-a2' }, 'counter LOCAL_ONE')).toBe('some through a1 a2')
    expect(errors({ cut: 'a1-a2' }, 'write LOCAL_ONE')).toBe('none')
    expect(errors({ cut: 'a1-b1' }, 'batch LOCAL_ONE')).toBe('none')
    expect(errors({ cut: 'a1-b1' }, 'write ANY')).toBe('none')
    expect(errors({ cut: 'a1-b1' }, 'read QUORUM')).toBe('none')
  })
})

describe('gossip', () => {
  test.each([
    [{ down: 'a1' }, false],
    [{ down: 'a1', cut: 'a1-b' }, false],
    [{ cut: 'a1-b1' }, true],
    [{ unrouted: 'a1-a2' }, true],
    [{ isLinkDown: true }, true],
  ])('%j separates live nodes: %s', (change, expected) => {
    const { cluster, failure } = build({ ...full, ...change })
    expect(hasPartition(cluster, failure)).toBe(expected)
  })

  test('heartbeats travel along any chain of live nodes', () => {
    const { cluster, failure, names } = build({ ring: 'a1 a2 a3 a4 b1', rf: 1, cut: 'a1-a3 a1-a4 a2-a4 a-b' })
    const { views } = getGossipViews(cluster, failure)
    expect(views.map(({ silent }) => silent.map(node => names[node]).join(' '))).toEqual([
      'a3 a4',
      'a4',
      'a1',
      'a1 a2',
      '',
    ])
    expect(views.map(({ seesUp }) => seesUp.join(''))).toEqual(['11110', '11110', '11110', '11110', '00001'])
    expect(views.map(({ side }) => side === views[0]!.side)).toEqual([true, true, true, true, false])
  })

  test('the dead nodes of two datacenters are not confused with each other or with live ones', () => {
    const { cluster, failure } = build({ ...full, down: 'a1 b1' })
    const { classByNode, classCount } = getGossipViews(cluster, failure)
    expect([[...classByNode], classCount]).toEqual([[2, 0, 0, 3, 1, 1], 4])
  })
})
