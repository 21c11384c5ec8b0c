/** A local consistency level is advised only where it is safe. */

import { describe, expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { createKeyspace, listHelps, simple, topology } from './first-fix.ts'

const everywhere = `${topology}, 'dc1': 3, 'dc2': 3`
const cluster = (map = everywhere) =>
  `#- cluster: 2x3\n#- schema.cql\n${createKeyspace(map)}${createKeyspace(map, 'stock')}`

const configure = (folder: string, datacenter: string, keyspace = 'shop', more = '') => `#- ${folder}/application.conf
datastax-java-driver.basic {
  contact-points = ["10.20.1.11:9042", "10.20.2.11:9042"]
  ${keyspace && `session-keyspace = ${keyspace}`}
  load-balancing-policy.local-datacenter = ${datacenter}
  request.consistency = LOCAL_QUORUM
  ${more}
}
`
const setupJob = `#- compose.yaml
services:
  schema: { image: jaegertracing/jaeger-cassandra-schema:1.60, environment: [CQLSH_HOST=10.20.1.11, KEYSPACE=shop] }
`
const transaction = 'INSERT INTO users (id) VALUES (1) IF NOT EXISTS'
const writeCode = (folder: string, policy: string, statement = transaction) => `#- ${folder}/users.py
from cassandra.cluster import Cluster
session = Cluster(['10.20.1.11', '10.20.2.11'], load_balancing_policy=${policy}).connect('shop')
session.execute('${statement}')
`
const localTo = (datacenter: string) => `DCAwareRoundRobinPolicy(local_dc='${datacenter}')`

describe('the default serial level', () => {
  const rule = 'client/default-serial-level'

  test.each([
    ['in the same datacenter', configure('other', 'dc1'), true],
    ['of another keyspace', configure('other', 'dc2', 'stock'), true],
    ['that only creates a schema', setupJob, true],
    ['in another datacenter', configure('other', 'dc2'), false],
    ['in a misspelled datacenter', configure('other', 'dc9'), false],
    ['in another datacenter, without a keyspace', configure('other', 'dc2', ''), false],
    ['in another datacenter, of an unknown keyspace', configure('other', 'dc2', 'shp'), false],
    [
      'that foretell.yaml puts elsewhere',
      '#- foretell.yaml\nworkloads: [{ keyspace: shop, clients: [dc1, dc2] }]',
      false,
    ],
  ])('beside a client %s', (_, other, isAdvised) => {
    const paths = getFindings(rule, cluster() + configure('app', 'dc1') + other).map(({ span }) => span.file.path)
    expect(paths.includes('app/application.conf')).toBe(isAdvised)
  })

  const keep = 'Keep SERIAL as long as clients in dc1 and dc2 run transactions'
  const change = 'If only one datacenter writes each row'

  test.each([
    ['runs transactions in another datacenter', writeCode('other', localTo('dc2')), keep],
    ['runs them in the same datacenter', writeCode('other', localTo('dc1')), change],
    ['only reads in another datacenter', writeCode('other', localTo('dc2'), 'SELECT id FROM users'), change],
    ['uses round robin', writeCode('other', 'RoundRobinPolicy()'), change],
  ])('of a transaction, if another client %s', (_, other, help) => {
    const findings = getFindings(rule, cluster() + writeCode('app', localTo('dc1')) + other)
    expect(findings.find(({ span }) => span.file.path === 'app/users.py')!.help.split(',')[0]).toBe(help)
  })
})

describe('LOCAL_SERIAL in two datacenters', () => {
  const rule = 'consistency/local-serial-in-two-datacenters'

  test('is an info while no transaction is known', () => {
    const clients = ['dc1', 'dc2'].map(name =>
      configure(name, name, 'shop', 'request.serial-consistency = LOCAL_SERIAL'),
    )
    expect(getFindings(rule, cluster() + clients.join(''))).toMatchObject([
      {
        severity: 'info',
        help: 'If the clients use lightweight transactions, run the transactions in only one datacenter',
      },
    ])
  })

  test('is a warning for stated transactions', () => {
    const workload =
      '#- foretell.yaml\nworkloads: [{ keyspace: shop, read: LOCAL_QUORUM, serial: LOCAL_SERIAL, clients: [dc1, dc2] }]'
    expect(getFindings(rule, cluster() + workload)).toMatchObject([
      { severity: 'warning', help: 'Run the transactions in only one datacenter' },
    ])
  })
})

describe('QUORUM that fails with a datacenter', () => {
  const workload = (more = '') =>
    `#- foretell.yaml\nworkloads: [{ keyspace: shop, read: QUORUM, write: QUORUM, clients: [dc1]${more} }]`

  test.each([
    ['NetworkTopologyStrategy', everywhere, '', true],
    ['SimpleStrategy', simple(6), '', false],
    ['strong reads', everywhere, ', strong: true', false],
  ])('with %s may become LOCAL_QUORUM: %#', (_, map, more, isAdvised) => {
    const [finding] = getFindings('failure/lost-with-one-datacenter', cluster(map) + workload(more))
    expect(finding!.help).toMatch(
      isAdvised ? /use LOCAL_QUORUM$/ : /^(?:Add a datacenter|Move shop to NetworkTopologyStrategy)/,
    )
    expect(listFixes(finding!)).toHaveLength(Number(isAdvised))
  })

  test.each([
    [simple(6), /^Keep QUORUM until the keyspace uses NetworkTopologyStrategy, and then consider LOCAL_QUORUM$/],
    [`${topology}, 'dc1': 2, 'dc2': 2, 'dc3': 2`, /^If you do not need consistency .*, use LOCAL_QUORUM$/],
  ])('is kept in three datacenters only with SimpleStrategy: %s', (map, help) => {
    const fixture = cluster(map).replace('2x3', '3x2') + workload()
    expect(listHelps('consistency/non-local-level', fixture)).toEqual([expect.stringMatching(help)])
  })
})
