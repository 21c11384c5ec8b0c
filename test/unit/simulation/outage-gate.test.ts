/** Inputs on which the gate must not pass, because of what it would leave unchecked, and healthy ones on which it must. */
import { expect, test } from 'vitest'
import { buildFailureDocument } from '../../../server/src/core/reports/failure/failure-document.ts'
import { buildFailureReport, type FailureRequest } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'

const cluster = `
#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 1};
`
const workload = (fields: string) => `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, ${fields} }\n`
const client = (level: string) => `#- app/src/main/resources/application.conf
datastax-java-driver.basic {
  contact-points = ["10.20.1.11:9042"]
  session-keyspace = shop
  load-balancing-policy.local-datacenter = dc1
  ${level && `request.consistency = ${level}`}
}
`
const quorum = 'read: LOCAL_QUORUM, write: LOCAL_QUORUM'
const shop = { keyspace: 'shop' }

function run(files: string, lose: readonly string[], options: Partial<FailureRequest> = {}) {
  const request = { lose, failOnOutage: true, allUp: true, noAuth: true, ...options }
  return unwrap(buildFailureReport(buildSnapshot(parseFixture(cluster + files)), request))
}

test.each<[string, string, string[], Partial<FailureRequest>, string, boolean]>([
  [
    'a failover while the datacenter is up',
    workload(`${quorum}, clients: [dc1], failover: [dc2]`),
    ['db1', 'db2'],
    {},
    'fails',
    false,
  ],
  [
    'a failover when unavailable',
    workload(`${quorum}, clients: [dc1], failover: [dc2], failoverWhen: unavailable`),
    ['db1', 'db2'],
    {},
    'ok',
    true,
  ],
  [
    'a failover from a datacenter that is down',
    workload(`${quorum}, clients: [dc1], failover: [dc2]`),
    ['dc1'],
    {},
    'ok',
    true,
  ],
  ['a client without a level', client(''), ['db1', 'db2'], shop, 'fails', false],
  [
    'a client whose level is a default',
    client('LOCAL_ONE\n  request.consistency = ${?CL}'),
    ['db1', 'db2'],
    shop,
    'fails',
    false,
  ],
  ['a client with a literal level', client('LOCAL_ONE'), ['db1', 'db2'], shop, 'ok', true],
  ['a client in another datacenter', client('LOCAL_ONE'), ['db4', 'db5'], shop, 'fails', false],
  [
    'a stricter client beside a workload',
    workload(`${quorum}, clients: [dc1]`) + client('ALL'),
    ['db1'],
    {},
    'fails',
    false,
  ],
  ['a workload without a level', workload('writesPerSecond: 100'), ['db4'], {}, 'fails', false],
  ['a misspelled datacenter', workload(`${quorum}, clients: [dc1, cd2]`), ['db4', 'db5'], {}, 'unknown', false],
  ['a repeated option', '', ['db4'], { keyspace: ['logs', 'shop'] }, 'fails', false],
  ['assumed clients in a datacenter that is down', '', ['dc1'], shop, 'ok', false],
  ['named clients in a datacenter that is down', '', ['dc1'], { ...shop, clientDatacenter: 'dc1' }, 'fails', false],
  [
    'reads in a joining datacenter',
    '#- foretell.yaml\ndatacenters: { dc2: { state: joining } }\n',
    [],
    shop,
    'fails',
    false,
  ],
])('judges %s', (_, files, lose, options, result, passed) => {
  const simulation = run(files, lose, options)
  expect(simulation.report).toMatchObject({ clusters: [{ result }], gate: { passed } })
  const [first] = buildFailureDocument(simulation, { verbose: false, showsTimeline: false })
  expect(first).toMatchObject({ lines: [{ status: passed ? 'OK' : 'FAIL' }] })
})

test('a pass names the keyspaces that the workloads leave out', () => {
  const { gate } = run(workload(`${quorum}, clients: [dc1, dc2]`), ['db4']).report
  expect(gate).toMatchObject({ passed: true, keyspaces: ['shop'] })
  expect(gate!.notes.join(' ')).toContain('logs')
})
