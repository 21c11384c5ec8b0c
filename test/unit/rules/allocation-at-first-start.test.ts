/** Token allocation in a cluster whose nodes are all new. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { createKeyspace, listFirstStartFindings, patchNodes, topology, tryFirstFix, writeSeeds } from './first-fix.ts'

const rule = 'tokens/allocation-refused'
const setting = 'allocate_tokens_for_local_replication_factor'

/** Node `dbN` is in the rack that the Nth letter names. */
const createRacks = (racks: string, rf = 3) =>
  [
    `#- cluster: 1x${racks.length}\n${patchNodes(`${setting}: ${rf}`)}`,
    ...[...racks].map((rack, i) => `#- dc1/db${i + 1}/cassandra-rackdc.properties\ndc=dc1\nrack=${rack}\n`),
  ].join('')
const markNew = (...names: string[]) =>
  `#- foretell.yaml\nnodes: { ${names.map(name => `${name}: { state: new }`).join(', ')} }\n`
const anyNewNode = 'A new node in an existing rack will fail to join because datacenter dc1 has only 2 racks'

describe('with two racks for RF 3', () => {
  test.each([
    ['no node is new', 'aabb', [], 'warning', anyNewNode],
    ['a new node has a rack of its own', 'aab', ['db3'], 'warning', anyNewNode],
    ['two new nodes have a rack of their own', 'aabb', ['db3', 'db4'], 'warning', anyNewNode],
    ['a new node shares a rack', 'aab', ['db2', 'db3'], 'error', 'Node db2 will fail to join'],
    ['all are new, and one rack can start first', 'aab', ['db1', 'db2', 'db3'], 'warning', anyNewNode],
    ['all are new in two full racks', 'aabb', ['db1', 'db2', 'db3', 'db4'], 'error', 'At least one of the new nodes'],
  ])('%s', (_, racks, added, severity, headline) => {
    expect(getFindings(rule, createRacks(racks) + markNew(...added))).toMatchObject([
      {
        severity,
        headline: expect.stringContaining(headline),
        related: [{ message: 'rack a' }, { message: 'rack b' }],
      },
    ])
  })

  test('a seed without files may be in a third rack', () => {
    expect(getFindings(rule, `${createRacks('caab')}#- removed: dc1/db1`)).toEqual([])
  })

  test('the finding is on the setting of the new node', () => {
    const { span } = getFindings(rule, createRacks('aba') + markNew('db3'))[0]!
    expect([span.file.path, span.file.text.slice(span.start, span.end)]).toEqual(['dc1/db3/cassandra.yaml', '3'])
  })

  test.each([
    [2, [`${setting}: 2`]],
    [3, undefined],
  ])('beside a keyspace with RF %i, the fix writes %j', (rf, lines) => {
    const schema = createKeyspace(`${topology}, 'dc1': ${rf}`) + createKeyspace(`${topology}, 'dc1': 2`, 'stock')
    const fix = tryFirstFix(rule, `${createRacks('aab')}#- schema.cql\n${schema}`)
    expect(fix && [fix.lines, fix.safe]).toEqual(lines && [lines, false])
  })

  test.each([
    ['the full rack has a seed', 'aab', '10.20.1.11', []],
    ['the full rack needs the seed of the other', 'aab', '10.20.1.13', ['error']],
    ['both racks are full', 'aabb', '10.20.1.11', ['error']],
    ['no rack is full', 'ab', '10.20.1.11', []],
  ])('the first start, if %s', (_, racks, seeds, errors) => {
    const findings = listFirstStartFindings(rule, createRacks(racks) + patchNodes(writeSeeds(seeds)))
    expect(findings.map(({ severity }) => severity).filter(severity => severity === 'error')).toEqual(errors)
  })
})

test.each([
  ['aaa', 3, undefined],
  ['abc', 3, undefined],
  ['aab', 3, 'Add a rack of new nodes'],
  ['aab', 5, 'Add 3 racks of new nodes'],
])('racks %s for RF %i: %s', (racks, rf, help) => {
  expect(getFindings(rule, createRacks(racks, rf))[0]?.help.split(',')[0]).toBe(help)
})

describe('allocate_tokens_for_keyspace', () => {
  const allocate = (keyspace: string, folder?: string) =>
    patchNodes(`allocate_tokens_for_keyspace: ${keyspace}`, folder)
  const list = (more: string) => listFirstStartFindings(rule, `#- cluster: 1x3\n${more}`)

  test('stops the first node if every seed has it', () => {
    expect(list(allocate('shop'))).toMatchObject([
      {
        severity: 'error',
        range: { start: { line: 13 } },
        help: 'Remove allocate_tokens_for_keyspace from the seeds db1 and db2',
      },
    ])
  })

  test.each([
    ['one seed lacks it', allocate('shop', 'dc1/db1') + allocate('shop', 'dc1/db3')],
    ['it names a system keyspace', allocate('system_auth')],
    ['a seed has its tokens', allocate('shop') + patchNodes('num_tokens: 1\ninitial_token: 0', 'dc1/db2')],
  ])('is no obstacle if %s', (_, more) => {
    expect(list(more)).toEqual([])
  })
})
