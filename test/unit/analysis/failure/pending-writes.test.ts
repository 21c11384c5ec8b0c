/** Tests writes while nodes join, leave, move or are replaced. Each pending replica raises the number that is needed. */

import { describe, expect, test } from 'vitest'
import { listAwaitedChanges } from '../../../../server/src/core/analysis/failure/pending-writes.ts'
import { buildRequest, judge, repeat, type Setup } from './small-clusters.ts'

describe('a node joins', () => {
  // a5 is a pending replica of the last three ranges, which are now on a3 a4 a1, on a4 a1 a2, and on a1 a2 a3.
  const joining = { ring: 'a1 a2 a3 a4 a5', rf: { a: 3 }, changes: { a5: 'joining' } } as const
  const during = (change: Partial<Setup>, request: string) => judge({ ...joining, ...change }, request)

  test('it costs a write one replica if it is down, and none if it is up', () => {
    expect(during({ down: 'a1' }, 'write QUORUM')).toBe('survives, 100%, 2/2')
    expect(during({ down: 'a5' }, 'write QUORUM')).toBe('survives, 100%, 3/2')
    expect(during({ down: 'a1 a5' }, 'write QUORUM')).toBe('partial, 40%, 2/3 with 1 pending, unavailable')
    expect(during({ down: 'a2 a5' }, 'batch LOCAL_QUORUM')).toBe('partial, 60%, 2/3 in a with 1 pending, unavailable')
    expect(during({ down: 'a1 a5' }, 'read QUORUM')).toBe('survives, 100%, 2/2')
    expect(during({ down: 'a5', rf: { a: 1 } }, 'write ANY')).toBe('survives, 100%, 1/0')
    expect(during({ down: 'a5' }, 'lwt SERIAL ALL')).toBe('partial, 40%, 3/4 with 1 pending, unavailable')
    expect(during({ down: 'a5', partitioner: 'other' }, 'write ALL')).toMatch(/^partial, bounds 0% to 100%, 3\/4/)
  })

  test('its ranges add to those that lack replicas anyway', () => {
    expect(during({ down: 'a1 a2 a5' }, 'write QUORUM')).toBe('partial, 20%, 1/2, unavailable')
    expect(during({ down: 'a3 a5' }, 'write ALL')).toBe('fails, 0%, 2/3, unavailable')
    expect(during({ down: 'a1 a2 a5', hidesTokens: true }, 'write QUORUM')).toBe(
      'partial, expected 50%, 1/2, unavailable',
    )
    expect(during({ down: 'a1 a2 a3 a5' }, 'write QUORUM')).toBe('fails, 0%, 0/2, unavailable')
  })

  test('the result depends on the coordinator if only some reach it', () => {
    expect(during({ unrouted: 'a1-a5' }, 'write ALL')).toBe(
      'survives, 100%, 3/4 with 1 pending, unavailable, by coordinator',
    )
    expect(during({ unrouted: 'a1-a5', down: 'a3' }, 'write ALL')).toBe('partial, 20%, 2/3, unavailable')
    expect(during({ unrouted: 'a1-a5', hidesTokens: true }, 'write ALL')).toBe(
      'unknown, bounds 0% to 100%, 3/4 with 1 pending',
    )
  })

  test('EACH_QUORUM times out, unless SimpleStrategy turns it into QUORUM', () => {
    expect(during({ down: 'a1 a5' }, 'write EACH_QUORUM')).toBe('partial, 40%, 2/3 in a with 1 pending, timeout')
    expect(during({ down: 'a1 a5', rf: 3 }, 'write EACH_QUORUM')).toBe('partial, 40%, 2/3 with 1 pending, unavailable')
  })

  test.each([false, true])('it counts only in its own datacenter (tokens hidden: %s)', hidesTokens => {
    const two = { ring: 'a1 a2 a3 b1 b2 b3 b4', rf: { a: 3, b: 3 }, changes: { b4: 'joining' }, hidesTokens } as const
    expect(during({ ...two, down: 'a1 b4' }, 'write EACH_QUORUM')).toMatch(/^survives/)
    expect(during({ ...two, down: 'b1 b4' }, 'write EACH_QUORUM')).toMatch(/^partial, .*, 2\/3 in b with 1 pending/)
  })

  test('Paxos v1 needs a majority of all, and Paxos v2 one more for each pending replica', () => {
    const two = { rf: { a: 2 }, down: 'a5' }
    expect(during(two, 'read SERIAL')).toBe('survives, 100%, 2/2')
    expect(during({ ...two, paxos: 'v2' }, 'read SERIAL')).toBe('partial, 60%, 2/3 with 1 pending, unavailable')
    expect(during({ ...two, paxos: 'v2', version: '4.0' }, 'read SERIAL')).toBe('survives, 100%, 2/2')
    expect(during({ down: 'a1 a5' }, 'read SERIAL')).toBe('partial, 40%, 2/3 with 1 pending, unavailable')
  })

  test('Paxos v1 refuses a range with two pending replicas', () => {
    const changes = { a4: 'joining', a5: 'joining' } as const
    expect(during({ changes }, 'read SERIAL')).toBe('partial, 40%, 5/6 with 2 pending, unavailable')
    expect(during({ changes, hidesTokens: true }, 'read SERIAL')).toBe('unknown, bounds 0% to 100%, 5/6 with 2 pending')
    expect(during({ changes, paxos: 'v2' }, 'read SERIAL')).toBe('survives, 100%, 3/2')
    expect(during({ changes }, 'write ALL')).toBe('survives, 100%, 3/3')
  })

  test('without tokens, it is certain to get some range, and gets all if the RF exceeds the other nodes', () => {
    const hidden = (change: Partial<Setup>, request: string) => during({ ...change, hidesTokens: true }, request)
    expect(hidden({ down: 'a5' }, 'write ALL')).toBe('partial, bounds 0% to 100%, 3/4 with 1 pending, unavailable')
    expect(hidden({ down: 'a1 a5' }, 'write QUORUM')).toBe('unknown, bounds 0% to 100%, 2/3 with 1 pending')
    expect(hidden({ down: 'a1' }, 'write QUORUM')).toBe('survives, bounds 100%, 2/2')

    const six = { ring: 'a1 a2 a3 a4 a5 a6 a7', down: 'a1 a2 a5' }
    expect(hidden(six, 'write QUORUM')).toBe('unknown, expected 80%, 1/2')

    const three = { ring: 'a1 a2 a5 b1', down: 'a5' }
    expect(hidden(three, 'write QUORUM')).toBe('fails, bounds 0%, 2/3 with 1 pending, unavailable')
    expect(hidden({ ...three, rf: { a: 2 } }, 'write ALL')).toMatch(/^partial/)
    expect(hidden({ ...three, rf: 3 }, 'write ALL')).toMatch(/^partial/)
    expect(hidden({ ...three, rf: 4 }, 'write QUORUM')).toMatch(/^fails/)
  })
})

test('a write waits for the node that replaces a dead one', () => {
  const six = { ring: 'a1 a2 a3 a4 a5 a6', rf: { a: 3 } }
  const write = (change: Partial<Setup>) => judge({ ...six, ...change }, 'write QUORUM')
  expect(write({ replaced: { a1: true } })).toBe('survives, 100%, 2/2')
  expect(write({ replaced: { a1: false } })).toBe('partial, 50%, 2/3 with 1 pending, unavailable')
  expect(write({ replaced: { a1: true, a4: false } })).toBe('partial, 50%, 2/3 with 1 pending, unavailable')
  expect(write({ replaced: { a1: true }, hidesTokens: true })).toBe('survives, bounds 100%, 2/2')

  const dead = { replaced: { a1: false }, hidesTokens: true }
  expect(write(dead)).toBe('partial, bounds 0% to 100%, 2/3 with 1 pending, unavailable')
  expect(write({ ...dead, down: 'a2' })).toBe('partial, bounds 0% to 100%, 2/3 with 1 pending, unavailable')
  expect(write({ ...dead, ring: 'a1 a2 a3' })).toBe('fails, bounds 0%, 2/3 with 1 pending, unavailable')
})

test.each(['a2', 'a3', 'a4'])('a write fails through %s if only that node has no route to a replacement', node => {
  const setup = { ring: 'a1 a2 a3 a4', rf: { a: 3 }, replaced: { a1: true }, unrouted: `a1-${node}` }
  expect(judge(setup, 'write QUORUM')).toBe('survives, 100%, 2/3 with 1 pending, unavailable, by coordinator')
  expect(judge({ ...setup, hidesTokens: true }, 'write QUORUM')).toBe('unknown, bounds 0% to 100%, 2/3 with 1 pending')
})

test('one coordinator may lack a replica, and another the replacement', () => {
  const setup = { ring: 'a1 a2 a3 a4', rf: { a: 4 }, replaced: { a1: true }, unrouted: 'a2-a3 a1-a4' }
  expect(judge(setup, 'write TWO')).toBe('survives, 100%, 3/2')
})

test.each([3, 7, 11])(
  'no share is left over if a joining node is pending for all ranges of %i tokens a node',
  tokens => {
    const setup = {
      ring: repeat(tokens, () => 'a1 a2 a3 a4'),
      rf: { a: 4 },
      changes: { a4: 'joining' },
      down: 'a4',
    } as const
    expect(judge(setup, 'write QUORUM')).toBe('fails, 0%, 3/4 with 1 pending, unavailable')
  },
)

test('a node that is down may be the one that takes over from a node that leaves or moves', () => {
  const four = { ring: 'a1 a2 a3 a4', rf: { a: 1 }, down: 'a1' }
  expect(judge({ ...four, changes: { a4: 'leaving' } }, 'write ONE')).toBe('partial, 50%, 0/1, unavailable')

  const racks = { ring: 'a1:x a2:x a3:x a4:y a5:z b1 b2 b3', rf: { a: 3, b: 3 }, hidesTokens: true }
  const write = (down: string, changes: NonNullable<Setup['changes']>, level = 'LOCAL_QUORUM') =>
    judge({ ...racks, down, changes }, `write ${level}`)
  expect(write('a1 a2', { a3: 'leaving' })).toBe('unknown, bounds 0% to 100%, 2/3 in a with 1 pending')
  expect(write('a1 a2', { a1: 'leaving' })).toMatch(/^unknown/)
  expect(write('b1', { b1: 'leaving' }, 'EACH_QUORUM')).toMatch(/^survives/)
  // A node that is down is either a replica of a range or takes it over, but not both.
  expect(write('a1 b1', { a3: 'leaving' })).toBe('survives, bounds 100%, 2/2 in a')
  expect(write('a1 a2', { b1: 'leaving' }, 'EACH_QUORUM')).toMatch(/^survives/)
  expect(write('a1 a2 b1', { b1: 'leaving' }, 'QUORUM')).toBe('survives, bounds 100%, 4/4')
  expect(write('a1 a2 b1', { b2: 'leaving' }, 'QUORUM')).toMatch(/^unknown/)
  expect(write('a1 a2 b1', { b1: 'moving' }, 'QUORUM')).toMatch(/^unknown/)
})

test.each([
  ['write QUORUM', { a: 1, b: 1 }, 'a2 b2 b3 b4'],
  ['write LOCAL_ONE', { a: 1, b: 1 }, 'a2'],
  ['write QUORUM', { a: 1 }, 'a2'],
  ['write LOCAL_ONE', 2, 'a2 b3 b4'],
  ['lwt LOCAL_SERIAL QUORUM', { a: 1, b: 1 }, 'a2 b2 b3 b4'],
  ['read LOCAL_SERIAL', { a: 1, b: 1 }, 'a2'],
  ['write ANY', 2, ''],
  ['read ALL', 2, ''],
  ['truncate ALL', 2, ''],
])('%s with RF %j waits for the changes of "%s"', (words, rf, expected) => {
  const changes = { a2: 'joining', b2: 'joining', b3: 'leaving', b4: 'moving' } as const
  const { cluster, failure, request, names } = buildRequest({ ring: 'a1 a2 b1 b2 b3 b4', rf, changes }, words)
  const awaited = listAwaitedChanges(cluster, failure, request)
  expect(awaited.map(({ node }) => names[node]).join(' ')).toBe(expected)
})
