/**
 * Failover as the Python, Node.js and Go drivers do it. Each row of the table was run against Cassandra 5.0.9, with three
 * nodes in one datacenter, one in another, and RF 3 + 1. The clients connect to the first.
 */
import { expect, test } from 'vitest'
import { buildFailureReport } from '../../../server/src/core/reports/failure/failure-report.ts'
import { unwrap } from '../../support/unwrap.ts'
import { go, load, node, python } from './client-fixtures.ts'

const member = (name: string, datacenter: string) => `  ${name}:
    image: cassandra:5.0
    environment: { CASSANDRA_SEEDS: db1, CASSANDRA_DC: ${datacenter}, CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch }
`
const cluster = `#- compose.yaml
services:
${member('db1', 'dc1')}${member('db2', 'dc1')}${member('db3', 'dc1')}${member('db4', 'dc2')}
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 1};
`

const choose = (policy: string) => `cluster.PoolConfig.HostSelectionPolicy = gocql.${policy}`
const goTokenAware = choose('TokenAwareHostPolicy(gocql.DCAwareRoundRobinPolicy("dc1"))')
const policies: Record<string, Record<string, string>> = {
  python: {
    tokenAware: "TokenAwarePolicy(DCAwareRoundRobinPolicy(local_dc='dc1'))",
    remoteHosts: "DCAwareRoundRobinPolicy(local_dc='dc1', used_hosts_per_remote_dc=2)",
    noRemoteHosts: "DCAwareRoundRobinPolicy('dc1', 0)",
    roundRobin: 'RoundRobinPolicy()',
  },
  node: {
    tokenAware: "new TokenAwarePolicy(new DCAwareRoundRobinPolicy('dc1'))",
    roundRobin: 'new RoundRobinPolicy()',
  },
  gocql: {
    local: choose('DCAwareRoundRobinPolicy("dc1")'),
    tokenAware: goTokenAware,
    roundRobin: choose('TokenAwareHostPolicy(gocql.RoundRobinHostPolicy())'),
    filter: 'cluster.HostFilter = gocql.DataCentreHostFilter("dc1")',
    retry: `${goTokenAware}\ncluster.RetryPolicy = &gocql.SimpleRetryPolicy{NumRetries: 3}`,
  },
}

const writers: Record<string, (policy: string, level: string) => string> = {
  python: (policy, level) =>
    python(`profile = ExecutionProfile(${policy && `load_balancing_policy=${policy}, `}${level && `consistency_level=ConsistencyLevel.${level}`})
session = Cluster(['db1'], execution_profiles={EXEC_PROFILE_DEFAULT: profile}).connect('shop')`),
  node: (policy, level) =>
    node(`new Client({ contactPoints: ['db1'], localDataCenter: 'dc1', keyspace: 'shop',
  ${policy && `policies: { loadBalancing: ${policy} },`} ${level && `queryOptions: { consistency: types.consistencies.${level} }`} })`),
  gocql: (policy, level) =>
    go(
      `cluster := gocql.NewCluster("db1")\ncluster.Keyspace = "shop"\n${policy}\n${level && `cluster.Consistency = gocql.${level}`}`,
    ),
}

/** Returns the verdicts for one local node, two local nodes, the local datacenter and the other one. */
function judge(client: string): readonly string[] {
  const snapshot = load(cluster + client)
  return [['db1'], ['db1', 'db2'], ['dc:dc1'], ['dc:dc2']].map(
    lose => unwrap(buildFailureReport(snapshot, { lose })).report.clusters[0]!.result,
  )
}

const measured: readonly (readonly [driver: string, policy: string, level: string, real: string])[] = [
  ['python 3.30.1', 'default', 'default', 'ok ok fails ok'],
  ['python 3.30.1', 'default', 'LOCAL_QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'default', 'QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'default', 'ONE', 'ok ok fails ok'],
  ['python 3.30.1', 'tokenAware', 'default', 'ok ok fails ok'],
  ['python 3.30.1', 'tokenAware', 'LOCAL_QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'tokenAware', 'QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'tokenAware', 'ONE', 'ok ok fails ok'],
  ['python 3.30.1', 'remoteHosts', 'default', 'ok ok ok ok'],
  ['python 3.30.1', 'remoteHosts', 'LOCAL_QUORUM', 'ok ok ok ok'],
  ['python 3.30.1', 'remoteHosts', 'QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'remoteHosts', 'ONE', 'ok ok ok ok'],
  ['python 3.30.1', 'noRemoteHosts', 'LOCAL_QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'roundRobin', 'default', 'ok ok ok ok'],
  ['python 3.30.1', 'roundRobin', 'LOCAL_QUORUM', 'ok ok ok ok'],
  ['python 3.30.1', 'roundRobin', 'QUORUM', 'ok fails fails ok'],
  ['python 3.30.1', 'roundRobin', 'ONE', 'ok ok ok ok'],
  ['node 4.10.0', 'default', 'default', 'ok ok fails ok'],
  ['node 4.10.0', 'default', 'localQuorum', 'ok fails fails ok'],
  ['node 4.10.0', 'default', 'quorum', 'ok fails fails ok'],
  ['node 4.10.0', 'default', 'one', 'ok ok fails ok'],
  ['node 4.10.0', 'tokenAware', 'default', 'ok ok fails ok'],
  ['node 4.10.0', 'tokenAware', 'localQuorum', 'ok fails fails ok'],
  ['node 4.10.0', 'tokenAware', 'quorum', 'ok fails fails ok'],
  ['node 4.10.0', 'tokenAware', 'one', 'ok ok fails ok'],
  ['node 4.10.0', 'roundRobin', 'default', 'ok ok ok ok'],
  ['node 4.10.0', 'roundRobin', 'localQuorum', 'ok ok ok ok'],
  ['node 4.10.0', 'roundRobin', 'quorum', 'ok fails fails ok'],
  ['node 4.10.0', 'roundRobin', 'one', 'ok ok ok ok'],
  ['gocql 1.7.0', 'default', 'default', 'ok fails fails ok'],
  ['gocql 1.7.0', 'default', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 1.7.0', 'default', 'One', 'ok ok ok ok'],
  ['gocql 1.7.0', 'local', 'default', 'ok fails fails ok'],
  ['gocql 1.7.0', 'local', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 1.7.0', 'local', 'One', 'ok ok ok ok'],
  ['gocql 1.7.0', 'tokenAware', 'default', 'ok fails fails ok'],
  ['gocql 1.7.0', 'tokenAware', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 1.7.0', 'tokenAware', 'One', 'ok ok ok ok'],
  ['gocql 1.7.0', 'roundRobin', 'default', 'ok fails fails ok'],
  ['gocql 1.7.0', 'roundRobin', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 1.7.0', 'roundRobin', 'One', 'ok ok ok ok'],
  ['gocql 1.7.0', 'filter', 'default', 'ok fails fails ok'],
  ['gocql 1.7.0', 'filter', 'LocalQuorum', 'ok fails fails ok'],
  ['gocql 1.7.0', 'filter', 'One', 'ok ok fails ok'],
  ['gocql 1.7.0', 'retry', 'default', 'ok fails fails ok'],
  ['gocql 1.7.0', 'retry', 'LocalQuorum', 'ok ok ok ok'],
  ['gocql 1.7.0', 'retry', 'One', 'ok ok ok ok'],
  ['gocql 2.1.2', 'default', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 2.1.2', 'local', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 2.1.2', 'tokenAware', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 2.1.2', 'roundRobin', 'LocalQuorum', 'ok fails ok ok'],
  ['gocql 2.1.2', 'filter', 'LocalQuorum', 'ok fails fails ok'],
  ['gocql 2.1.2', 'retry', 'LocalQuorum', 'ok fails ok ok'],
]

test.each(measured)('%s, policy %s, level %s', (driver, policy, level, real) => {
  const [family = '', version] = driver.split(' ')
  const client = writers[family]!(policies[family]![policy] ?? '', level === 'default' ? '' : level)
  const expected = real.split(' ')
  // The two versions of gocql differ in where they retry, and Foretell simulates no retry policy.
  if (policy === 'retry' && level === 'LocalQuorum') expected[1] = 'unknown'
  const library = version === '2.1.2' ? 'apache/cassandra-gocql-driver/v2' : 'gocql/gocql'
  expect(judge(client.replace('gocql/gocql', library))).toEqual(expected)
})

test.each([
  ['in a named profile', (text: string) => text.replace('EXEC_PROFILE_DEFAULT', "'reports'")],
  ['beside a profile without them', (text: string) => `${text}other = ExecutionProfile(request_timeout=60)`],
  ['whose number is computed', (text: string) => text.replace('dc=2', 'dc=count')],
])('remote hosts %s are no certain failover', (_, edit) => {
  expect(judge(edit(writers.python!(policies.python!.remoteHosts!, 'LOCAL_QUORUM')))[2]).toBe('unknown')
})
