/** Tests where on the ring an outcome is shown, and which nodes share ranges with those that are down. */

import { describe, expect, test } from 'vitest'
import { createRangeLocator, inspectRanges } from '../../../../server/src/core/analysis/failure/affected-ranges.ts'
import { classifyBesideDownNodes } from '../../../../server/src/core/analysis/failure/shared-ranges.ts'
import { build, printCounts, repeat, type Setup, simulate } from './small-clusters.ts'

const five = { ring: 'a1 a2 a3 a4 a5', rf: { a: 3 } }
const differing = (pairs: number) => ({
  ring: repeat(2 * pairs, n => `a${n}`),
  unrouted: repeat(pairs, n => `a${n}-a${n + pairs}`),
})

describe('the example of an outcome', () => {
  function locate(change: Partial<Setup>, request: string, outcome = simulate({ ...five, ...change }, request)) {
    const { cluster, failure, replication, names } = build({ ...five, ...change })
    const located = createRangeLocator(cluster, failure, replication, 'a')(outcome)
    return (
      located && {
        ...located,
        replicas: located.replicas
          .map(node => names[node])
          .sort()
          .join(' '),
      }
    )
  }

  test('is the worst range, with only the replicas that count', () => {
    expect(locate({ down: 'a2 a4' }, 'read ONE')).toEqual({ replicas: 'a2 a3 a4' })
    expect(locate({ unrouted: 'a2-a4' }, 'read ONE')).toEqual({ replicas: 'a2 a3 a4' })
    const two = { ring: 'a1 a2 b1 b2 b3', rf: { a: 2, b: 2 }, down: 'b2 b3' }
    expect(locate(two, 'read ONE')).toEqual({ replicas: 'a1 a2 b2 b3' })
    expect(locate(two, 'read LOCAL_ONE')).toEqual({ replicas: 'a1 a2' })
    expect(locate(two, 'read EACH_QUORUM')!.replicas).toBe('a1 a2 b2 b3')
  })

  test('comes with the unavailable part of each of 72 slices, if the widths are known', () => {
    const slicesOf = (down: string) =>
      locate({ rf: { a: 1 }, down }, 'read ONE')!.slices!.map(share => +share.toFixed(9))
    const fill = (count: number, share: number) => new Array(count).fill(share)
    expect(slicesOf('a2')).toEqual([...fill(14, 0), 0.6, ...fill(13, 1), 0.8, ...fill(43, 0)])
    expect(slicesOf('a4 a5')).toEqual([...fill(43, 0), 0.8, ...fill(28, 1)])
    expect(locate({ down: 'a2 a4', partitioner: 'other' }, 'read QUORUM')).toEqual({ replicas: 'a2 a3 a4' })
  })

  test('without tokens, puts the nodes that are really down into one range', () => {
    const racks = { ring: 'a1:x a2:x a3:y a4:y a5:z a6:z', hidesTokens: true }
    expect(locate({ ...racks, down: 'a2 a4 a6' }, 'read ONE')).toEqual({ replicas: 'a2 a4 a6' })
    expect(locate({ ...racks, rf: { a: 2 }, down: 'a4 a5' }, 'read ONE')).toEqual({ replicas: 'a4 a5' })
    expect(locate({ rf: { a: 2 }, down: 'a5', unrouted: 'a1-a3', hidesTokens: true }, 'read ALL')!.replicas).toContain(
      'a5',
    )
    const split = { ring: 'a1 a2 a3 a4 a5 a6 b1', rf: { a: 2 }, unrouted: 'a1-b1', hidesTokens: true }
    expect(locate({ ...split, down: 'a2 a5' }, 'read ONE')).toEqual({ replicas: 'a2 a5' })
    const unequal = { ring: 'a1:x a1 a2:x a3:y a4:y a4', rf: { a: 1 }, hidesTokens: true }
    for (const down of ['a1', 'a2', 'a3', 'a4'])
      expect(locate({ ...unequal, down }, 'read ONE')).toEqual({ replicas: down })
  })

  test('names the coordinator that lacks the most replicas, if that matters', () => {
    const split = { ring: 'a1 a2 a3 b1 b2', rf: { a: 1, b: 2 }, unrouted: 'a1-b1 a2-b' }
    const { coordinator, required } = locate(split, 'read EACH_QUORUM')!.weakest!
    expect([coordinator, printCounts(required)]).toEqual([1, '1/1 in a and 0/2 in b'])
    expect(locate(split, 'read ONE')).not.toHaveProperty('weakest')
  })

  test('is missing without a coordinator, with more than 12 kinds of them, or if no range has its counts', () => {
    expect(locate({ ring: 'a1 b1', down: 'a1' }, 'read ONE')).toBeUndefined()
    const two = { ring: 'a1 b1', rf: { a: 1, b: 1 } }
    expect(locate(two, 'read EACH_QUORUM', simulate({ ...two, down: 'b1' }, 'read EACH_QUORUM'))).toBeUndefined()
    expect(locate(differing(6), 'read ONE')).toBeDefined()
    expect(locate(differing(7), 'read ONE')).toBeUndefined()
    expect(locate({}, 'read ONE', simulate({ ...five, down: 'a1' }, 'read ONE'))).toBeUndefined()
  })
})

test('each range of a ring can be inspected', () => {
  function inspect(change: Partial<Setup>) {
    const setup = { ...five, ...change }
    const { cluster, ...input } = build(setup)
    const ranges = inspectRanges(cluster, { ...input, ring: cluster.ring! }, simulate(setup, 'read QUORUM'))
    const print = (at: number) =>
      `${ranges!.isUnavailable(at) ? 'fails' : 'works'} ${printCounts(ranges!.countReplicas(at) ?? [])}`
    return ranges && [0, 1, 2].map(print)
  }
  expect(inspect({ down: 'a1 a2' })).toEqual(['fails 1/2', 'works 2/2', 'works 3/2'])
  expect(inspect({ ring: 'a1 b1 b2', down: 'a1' })).toEqual(['fails ', 'fails ', 'fails '])
  expect(inspect(differing(6))).toEqual(['works 3/2', 'works 3/2', 'works 3/2'])
  expect(inspect(differing(7))).toBeUndefined()
})

test.each<[string, Partial<Setup>, string]>([
  ['they share a range with it', { down: 'a1' }, 'a2 a7, a3 a4 a5 a6'],
  ['they share ranges with the same one', { down: 'a1 a4' }, 'a2 a7, a3 a5, a6'],
  ['the tokens are unknown', { down: 'a1', hidesTokens: true }, 'a2 a3 a4 a5 a6 a7'],
  ['both are full replicas', { down: 'a1', rf: { a: '3/1' } }, 'a2, a3, a4 a5, a6 a7'],
  ['they meet it in any order', { ring: 'a1 a2 a4 a3 a1 a5 a6 a7', down: 'a1 a4' }, 'a2 a3, a5 a7, a6'],
  ['neither changes the ring', { down: 'a1', changes: { a4: 'moving' } }, 'a2 a7, a3 a5 a6, a4'],
  ['it is a pending replica of both', { down: 'a7', changes: { a7: 'joining' } }, 'a1 a2 a6, a3 a4 a5'],
  ['no pending replica tells them apart', { down: 'a1', changes: { a3: 'joining' } }, 'a2 a7, a3, a4 a5 a6'],
  [
    'the shared ranges can hold a key',
    { down: 'a2', overrides: { a1: { tokens: [-(2n ** 62n)] }, a2: { tokens: [1n - 2n ** 62n] } } },
    'a1, a3, a4 a5 a6 a7',
  ],
])('beside a node that is down, nodes are alike if %s', (_, change, expected) => {
  const { cluster, replication, failure, names } = build({ ring: repeat(7, n => `a${n}`), rf: { a: 2 }, ...change })
  const classes = classifyBesideDownNodes(cluster, replication, failure.hosts)
  const live = [...names.keys()].filter(node => !failure.hosts.has(node))
  const groups = live.map(node =>
    live.flatMap(other => (classes[other] === classes[node] ? names[other] : [])).join(' '),
  )
  expect([...new Set(groups)].join(', ')).toBe(expected)
})
