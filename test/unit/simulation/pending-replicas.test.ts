/** Writes while a node joins, replaces, leaves or moves, and nodes that accept no clients. */
import { describe, expect, test } from 'vitest'
import { createRunningNodes, formatDescribeCluster, formatRing, formatStatus } from '../../support/saved-outputs.ts'
import { runCommand } from '../cli/run-command.ts'
import {
  createCluster,
  createKeyspace,
  type Files,
  runCheck,
  runResilience,
  runText,
  simulate,
} from './simulation-fixtures.ts'

/** The nodes are 10.1.0.1 and up, in racks r1, r2, r3, r1 and so on. */
function save(states: string, { rf = 3, hasRing = true, extra = '' } = {}): Files {
  const nodes = createRunningNodes(states.split(' '))
  const description = formatDescribeCluster(nodes, { shop: `dc1=${rf}` })
  return { 'cluster.txt': formatStatus(nodes) + description + (hasRing ? formatRing(nodes) : '') + extra }
}

const judge = async (files: Files, options: string) => (await simulate(files, `--no-auth ${options}`)).result

describe.each([true, false])('with the ring: %s', hasRing => {
  test.each([
    ['UN UN UN UJ', '--lose 10.1.0.2', 'ok'],
    ['UN UN UN UJ', '--lose 10.1.0.4', 'ok'],
    ['UN UN UN UJ', '--lose 10.1.0.2 --lose 10.1.0.4', 'fails'],
    ['UN UN UN UJ', '--lose rack:dc1/r1', 'fails'],
    ['UN UN UN UJ', '--lose rack:dc1/r1 --operation lwt', 'fails'],
    ['UN UN UN UJ', '--lose rack:dc1/r1 --operation read', 'ok'],
    ['UN UN UN UJ', '--lose rack:dc1/r1 --level LOCAL_ONE', 'ok'],
    ['UN UN UN UJ', '--lose rack:dc1/r1 --level ANY', 'ok'],
    ['UN UN UN UL', '--lose 10.1.0.4', 'ok'],
    ['UN UN UN UL', '--lose 10.1.0.2', 'ok'],
    ['UN UN UN UL', '--lose rack:dc1/r1', hasRing ? 'fails' : 'unknown'],
    ['UN UN UN UM', '--lose 10.1.0.2', 'ok'],
    ['UN UN UN UM', '--lose rack:dc1/r1', 'unknown'],
    ['UN UN UN DJ', '', 'unknown'],
    ['UN UN UN ?J', '', 'unknown'],
    ['UN UN UN ?J', '--operation read', 'ok'],
    ['UN UN UN ?J', '--all-up', 'ok'],
    ['UN UN UN ?J', '--lose 10.1.0.2', 'fails'],
  ])('%s %s is %s', async (states, options, result) => {
    expect(await judge(save(states, { hasRing }), options)).toBe(result)
  })

  test('a dead joining node breaks writes at RF 2, and needs no repair', async () => {
    const files = save('UN UN ?J', { rf: 2, hasRing })
    const output = await runText(files, 'simulate --no-auth')
    expect(output).toMatch(/FAIL .* writes of keyspace shop fail for .* while 10\.1\.0\.3 is joining/)
    expect(output.replace(/timeline\s+of\s+hints\s+and\s+repairs/, '')).not.toMatch(/repair/i)
    expect((await runCheck(files)).map(({ message }) => message).join()).toContain('and writes fail')
  })

  const gossip =
    '\n/10.1.0.3\n  generation:1\n  heartbeat:9\n  STATUS:5:BOOT_REPLACE,10.1.0.9\n  RELEASE_VERSION:4:5.0.9\n'

  test.each([
    ['UN UN UJ', '', 'ok'],
    ['UN UN UJ', '--lose 10.1.0.3', 'fails'],
    ['UN UN UJ', '--lose rack:dc1/r3', 'fails'],
    ['UN UN DJ', '', 'fails'],
    ['UN UN DJ', '--operation read', 'ok'],
    ['UN UN DJ', '--all-up', 'ok'],
  ])('a replacement in %s %s is %s', async (states, options, result) => {
    expect(await judge(save(states, { hasRing, extra: gossip }), options)).toBe(result)
  })
})

test('the outcome has the numbers of the error and the share of the joining node', async () => {
  const { outcomes } = await simulate(
    save('UN UN UN UJ'),
    '--lose rack:dc1/r1 --keyspace shop --operation write --level LOCAL_QUORUM',
  )
  expect(outcomes).toMatchObject([
    {
      verdict: 'partial',
      failsWith: 'unavailable',
      ring: { fraction: 0.25 },
      required: [{ needed: 3, alive: 2, pending: 1 }],
    },
  ])
})

test('Paxos v1 refuses a range with two pending replicas', async () => {
  expect(await judge(save('UN UN UN UJ UJ'), '--operation lwt')).toBe('fails')
  expect(await judge(save('UN UN UN UJ UJ', { hasRing: false }), '--operation lwt')).toBe('unknown')
  expect(await judge(save('UN UN UN UJ UJ'), '--operation write')).toBe('ok')
})

test('a replacement at the same address keeps the tokens of the dead node', async () => {
  const extra = '\n/10.1.0.3\n  generation:1\n  heartbeat:9\n  STATUS:5:hibernate,true\n  RELEASE_VERSION:4:5.0.9\n'
  expect(await judge(save('UN UN DN UN', { extra }), '')).toBe('ok')
  expect(await judge(save('UN UN DN UN', { extra }), '--lose 10.1.0.2 --operation read')).toBe('fails')
})

test('the scorecard, its table and the restart batches count a joining node, and offer no new machines', async () => {
  const files = save('UN UN UN UJ')
  const { scorecard, rows } = await runResilience(files, '--level QUORUM')
  expect(scorecard.map(({ result }) => result)).toEqual(['ok', 'fails'])
  const racks = (operation: string) =>
    rows.find(row => row.keyspace === 'shop' && row.operation === operation)!.tolerates.racks
  expect([racks('read'), racks('write')]).toEqual([1, 0])
  const output = await runText(files, 'resilience')
  expect(output).toContain('Restart one node at a time, because 10.1.0.4 is joining')
  expect(output).not.toContain('foretell plan')
})

test.each([
  ['joining', ['assertions/failed']],
  ['new', []],
])('a node with `state: %s` in foretell.yaml gives %j', async (state, rules) => {
  const files = {
    ...createCluster({ east: 'abca' }),
    'schema.cql': createKeyspace('shop', { east: 3 }),
    'foretell.yaml': `nodes: { east4: { state: ${state} } }\nassertions:\n  - shop survives any 1 node\n  - shop survives any 1 rack\n`,
  }
  const findings = (await runCheck(files)).filter(({ rule }) => /^(?:assertions|failure)\//.test(rule))
  expect(findings.map(({ rule }) => rule)).toEqual(rules)
})

describe('a node whose native transport is off', () => {
  const formatInfo = (node: number) =>
    [
      `ID                     : a0000000-0000-4000-8000-00000000000${node}`,
      'Gossip active          : true',
      'Native Transport active: false',
      'Load                   : 1.5 GiB',
      'Data Center            : dc1',
      `Rack                   : r${node}`,
      'Exceptions             : 0\n',
    ].join('\n')
  const refuse = (...nodes: readonly number[]) => save('UN UN UN', { extra: nodes.map(formatInfo).join('') })

  test('is a replica, but no coordinator', async () => {
    expect(await judge(refuse(2), '--lose 10.1.0.1')).toBe('ok')
    expect(await judge(refuse(2, 3), '--lose 10.1.0.2')).toBe('ok')
    expect(await judge(refuse(1, 2, 3), '')).toBe('fails')
  })

  test('fails the gate for the last coordinator, and is not taken for a datacenter that is down', async () => {
    const { status, output } = await runCommand(
      ['simulate', '--lose', '10.1.0.1', '--no-auth', '--fail-on-outage'],
      Object.entries(refuse(2, 3)),
    )
    expect(status).toBe(1)
    expect(output).toContain('enablebinary')
    expect(output).toMatch(/If 10\.1\.0\.1 crashed, .* When\sit is back, run `nodetool repair -full` on it/)
    expect(await runText(refuse(2, 3), 'resilience')).not.toContain('foretell plan')
  })
})
