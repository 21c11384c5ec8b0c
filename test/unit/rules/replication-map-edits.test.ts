/** The replication maps that fixes write. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { createKeyspace, listFirstStartFindings, simple, topology, tryFirstFix } from './first-fix.ts'

describe("'replication_factor' with NetworkTopologyStrategy on 3.11", () => {
  const fix = (nodes: string, map: string) =>
    tryFirstFix('replication/statement-refused', `#- cassandra: 3.11\n${nodes}\n#- schema.cql\n${createKeyspace(map)}`)
  const replace = (names: string) => `Replace 'replication_factor' with an entry for each datacenter: ${names}`

  test.each([
    ['3x1', "'replication_factor': '1'", "'dc1': 1, 'dc2': 1, 'dc3': '1'", replace('dc1, dc2, dc3'), true],
    ['2x1', "'replication_factor': 1, 'dc1': 0", "'dc2': 1, 'dc1': 0", replace('dc2'), false],
    ['1x1', "'replication_factor': 2,   'dc1': 1", "'dc1': 1", "Remove 'replication_factor'", false],
    ['1x1', "'dc1': 1 ,  'replication_factor': 2", "'dc1': 1", "Remove 'replication_factor'", false],
    ['1x1', "'replication_factor': 2, /* a */ 'dc1': 1", "/* a */ 'dc1': 1", "Remove 'replication_factor'", false],
  ])('on %s nodes, %s becomes %s', (shape, written, fixed, title, safe) => {
    expect(fix(`#- cluster: ${shape}`, `${topology}, ${written}`)).toMatchObject({
      lines: [createKeyspace(`${topology}, ${fixed}`).trim()],
      title: expect.stringContaining(title),
      safe,
    })
  })

  test('is removed as the first entry too', () => {
    expect(fix('#- cluster: 1x1', `'replication_factor': 2, ${topology}, 'dc1': 1`)?.lines).toEqual([
      createKeyspace(`${topology}, 'dc1': 1`).trim(),
    ])
  })

  test.each([
    ['a comment would go with it', '#- cluster: 1x1', `${topology}, 'dc1': 1, /* a */ 'replication_factor': 2`],
    ['a comment follows it', '#- cluster: 1x1', `'replication_factor': 2, /* a */ ${topology}, 'dc1': 1`],
    ['no datacenter is known', '', `${topology}, 'replication_factor': 2`],
  ])('gets no fix if %s', (_, nodes, map) => {
    expect(fix(nodes, map)).toBeUndefined()
  })
})

describe('an implicit factor', () => {
  const fix = (map: string) =>
    tryFirstFix(
      'replication/implicit-factor',
      `#- cassandra: 4.1\n#- cluster: 2x1\n#- schema.cql\n${createKeyspace(map)}`,
    )

  test('is written out for a map without any factor', () => {
    expect(fix(topology)?.lines).toEqual([createKeyspace(`${topology}, 'dc1': 1, 'dc2': 1`).trim()])
  })

  test('gets no fix that would delete a comment', () => {
    expect(fix(`${topology}, 'dc1': 1, 'dc2': 1, /* others */ 'replication_factor': 1`)).toBeUndefined()
  })
})

describe('SimpleStrategy', () => {
  const rule = 'replication/simple-strategy'
  const cluster = (shape: string, map: string) => `#- cluster: ${shape}\n#- schema.cql\n${createKeyspace(map)}`

  test.each([
    ['the usual RF where there is room', '1x4', 2, "'dc1': 3"],
    ['a higher RF', '1x4', 4, "'dc1': 4"],
    ['one replica for each node of small datacenters', '2x2', 2, "'dc1': 2, 'dc2': 2"],
  ])('gives way to a map with %s', (_, shape, rf, factors) => {
    expect(tryFirstFix(rule, cluster(shape, simple(rf)))?.lines).toEqual([
      createKeyspace(`${topology}, ${factors}`).trim(),
    ])
  })

  test('keeps the package of its class', () => {
    const map = simple(3).replace('Simple', 'org.apache.cassandra.locator.Simple')
    expect(tryFirstFix(rule, cluster('1x3', map))?.lines).toEqual([
      createKeyspace("'class': 'org.apache.cassandra.locator.NetworkTopologyStrategy', 'dc1': 3").trim(),
    ])
  })

  test('gets no fix that would guess its RF', () => {
    expect(tryFirstFix(rule, cluster('1x3', simple('{{ rf }}')))).toBeUndefined()
  })

  test('is moved to the RF that each datacenter has room for', () => {
    const fixture = `${cluster('2x3', simple(2))}#- removed: dc2/db6`
    expect(getFindings(rule, fixture)[0]!.help).toContain('with RF 3 in dc1 and RF 2 in dc2')
    expect(tryFirstFix(rule, fixture)).toBeUndefined()
  })

  test('with one copy in small datacenters gets a copy on each node', () => {
    const workload = '#- foretell.yaml\nworkloads: [{ keyspace: shop, read: LOCAL_QUORUM, clients: [dc1] }]'
    expect(getFindings('failure/fails-with-all-nodes-up', cluster('2x2', simple(1)) + workload)[0]!.help).toMatch(
      /^Move shop to NetworkTopologyStrategy with RF 2 in each datacenter/,
    )
  })

  test('needs no repair in a cluster that has never run', () => {
    expect(listFirstStartFindings(rule, cluster('2x1', simple(2))).map(({ help }) => help)).toEqual([
      'Move shop to NetworkTopologyStrategy with RF 1 in each datacenter',
    ])
  })
})
