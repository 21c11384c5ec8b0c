/** Tests the answers that are given without tokens, against the exact answers for every order of those tokens. */

import { describe, expect, test } from 'vitest'
import {
  isCertainlyAvailable,
  isCertainlyUnavailable,
} from '../../../../server/src/core/analysis/failure/failure-simulation.ts'
import { createRequestEvaluator } from '../../../../server/src/core/analysis/failure/request-evaluator.ts'
import { boundReplicasPerRack } from '../../../../server/src/core/analysis/failure/token-free-bounds.ts'
import { sampleRings } from '../../../../server/src/core/analysis/ring/sampled-rings.ts'
import { runToCompletion } from '../../../../server/src/core/control-flow/task.ts'
import {
  build,
  buildRequest,
  judge,
  listRings,
  printCounts,
  repeat,
  type Setup,
  simulate,
  startSimulation,
} from './small-clusters.ts'

const mean = (values: readonly number[]) => values.reduce((a, b) => a + b) / values.length

test.each<[string, Setup]>([
  ['one rack', { ring: 'a1 a2 a3 a4 a5', rf: { a: 3 }, down: 'a2 a4' }],
  ['more racks than replicas', { ring: 'a1:x a2:y a3:y a4:z a5:w', rf: { a: 3 }, down: 'a2 a4' }],
  ['as many racks as replicas', { ring: 'a1:x a2:x a3:y a4:y a5:z', rf: { a: 3 }, down: 'a3 a4' }],
  ['fewer racks than replicas', { ring: 'a1:x a2:x a3:x a4:y a5:y', rf: { a: 3 }, down: 'a1 a5' }],
  ['a rack that must hold several replicas', { ring: 'a1:x a2:x a3:x a4:x a5:y', rf: { a: 4 }, down: 'a1 a2' }],
  ['fewer nodes than replicas', { ring: 'a1:x a2:x a3:y b1 b2', rf: { a: 4, b: 1, c: 1 }, down: 'a1 b1' }],
  ['unequal numbers of tokens', { ring: 'a1 a1 a2 a3 a4', rf: { a: 2 }, down: 'a1 a3' }],
  ['two datacenters', { ring: 'a1 a2 a3 b1 b2', rf: { a: 2, b: 1 }, down: 'a3 b2' }],
  ['a datacenter that is down', { ring: 'a1 a2 a3 b1 b2', rf: { a: 2, b: 2 }, down: 'a1 b1 b2' }],
  ['SimpleStrategy', { ring: 'a1 a2 a3 b1 b2', rf: 3, down: 'a1 b1' }],
  ['SimpleStrategy with few remote nodes', { ring: 'a1 a2 a3 a4 b1', rf: 4, down: 'b1' }],
  ['SimpleStrategy with few local nodes', { ring: 'a1 b1 b2 b3', rf: 3, down: 'b1 b2' }],
  ['SimpleStrategy with too few nodes', { ring: 'a1 a2 b1', rf: 5, down: 'a1' }],
  ['transient replicas', { ring: 'a1 a2 a3 a4', rf: { a: '3/1' }, down: 'a1 a2' }],
  ['transient replicas of SimpleStrategy', { ring: 'a1 a2 a3 b1', rf: '3/2', down: 'a1' }],
  [
    'coordinators that differ on some rings',
    { ring: 'a1 a2 b1 b2 b3 b4', rf: { b: 2 }, down: 'b1 b2', unrouted: 'a2-b3' },
  ],
  ['coordinators that differ', { ring: 'a1 a2 b1 b2 b3', rf: { a: 1, b: 2 }, unrouted: 'a-b1 a2-b2' }],
])('%s', (_, setup) => {
  const run = (one: Setup) => runToCompletion(startSimulation({ ...one, paxos: 'v2' }, { operations: ['read'] }))
  const rings = listRings(setup).map(run)

  for (const [index, outcome] of run({ ...setup, hidesTokens: true }).entries()) {
    const exact = rings.map(outcomes => outcomes[index]!)
    const isAlways = (kind: string) => exact.every(({ verdict }) => verdict === kind)
    const isHarmless = exact.some(({ verdict }) => verdict === 'survives')
    const expected = ['survives', 'fails'].find(isAlways) ?? (isHarmless ? 'unknown' : 'partial')
    expect(outcome.verdict, outcome.level).toBe(expected)
    expect(outcome.dependsOnCoordinator, outcome.level).toBe(exact.some(one => one.dependsOnCoordinator))

    // The mean is computed, except with transient replicas or several kinds of coordinators.
    const digits = setup.unrouted || JSON.stringify(setup.rf).includes('/') ? 1 : 9
    expect(outcome.ring.fraction, outcome.level).toBeCloseTo(mean(exact.map(({ ring }) => ring.fraction!)), digits)

    const getSlack = ({ required }: typeof outcome) => Math.min(...required.map(({ alive, needed }) => alive - needed))
    expect(getSlack(outcome), outcome.level).toBe(Math.min(...exact.map(getSlack)))
  }
})

test.each([
  [2, [2, 2, 1], '0-1 0-1 0-1'],
  [3, [2, 2, 0, 1], '1-1 1-1 0-0 1-1'],
  [4, [5, 2], '2-3 1-2'],
  [9, [3, 1], '3-3 1-1'],
  [0, [2, 1], '0-0 0-0'],
])('with RF %i, racks of %j nodes hold %s replicas of a range', (rf, sizes, expected) => {
  const bounds = boundReplicasPerRack(rf, sizes)
  expect(bounds.map(({ min, max }) => `${min}-${max}`).join(' ')).toBe(expected)
})

describe('a proven verdict gives the worst and the best range', () => {
  function prove(setup: Setup, request: string): string {
    const { reason, dependsOnCoordinator } = simulate({ ...setup, hidesTokens: true }, request, { onlyCertain: true })
    if (reason.kind !== 'bounds') return 'unproven'
    const differing = dependsOnCoordinator ? `, by coordinator ${reason.differingCoordinators ?? 'or leader'}` : ''
    return `${reason.verdict}, ${printCounts(reason.required)} to ${printCounts(reason.bestCase)}${differing}`
  }

  test('for the first requirement that fails, or else the last', () => {
    const five = { ring: 'a1 a2 a3 a4 a5', rf: { a: 3 }, down: 'a1' }
    expect(prove(five, 'lwt SERIAL ONE')).toBe('survives, 2/1 to 3/1')
    expect(prove({ ...five, down: 'a1 a2 a3 a4' }, 'lwt SERIAL ALL')).toBe('fails, 0/2 to 1/2')
    expect(prove({ ring: 'a1 a2 a3 b1 b2', rf: 3, down: 'a1 b1' }, 'read ONE')).toBe('survives, 1/1 to 3/1')
  })

  test('with no more replicas than the RF, however many racks could hold one', () => {
    expect(prove({ ring: 'a1:x a2:y a3:z a4:w', rf: { a: 2 }, down: 'a1' }, 'read ONE')).toBe('survives, 1/1 to 2/1')
    expect(prove({ ring: 'a1:x a2:x a3:x a4:y a5:y', rf: { a: 3 }, down: 'a1' }, 'read ONE')).toBe(
      'survives, 2/1 to 3/1',
    )
  })

  test.each([{ a: '3/2' }, '3/2'])('RF %j has one full replica, even if there are only two nodes', rf => {
    expect(prove({ ring: 'a1 a2', rf }, 'read ONE')).toBe('survives, 2/1 to 2/1')
    expect(prove({ ring: 'a1 a2', rf, down: 'a1' }, 'read ONE')).toBe('unproven')
  })

  test('for the best coordinator, and names one that is worse', () => {
    const three = { ring: 'a1 a2 a3 b1', rf: { a: 3, b: 1 } }
    expect(prove({ ...three, unrouted: 'a1-b1' }, 'read ALL')).toBe('survives, 4/4 to 4/4, by coordinator 1,0')
    expect(prove({ ...three, unrouted: 'a1-b1' }, 'read QUORUM')).toBe('survives, 3/3 to 3/3')
  })

  test('for a counter write, only if it holds for every node that can lead it', () => {
    const split = { ring: 'a1 a2 a3 b1', rf: { a: 2, b: 1 }, unrouted: 'a1-b1' }
    expect(prove(split, 'write ALL')).toBe('survives, 3/3 to 3/3, by coordinator 1,0')
    expect(prove(split, 'counter ALL')).toBe('unproven')
    expect(prove({ ...split, rf: 4 }, 'counter ALL')).toBe('unproven')
    expect(prove({ ...split, rf: { a: 3, b: 1 } }, 'counter ALL')).toBe('survives, 4/4 to 4/4, by coordinator 1,0')
    expect(prove({ ...split, rf: { b: 1 } }, 'counter ALL')).toBe('survives, 1/1 to 1/1, by coordinator 1,0')
    expect(prove(split, 'counter LOCAL_ONE')).toBe('survives, 2/1 in a to 2/1 in a')
    expect(prove({ ...split, unrouted: 'a1-a2' }, 'counter ONE')).toBe('survives, 2/1 to 3/1, by coordinator or leader')
  })

  test('for a write, without the replicas that its forwarder cannot reach', () => {
    const write = (change: Partial<Setup>, level: string) =>
      prove({ ring: 'a1 b1 b2 b3 b4', rf: { b: 3 }, ...change }, `write ${level}`)
    expect(write({ unrouted: 'b1-b2' }, 'ALL')).toBe('survives, 3/3 to 3/3')
    expect(write({ unrouted: 'b1-b2', rf: { b: 2 } }, 'ONE')).toBe('survives, 1/1 to 2/1')
    expect(write({ unrouted: 'b1-b2 b1-b3 b2-b3' }, 'ONE')).toBe('survives, 1/1 to 3/1')
    expect(write({ unrouted: 'b1-b2 b3-b4' }, 'TWO')).toBe('survives, 2/2 to 3/2')
    expect(write({ unrouted: 'b-b' }, 'TWO')).toBe('fails, 1/2 to 1/2')
    expect(write({ unrouted: 'b-b', down: 'b1 b2', rf: { b: 2 } }, 'TWO')).toBe('fails, 0/2 to 1/2')
    expect(write({ unrouted: 'b1-b', rf: { b: 4 } }, 'ALL')).toBe('fails, 3/4 to 3/4')
    expect(write({ unrouted: 'b1-b2', rf: 5 }, 'QUORUM')).toBe('survives, 4/3 to 5/3')
    expect(write({ unrouted: 'b1-b2', rf: 5, down: 'b4' }, 'ONE')).toBe('survives, 3/1 to 4/1')
    expect(write({ unrouted: 'b1-b a1-b4', rf: 5 }, 'ONE')).toBe('survives, 2/1 to 4/1')
    expect(write({ unrouted: 'b-b', rf: 1 }, 'ONE')).toBe('survives, 1/1 to 1/1')
  })
})

describe('an estimate', () => {
  test.each([
    ['one kind of coordinator', { down: 'b1' }],
    ['several kinds of coordinators', { unrouted: 'a-b1 a1-b2' }],
  ])('spans the middle nine tenths of the sampled rings, for %s', (_, change) => {
    const setup = { ring: 'b1 b2 b3 a1 a2', rf: { a: 1, b: 1 }, hidesTokens: true, ...change }
    const available = sampleRings(build(setup).topology, undefined, 1)
      .map(({ owners, shares }) => {
        const findReplicaInB = (start: number) => [...owners.slice(start), ...owners].find(node => node < 3)
        return shares!.reduce((sum, share, position) => (findReplicaInB(position) === 0 ? sum : sum + share), 0)
      })
      .sort((a, b) => a - b)

    const fraction = 'down' in change ? 2 / 3 : mean(available)
    const [lower, upper] = [available[10]!, available[189]!].map(share => expect.closeTo(share, 9))
    const ring = { basis: 'expected', fraction: expect.closeTo(fraction, 9), lower, upper }
    expect(simulate(setup, 'read TWO').reason).toEqual({ kind: 'expected', ringCount: 200, ring })
  })

  test('of a scan is the share of the rings on which no range fails', () => {
    const setup = { ring: 'a1 a2 a3 a4', rf: { a: 2 }, down: 'a1 a2', hidesTokens: true }
    expect(simulate(setup, 'scan ONE').ring.fraction).toBeCloseTo(1 / 3, 1)
    expect(simulate(setup, 'read ONE').ring.fraction).toBeCloseTo(5 / 6, 9)
    expect(judge({ ...setup, partitioner: 'other' }, 'read ONE')).toBe('unknown, unknown 0% to 100%, 0/1')
  })

  test('shows the range with the least slack in any datacenter', () => {
    const setup = { ring: 'a1 a2 a3 b1 b2 b3 b4 b5 b6', rf: { a: 3, b: 2 }, hidesTokens: true }
    for (const seed of [1, 2, 3])
      expect(printCounts(simulate({ ...setup, down: 'b1 b2' }, 'read EACH_QUORUM', { seed }).required)).toBe(
        '3/2 in a and 0/2 in b',
      )
  })

  test('uses the tokens that are known', () => {
    const overrides = { a1: { tokens: [0n] }, a2: { tokens: [1n] } }
    const setup = { ring: 'a1 a2 a3 a4', rf: { a: 1 }, hidesTokens: true, overrides }
    expect(judge({ ...setup, down: 'a2' }, 'read ONE')).toBe('partial, expected 100%, 0/1, unavailable')
  })

  test('takes 20 rings and reports its progress if more than 12 coordinators differ', () => {
    const sparse = (pairs: number): Setup => ({
      ...{ ring: `${repeat(2 * pairs, n => `a${n}`)} b1 b2`, rf: { b: 1 }, down: 'b1', hidesTokens: true },
      unrouted: repeat(pairs, n => `a${n}-a${n + pairs}`),
    })
    const listSteps = (setup: Setup, filter = {}) => [...startSimulation(setup, { levels: ['ONE', 'ALL'], ...filter })]
    const steps = [1, 5, 9, 13, 17].map(ring => `shop from a, possible ring ${ring} of 20`)
    expect(listSteps(sparse(7))).toEqual(['shop from a', ...steps])
    expect(listSteps(sparse(6))).toEqual(['shop from a'])
    expect(listSteps({ ...sparse(7), down: '' })).toEqual(['shop from a'])
    expect(listSteps({ ...sparse(7), hidesTokens: false })).toEqual(['shop from a'])
    expect(listSteps(sparse(7), { onlyCertain: true })).toEqual(['shop from a'])

    expect(simulate(sparse(7), 'read ONE')).toMatchObject({ verdict: 'partial', reason: { ringCount: 20 } })
    expect(Math.abs(simulate(sparse(7), 'read ONE').ring.fraction! - 0.5)).toBeLessThan(0.2)
    expect(simulate(sparse(6), 'read ONE').reason).toMatchObject({ ringCount: 200 })
    expect(simulate(sparse(7), 'scan ONE').reason).toMatchObject({ ringCount: 200 })
    expect(simulate({ ...sparse(7), partitioner: 'other' }, 'read ONE').ring.fraction).toBeNull()
    expect(judge({ ...sparse(7), hidesTokens: false }, 'counter ONE')).toBe('partial, 6%, 0/1, unavailable')
  })
})

describe('without sampling', () => {
  const base = { ring: 'a1 a2 a3 b1 b2 b3', rf: { a: 1, b: 2 }, hidesTokens: true }

  test('only the loss of one node is certain to break some range', () => {
    const certain = (change: Partial<Setup>, request = 'read EACH_QUORUM') =>
      judge({ ...base, ...change }, request, { onlyCertain: true })
    expect(certain({ down: 'b1' })).toBe('partial, unknown 0% to 100%, 1/2 in b, unavailable')
    expect(certain({ down: 'a1' })).toBe('partial, unknown 0% to 100%, 0/1 in a, unavailable')
    expect(certain({ down: 'b1' }, 'batch ALL')).toBe('partial, unknown 0% to 100%, 2/3, unavailable')
    expect(certain({ down: 'b1 a1' })).toBe('unknown, unknown 0% to 100%, 1/2 in b')
    expect(certain({ down: 'b1', cut: 'b2-b3' })).toMatch(/^unknown/)
    expect(certain({ down: 'a1', rf: { a: 1 }, isLinkDown: true })).toMatch(/^unknown/)
    expect(certain({ down: 'a1', rf: 1 }, 'read LOCAL_ONE')).toMatch(/^unknown/)
    expect(certain({ down: 'a1' }, 'read LOCAL_SERIAL')).toBe('partial, unknown 0% to 100%, 0/1 in a, unavailable')
    expect(certain({ down: 'b1', hidesTokens: false })).toMatch(/^partial, 17%/)
  })

  test.each<[string, Partial<Setup>, string]>([
    ['read QUORUM', { down: 'b1' }, 'available'],
    ['read LOCAL_ONE', { down: 'a1' }, 'unavailable'],
    ['read ALL', { rf: 3, down: 'a1' }, 'unavailable'],
    ['read LOCAL_ONE', { rf: 3, down: 'a1' }, ''],
    ['read LOCAL_ONE', { rf: 3, down: 'a1', hidesTokens: false }, 'unavailable'],
    ['read LOCAL_QUORUM', { rf: 6 }, 'unavailable'],
    ['read ALL', { unrouted: 'a-b1' }, ''],
    ['read ALL', { unrouted: 'a-b1', hidesTokens: false }, 'unavailable'],
    ['read ALL', { hidesTokens: false }, 'available'],
    ['read ONE', { rf: 3, empty: 'b' }, ''],
    ['read ONE', { ring: 'a1 b1', rf: 2, empty: 'b', down: 'a1' }, 'unavailable'],
    ['read LOCAL_ONE', { ring: 'a1 b1', rf: 2, down: 'a1' }, 'unavailable'],
    ['read ONE', { client: 'c' }, 'unavailable'],
    ['read ONE', { empty: 'b' }, 'unavailable'],
    ['read ONE', { rf: { a: 1, b: 1 }, empty: 'b', down: 'b1' }, 'unavailable'],
  ])('%s with %j is certain to be "%s"', (words, change, expected) => {
    const { cluster, request, failure } = buildRequest({ ...base, ...change }, words)
    const query = [cluster, request, failure, createRequestEvaluator(cluster)] as const
    const answers = [isCertainlyAvailable(...query) && 'available', isCertainlyUnavailable(...query) && 'unavailable']
    expect(answers.filter(Boolean).join()).toBe(expected)
  })
})
