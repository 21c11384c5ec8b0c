/** Tests writes to a table with materialized views, where each replica also needs its partner for the view. */

import { expect, test } from 'vitest'
import { judgeViewWrites } from '../../../../server/src/core/analysis/failure/view-writes.ts'
import {
  getReplicasAtRingPosition,
  placeReplicas,
} from '../../../../server/src/core/analysis/replicas/replica-placement.ts'
import { build, buildRequest, listRings, repeat, type Setup } from './small-clusters.ts'

function judgeViews(setup: Setup, words: string, perInsert = 1, perUpdate = perInsert) {
  const { cluster, failure, request } = buildRequest(setup, words)
  return judgeViewWrites(cluster, failure, request, { perInsert, perUpdate })
}

/** Tries every range of the table with every two ranges of views, and returns the fewest replicas that acknowledge. */
function countAcknowledgments(setup: Setup, views: 1 | 2): number {
  const { cluster, failure, replication } = build(setup)
  const placement = placeReplicas(cluster.ring!, replication)
  const ranges = [...cluster.ring!.owners.keys()].map(position => [...getReplicasAtRingPosition(placement, position)])
  const except = (nodes: number[], others: number[]) => nodes.filter(node => !others.includes(node))
  const choices = ranges.flatMap(first => (views === 1 ? [[first]] : ranges.map(second => [first, second])))

  const counts = ranges.flatMap(base => {
    const findPartner = (node: number, view: number[]) => except(view, base)[except(base, view).indexOf(node)] ?? node
    const acknowledges = (node: number, chosen: number[][]) =>
      [node, ...chosen.map(view => findPartner(node, view))].every(host => !failure.hosts.has(host))
    return choices.map(chosen => base.filter(node => acknowledges(node, chosen)).length)
  })
  return Math.min(...counts)
}

test.each<[Setup, number]>([
  [{ ring: 'a1 a2 a3', rf: { a: 3 }, down: 'a1' }, 2],
  [{ ring: 'a1 a2 a3 a4', rf: { a: 3 }, down: 'a1' }, 2],
  [{ ring: 'a1 a2 a3 a4', rf: 3, down: 'a1' }, 1],
  [{ ring: 'a1 a2 a3 a4 a5', rf: { a: 3 }, down: 'a1 a2' }, 1],
  [{ ring: 'a1 a2 a3 a4 a5', rf: 4, down: 'a2' }, 3],
  [{ ring: 'a1:x a2:x a3:y a4:y a5:z', rf: { a: 3 }, down: 'a1 a2' }, 2],
  [{ ring: 'a1:x a2:x a3:y a4:y a5:z', rf: { a: 3 }, down: 'a1 a3' }, 1],
  [{ ring: 'a1:x a2:x a3:y a4:y a5:z', rf: { a: 3 }, down: 'a5' }, 2],
  [{ ring: 'a1:x a2:x a3:y a4:y a5:z', rf: { a: 3 }, down: 'a1 a5' }, 1],
])('agrees with trying all pairs of ranges on every ring of %j, if %i must acknowledge', (setup, needed) => {
  const request = `write ${['ONE', 'TWO', 'THREE'][needed - 1]}`
  const rings = listRings(setup)
  const expected = rings.map(ring => {
    if (countAcknowledgments(ring, 1) < needed) return 'partial'
    return countAcknowledgments(ring, 2) < needed ? 'unknown' : 'survives'
  })
  expect(rings.map(ring => judgeViews(ring, request, 1, 2))).toEqual(expected)
  expect(judgeViews({ ...setup, hidesTokens: true }, request, 1, 2)).toBe(
    new Set(expected).size === 1 ? expected[0] : 'unknown',
  )
})

// With a1 down, two views can take a2 and a3 from the range on a2, a3 and a4.
const twoDatacenters = { ring: 'a1 a2 a3 a4 b1 b2 b3 b4', rf: { a: 3, b: 3 } }

test.each<[string, Partial<Setup>, string]>([
  ['write LOCAL_QUORUM', { down: 'a1' }, 'partial'],
  ['write LOCAL_QUORUM', { down: 'b1' }, 'survives'],
  ['write LOCAL_QUORUM', { down: 'b1', client: 'b' }, 'partial'],
  ['batch LOCAL_QUORUM', { down: 'a1' }, 'partial'],
  ['write QUORUM', { down: 'a1' }, 'survives'],
  ['write QUORUM', { down: 'a1', rf: { a: 3 } }, 'partial'],
  ['write QUORUM', { down: 'a1 b1' }, 'unknown'],
  ['write EACH_QUORUM', { down: 'a1 b1' }, 'partial'],
  ['write EACH_QUORUM', { down: 'a1' }, 'partial'],
  ['write LOCAL_QUORUM', { ring: 'a1 a2 a3', rf: 3, down: 'a1' }, 'survives'],
  ['lwt LOCAL_SERIAL ONE', { down: 'a1' }, 'survives'],
  ['lwt SERIAL LOCAL_QUORUM', { down: 'a1' }, 'partial'],
  ['write LOCAL_QUORUM', { cut: 'a1-a2' }, 'unknown'],
  ['write LOCAL_QUORUM', { isLinkDown: true }, 'survives'],
  ['write QUORUM', { rf: 3, down: 'a1' }, 'partial'],
  ['write LOCAL_ONE', { rf: 7, down: 'b1' }, 'unknown'],
  ['write LOCAL_ONE', { rf: 8, down: 'b1' }, 'survives'],
  ['write LOCAL_ONE', { rf: 7 }, 'survives'],
  ['write LOCAL_QUORUM', { ring: 'a1 a2 a3 a4', rf: 3, down: 'a1' }, 'partial'],
])('%s to two views with %j: %s', (request, change, expected) => {
  expect(judgeViews({ ...twoDatacenters, ...change }, request, 2)).toBe(expected)
})

test('without tokens, a view costs only one more replica for each rack that is down and has several nodes', () => {
  const ring = 'a1:x a2:x a3:x a4:y a5:y a6:z a7:z a8:w'
  const setup = { ring, rf: { a: 4 }, down: 'a1 a2 a3 a8', hidesTokens: true }
  expect(judgeViews(setup, 'write ONE')).toBe('survives')
  expect(judgeViews(setup, 'write TWO')).not.toBe('survives')
})

test('only a ring of up to 100 ranges is checked in full', () => {
  // In this order, the nodes of rack x are always each other's partners.
  const ring = (rounds: number) => `${repeat(rounds, () => 'a1:x a2:y a3:x a4:y')} b1`
  const setup = (rounds: number) => ({ ring: ring(rounds), rf: { a: 2, b: 1 }, down: 'a1 a3' })
  expect([25, 26].map(rounds => judgeViews(setup(rounds), 'write LOCAL_ONE'))).toEqual(['survives', 'unknown'])
})
