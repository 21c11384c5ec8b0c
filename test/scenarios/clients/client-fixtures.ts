/** Fixtures and helpers for the tests of clients. */
import { type ClientSetting, describeProfile } from '../../../server/src/core/model/client/client.ts'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { unwrap } from '../../support/unwrap.ts'

export const load = (text: string) => buildSnapshot(parseFixture(text))

export const twoDatacenters = `#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
`

export const driverFile = (...lines: readonly string[]) => `#- shop/src/main/resources/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042", "10.20.1.12:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  ${lines.join('\n  ')}
}
`

export const springFile = (
  datacenter: string,
  ...lines: readonly string[]
) => `#- shop/src/main/resources/application.yml
spring:
  cassandra:
    contact-points: 10.20.1.11, 10.20.1.12
    keyspace-name: shop
    local-datacenter: ${datacenter}
    ${lines.join('\n    ')}
`

/** Returns the writes in a simulation, such as `LOCAL_ONE from dc1 fails`. */
export function simulateWrites(text: string, ...lose: readonly string[]): readonly string[] {
  const { workloads } = unwrap(buildFailureReport(load(text), { lose })).report.clusters[0]!
  return workloads
    .filter(({ operation }) => operation === 'write')
    .map(({ level, clients, after }) => `${level} from ${clients} ${after}`)
}

/** Returns the findings about clients, such as `error client/wrong-port compose.yaml`. */
export const listClientFindings = (text: string): readonly string[] =>
  load(text)
    .findings.filter(({ rule }) => rule.startsWith('client/') && rule !== 'client/default-serial-level')
    .map(({ severity, rule, span }) => `${severity} ${rule} ${span.file.path.split('/').at(-1)}`)

export const listGaps = (text: string): readonly string[] => load(text).coverage.notAnalyzed.map(({ reason }) => reason)

const show = (setting: ClientSetting<unknown>): string => (setting.kind === 'known' ? `${setting.value}` : setting.kind)

/** Returns `hosts | keyspace | datacenter | policy | levels` for each client. */
export const readClients = (text: string): readonly string[] =>
  load(twoDatacenters + text).clients.map(({ contactPoints, hasUnknownContactPoints, keyspace, profiles }) =>
    [
      [...contactPoints.map(({ host, port }) => `${host}:${show(port)}`), ...(hasUnknownContactPoints ? ['?'] : [])],
      show(keyspace),
      show(profiles[0].loadBalancing.localDatacenter),
      profiles[0].loadBalancing.policy,
      profiles.map(profile => describeProfile(profile) ?? show(profile.consistency)),
    ].join(' | '),
  )

export const python = (code: string, path = 'app/db.py') =>
  `#- ${path}\nfrom cassandra.cluster import Cluster\n${code}\n`
export const node = (code: string) => `#- app/db.ts\nimport { Client, types } from 'cassandra-driver'\n${code}\n`
export const go = (code: string) => `#- app/db.go\nimport "github.com/gocql/gocql"\nfunc connect() {\n${code}\n}\n`
export const java = (code: string, name = 'com.datastax.oss.driver.api.core.CqlSession', file = 'Db.java') =>
  `#- shop/src/main/java/${file}\nimport ${name};\n${code}\n`
export const springData = 'org.springframework.data.cassandra.repository.Consistency'
export const hosts = '"10.20.1.11", "10.20.1.12"'

/** Returns the verdict that the gate acts on. */
export const judgeStrictly = (text: string, ...lose: readonly string[]): string =>
  unwrap(buildFailureReport(load(text), { lose, failOnOutage: true })).report.clusters[0]!.result

/** Three containers, and keyspace `shop` with an RF unless that is 0. */
export const containers = (rf: number, image = 'cassandra:5.0') => `#- compose.yaml
services:
${['db1', 'db2', 'db3'].map(name => `  ${name}: { image: '${image}', environment: { CASSANDRA_SEEDS: db1 } }`).join('\n')}
${rf > 0 ? `#- schema.cql\n${createKeyspace('shop', rf)};\nCREATE TABLE shop.carts (id int PRIMARY KEY, items text);` : ''}
`

export const createKeyspace = (name: string, rf: number) =>
  `CREATE KEYSPACE IF NOT EXISTS ${name} WITH replication = {'class': 'SimpleStrategy', 'replication_factor': ${rf}}`
