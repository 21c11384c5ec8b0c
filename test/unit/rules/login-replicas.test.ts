/** When system_auth has too few replicas for logins, and what is advised then. */
import { describe, expect, test } from 'vitest'
import { getFindings } from '../../support/check.ts'
import { createKeyspace, listFirstStartFindings, patchNodes, simple, topology, tryFirstFix } from './first-fix.ts'

const rule = 'replication/system-keyspace-not-per-datacenter'
const cluster = (shape: string, settings = '') =>
  `#- cluster: ${shape}\n#- foretell.yaml\ncassandra: "5.0"\n${patchNodes(`authenticator: PasswordAuthenticator\n${settings}`)}`
/** Later versions reject a map of system_auth that leaves out a datacenter. */
const oldCluster = (shape: string) => cluster(shape).replace('"5.0"', '"4.0"')
const alter = (map: string, name = 'system_auth') => createKeyspace(map, name).replace('CREATE', 'ALTER')
const withMap = (map: string) => `#- schema.cql\n${alter(map)}`
const readAt = (level: string) => `auth_read_consistency_level: ${level}`
const withoutDatacenters = '#- */*/cassandra-rackdc.properties\ndc={{ dc }}\nrack=r1\n'

describe('a stated replication', () => {
  const withNodeDown = (level: string, factors: string) =>
    `Logins at ${level} can fail when one node is down, because system_auth has ${factors}`
  const withAllUp = (level: string, factors: string) =>
    `Logins at ${level} will fail even with every node up, because system_auth has ${factors}`

  test.each([
    ['2x3', 'LOCAL_QUORUM', "'dc1': 3, 'dc2': 3", []],
    ['2x3', 'LOCAL_QUORUM', "'dc1': 3, 'dc2': 2", [withNodeDown('LOCAL_QUORUM', 'RF 2 in dc2')]],
    ['2x2', 'LOCAL_QUORUM', "'dc1': 2, 'dc2': 4", [withAllUp('LOCAL_QUORUM', 'RF 4 in dc2')]],
    ['3x1', 'LOCAL_QUORUM', "'dc1': 1, 'dc2': 1, 'dc3': 1", []],
    ['3x1', 'QUORUM', "'dc1': 1, 'dc2': 1, 'dc3': 1", []],
    ['2x1', 'QUORUM', "'dc1': 1, 'dc2': 1", [withNodeDown('QUORUM', 'RF 1 in dc1 and RF 1 in dc2')]],
  ])('on %s nodes at %s with %s', (shape, level, factors, headlines) => {
    const findings = getFindings(rule, cluster(shape, readAt(level)) + withMap(`${topology}, ${factors}`))
    expect(findings.map(({ headline }) => headline)).toEqual(headlines)
  })

  test.each([
    ['LOCAL_QUORUM', true],
    ['LOCAL_ONE', false],
  ])('counts all replicas as local if no datacenter is known: RF 2 at %s', (level, fails) => {
    const [finding] = getFindings(rule, cluster('1x3', readAt(level)) + withoutDatacenters + withMap(simple(2)))
    expect(finding?.headline === withNodeDown(level, 'RF 2')).toBe(fails)
  })

  test.each([
    ['gives a datacenter replicas', '2x3', `${topology}, 'dc1': 3`, `${topology}, 'dc1': 3, 'dc2': 3`],
    ['changes the strategy', '2x3', simple(1), `${topology}, 'dc1': 3, 'dc2': 3`],
    ['gives a large datacenter three replicas', '1x4', `${topology}, 'dc1': 1`, `${topology}, 'dc1': 3`],
    ['gives a single node one replica', '2x1', `${topology}, 'dc1': 1`, `${topology}, 'dc1': 1, 'dc2': 1`],
    ['is left out if it would lower an RF', '2x4', `${topology}, 'dc1': 4, 'dc2': 1`, undefined],
    [
      'is left out if it would delete a comment',
      '1x3',
      `${topology}, 'dc1': 1, /* others */ 'replication_factor': 1`,
      undefined,
    ],
  ])('has a fix that %s', (_, shape, map, fixed) => {
    expect(tryFirstFix(rule, oldCluster(shape) + withMap(map))?.lines).toEqual(fixed && [alter(fixed).trim()])
  })

  test('has no fix if two nodes cannot spare one at a quorum', () => {
    expect(tryFirstFix(rule, cluster('1x2') + withMap(`${topology}, 'dc1': 1`))).toBeUndefined()
  })
})

describe('the default replication', () => {
  test.each([
    ['1x3', '', '', 'some logins will fail whenever a node is down'],
    ['2x2', '', ' with all nodes up', 'its role has too few replicas in the datacenter of the client'],
    ['2x2', readAt('ONE'), '', 'some logins will fail whenever a node is down'],
    ['2x2', `${readAt('ONE')}\ndefault_keyspace_rf: 2`, '', 'logins depend on other datacenters'],
  ])('on %s nodes with %j', (shape, settings, end, consequence) => {
    const [finding] = getFindings(rule, cluster(shape, settings))
    expect(finding!.headline.split('can make logins fail')[1]).toBe(end)
    expect(finding!.detail).toContain(consequence)
  })

  test.each([
    ['db/schema.cql', true],
    ['src/schema.cql', false],
    ['resources/schema.cql', false],
    ['db/V1__shop.cql', false],
  ])('is changed in %s only if no application runs that script: %s', (path, isChanged) => {
    const fix = tryFirstFix(rule, `${cluster('1x3')}#- ${path}\n${createKeyspace(`${topology}, 'dc1': 3`)}`)
    const statements = ['system_auth', 'system_distributed', 'system_traces'].map(name =>
      alter(`${topology}, 'dc1': 3`, name).trim(),
    )
    expect(fix?.lines.filter(Boolean)).toEqual(isChanged ? statements : undefined)
  })

  test('is not changed in source code', () => {
    const code = `from cassandra.cluster import Cluster\nsession.execute("${createKeyspace(`${topology}, 'dc1': 3`).trim()}")`
    expect(tryFirstFix(rule, `${cluster('1x3')}#- setup.py\n${code}`)).toBeUndefined()
  })

  test('is not changed beside a statement about another system keyspace', () => {
    const script = `#- schema.cql\n${alter(`${topology}, 'dc1': 3`, 'system_traces')}`
    expect(tryFirstFix(rule, cluster('1x3') + script)).toBeUndefined()
  })
})

describe('before the first start', () => {
  const list = (fixture: string) =>
    listFirstStartFindings(rule, fixture).map(finding => ({ ...finding, help: finding.help.split('. ')[0] }))

  test('the default is an error in two datacenters, and the help gives the statement', () => {
    expect(list(cluster('2x1'))).toMatchObject([
      {
        severity: 'error',
        headline: 'Logins will fail with all nodes up, because no file sets the replication of system_auth',
        help: `Add \`${alter(`${topology}, 'dc1': 1, 'dc2': 1`).trim()}\` to your schema`,
      },
    ])
  })

  test.each([
    [
      'only one datacenter lacks replicas',
      '2x1',
      `${topology}, 'dc1': 1`,
      'error',
      'has no replicas in datacenter dc2',
    ],
    ['logins fail only with a node down', '1x2', `${topology}, 'dc1': 1`, 'warning', 'when one node is down'],
  ])('a stated replication keeps its headline if %s', (_, shape, map, severity, headline) => {
    expect(list(oldCluster(shape) + withMap(map))).toMatchObject([
      { severity, headline: expect.stringContaining(headline) },
    ])
  })

  test('the replication that an operator sets is no error', () => {
    const resource = `#- cluster.yaml
apiVersion: k8ssandra.io/v1alpha1
kind: K8ssandraCluster
metadata: { name: shop }
spec: { cassandra: { serverVersion: 4.1.5, datacenters: [{ metadata: { name: dc1 }, size: 2 }], config: { cassandraYaml: { ${readAt('THREE')} } } } }`
    expect(list(resource).map(({ severity }) => severity)).toEqual(['warning'])
  })

  test('enough replicas get no finding', () => {
    expect(list(cluster('1x3') + withMap(`${topology}, 'dc1': 3`))).toEqual([])
  })

  test.each([
    ['the datacenter of a node is unknown', withoutDatacenters.replace('*/*', 'dc1/db2')],
    ['a seed has no files', '#- removed: dc1/db1'],
  ])('the help gives no statement if %s', (_, more) => {
    expect(list(cluster('1x3') + more).map(({ help }) => help)).toEqual([
      'Add an ALTER KEYSPACE to your schema that gives system_auth NetworkTopologyStrategy with RF 3 in every datacenter',
    ])
  })
})
