/**
 * Failover as the Java drivers 3.11.5 and 4.19.0 do it. Each row of the table was run against Cassandra 5.0.9, with two
 * datacenters of three nodes in three racks and RF 3 + 3. The clients are local to dc1.
 */
import { describe, expect, test } from 'vitest'
import { buildFailureReport, type FailureRequest } from '../../../server/src/core/reports/failure/failure-report.ts'
import { unwrap } from '../../support/unwrap.ts'
import { driverFile, listGaps, load, twoDatacenters } from './client-fixtures.ts'

const cluster = `${twoDatacenters}CREATE TABLE shop.carts (id int PRIMARY KEY, items text);\n`

const driver3 = (level: string, calls = '') => `#- shop/src/main/java/Carts.java
import com.datastax.driver.core.*;
import com.datastax.driver.core.policies.*;

class Carts {
  Session open() {
    Cluster cluster = Cluster.builder()
        .addContactPoint("10.20.1.11")${calls}
        .withQueryOptions(new QueryOptions().setConsistencyLevel(ConsistencyLevel.${level}))
        .build();
    return cluster.connect("shop");
  }
}
`
const policy = (text: string) => `.withLoadBalancingPolicy(${text})`
const local = (calls = '') => `DCAwareRoundRobinPolicy.builder().withLocalDc("dc1")${calls}.build()`
const [hosts, allowRemote] = ['.withUsedHostsPerRemoteDc(2)', '.allowRemoteDCsForLocalConsistencyLevel()']
const downgrading3 = `${policy(local())}.withRetryPolicy(DowngradingConsistencyRetryPolicy.INSTANCE)`
const tokenAware = policy(`new TokenAwarePolicy(${local(hosts + allowRemote)})`)

const driver4 = (level: string, ...lines: readonly string[]) =>
  driverFile(`basic.request.consistency = ${level}`, ...lines)
const max = 'advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc = 2'
const allow = 'advanced.load-balancing-policy.dc-failover.allow-for-local-consistency-levels = true'
const downgrading4 = 'advanced.retry-policy.class = ConsistencyDowngradingRetryPolicy'

const code = (calls: string, body = '') => `#- shop/src/main/java/Carts.java
import com.datastax.oss.driver.api.core.*;

class Carts {
  final CqlSession session = CqlSession.builder()${calls}.build();

  void run(int id) {
    ${body}
  }
}
`
const send = (level: string, query = 'SELECT items FROM carts WHERE id = ?') =>
  `session.execute(SimpleStatement.newInstance("${query}", id).setConsistencyLevel(ConsistencyLevel.${level}));`
const loader = (...calls: readonly string[]) =>
  `.withConfigLoader(DriverConfigLoader.programmaticBuilder()${calls.join('')}.build())`
const withMax = (value: string) =>
  `.withInt(DefaultDriverOption.LOAD_BALANCING_DC_FAILOVER_MAX_NODES_PER_REMOTE_DC, ${value})`
const withAllow =
  '.withBoolean(DefaultDriverOption.LOAD_BALANCING_DC_FAILOVER_ALLOW_FOR_LOCAL_CONSISTENCY_LEVELS, true)'
const filter = '.withNodeFilter(node -> "dc1".equals(node.getDatacenter()))'

const simulate = (client: string, request: FailureRequest) =>
  unwrap(buildFailureReport(load(cluster + client), request)).report.clusters[0]!

/** Returns the verdicts for one rack, two local nodes and the local datacenter. */
const judge = (client: string): string =>
  [['rack:dc1/r1'], ['db1', 'db2'], ['dc:dc1']].map(lose => simulate(client, { lose }).result).join(' ')

const LQ = 'LOCAL_QUORUM'

/** The last column is Foretell's result where it is not the real one. */
const measured: readonly (readonly [name: string, client: string, real: string, predicted?: string])[] = [
  ['3, only local levels allowed, LOCAL_QUORUM', driver3(LQ, policy(local(allowRemote))), 'ok fails fails'],
  ['3, only local levels allowed, TWO', driver3('TWO', policy(local(allowRemote))), 'ok ok fails'],
  ['3, no policy, LOCAL_QUORUM', driver3(LQ), 'ok fails fails'],
  ['3, no policy, TWO', driver3('TWO'), 'ok ok fails'],
  ['3, downgrading, LOCAL_QUORUM', driver3(LQ, downgrading3), 'ok ok fails', 'ok unknown fails'],
  ['3, downgrading, QUORUM', driver3('QUORUM', downgrading3), 'ok ok fails'],
  ['3, remote hosts, LOCAL_QUORUM', driver3(LQ, policy(local(hosts))), 'ok fails fails'],
  ['3, remote hosts, TWO', driver3('TWO', policy(local(hosts))), 'ok ok ok'],
  ['3, both options, LOCAL_QUORUM', driver3(LQ, policy(local(hosts + allowRemote))), 'ok ok ok'],
  ['3, both options, TWO', driver3('TWO', policy(local(hosts + allowRemote))), 'ok ok ok'],
  ['3, local datacenter, LOCAL_QUORUM', driver3(LQ, policy(local())), 'ok fails fails'],
  ['3, local datacenter, TWO', driver3('TWO', policy(local())), 'ok ok fails'],
  ['3, round robin, LOCAL_QUORUM', driver3(LQ, policy('new RoundRobinPolicy()')), 'ok ok ok'],
  ['3, round robin, TWO', driver3('TWO', policy('new RoundRobinPolicy()')), 'ok ok ok'],
  ['3, token-aware, LOCAL_QUORUM', driver3(LQ, tokenAware), 'ok ok ok'],
  ['3, token-aware, TWO', driver3('TWO', tokenAware), 'ok ok ok'],
  ['4, basic policy', driver4(LQ, 'basic.load-balancing-policy.class = BasicLoadBalancingPolicy'), 'ok fails fails'],
  ['4, failover in the builder', driver4(LQ) + code(loader(withMax('2'), withAllow)), 'ok ok ok'],
  ['4, downgrading', driver4(LQ, downgrading4), 'ok ok fails', 'ok unknown fails'],
  ['4, remote nodes, LOCAL_QUORUM', driver4(LQ, max), 'ok fails fails'],
  ['4, TWO on the statement', driver4('LOCAL_ONE', max) + code('', send('TWO')), 'ok ok ok'],
  ['4, remote nodes, TWO', driver4('TWO', max), 'ok ok ok'],
  ['4, LOCAL_QUORUM on the statement', driver4('TWO', max) + code('', send(LQ)), 'ok fails fails'],
  ['4, contact points in both', driver4(LQ, max, allow).replace('10.20.1.12', '10.20.2.11'), 'ok ok ok'],
  ['4, both options, downgrading', driver4(LQ, max, allow, downgrading4), 'ok ok ok', 'ok unknown ok'],
  ['4, node filter', driver4(LQ, max, allow) + code(filter), 'ok fails fails', 'unknown unknown unknown'],
  ['4, both options, LOCAL_QUORUM', driver4(LQ, max, allow), 'ok ok ok'],
  ['4, both options, TWO', driver4('TWO', max, allow), 'ok ok ok'],
  ['4, no failover, LOCAL_QUORUM', driver4(LQ), 'ok fails fails'],
  ['4, no failover, TWO', driver4('TWO'), 'ok ok fails'],
]

const expectations = measured.map(([name, client, real, predicted = real]) => [name, client, predicted] as const)

test.each(expectations)('driver %s', (_name, client, expected) => {
  expect(judge(client)).toBe(expected)
})

describe('the level of a statement', () => {
  const loseSite = (client: string) => simulate(client, { lose: ['dc:dc1'] })

  test('decides for a transaction too, whose serial level does not', () => {
    const insert = 'INSERT INTO carts (id) VALUES (?) IF NOT EXISTS'
    const withLevel = (level: string, own: string) =>
      driver4(level, max, 'basic.request.serial-consistency = LOCAL_SERIAL') + code('', send(own, insert))
    expect(loseSite(withLevel('TWO', LQ)).statements).toMatchObject([{ operation: 'lwt', result: 'fails' }])
    expect(loseSite(withLevel(LQ, 'TWO')).statements).toBeUndefined()
  })

  test.each([
    ['another request', `${send('TWO')}\n    session.execute(build(id));`],
    ['a condition', send('TWO').replace('.setCons', ');\n    if (id > 0)\n      session.execute(s.setCons')],
  ])('leaves the default level in force beside %s', (_name, body) => {
    expect(loseSite(driver4('LOCAL_ONE', max) + code('', body)).result).toBe('fails')
  })

  test('does not replace the level of the session in a strict result', () => {
    const client = driver4('LOCAL_ONE', max) + code('', send('TWO'))
    expect(loseSite(client).result).toBe('ok')
    expect(simulate(client, { lose: ['dc:dc1'], failOnOutage: true, allUp: true }).result).toBe('fails')
    const { findings } = load(`${cluster}${client}#- foretell.yaml\nassertions:\n  - shop survives any 1 datacenter\n`)
    expect(findings.map(({ rule }) => rule)).toContain('assertions/failed')
  })

  test('is given by --level as well', () => {
    expect(simulate(driver4(LQ, max), { lose: ['dc:dc1'], level: 'TWO' }).result).toBe('ok')
  })
})

describe('a builder beside application.conf', () => {
  const level = '.withString(DefaultDriverOption.REQUEST_CONSISTENCY, "TWO")'
  const failover = loader(withMax('2'), withAllow)

  test.each([
    ['turns the failover off', driver4(LQ, max, allow) + code(loader(withMax('0'))), 'ok fails fails'],
    ['replaces the level', driver4(LQ, max) + code(loader(level)), 'ok ok ok'],
    ['names the keyspace too', driver4(LQ) + code(`.withKeyspace("shop")${failover}`), 'ok ok ok'],
    // The two nodes would fail clients in dc1, which are then only assumed.
    ['moves the client', driver4(LQ) + code('.withLocalDatacenter("dc2")'), 'ok unknown ok'],
    ['computes an option', driver4(LQ, allow) + code(loader(withMax('limit()'))), 'ok unknown unknown'],
    ['loads another file', driver4(LQ, max, allow) + code('.withConfigLoader(load())'), 'ok unknown unknown'],
    ['sets a named profile', driver4('TWO') + code(loader('.startProfile("a")', withMax('2'))), 'ok ok unknown'],
    ['is one of two', driver4(LQ) + code(failover, 'CqlSession.builder().build();'), 'ok unknown unknown'],
  ])('%s', (_name, client, expected) => {
    expect(judge(client)).toBe(expected)
  })
})

describe('a file that is handed the builder', () => {
  const customizer = (body: string) => `#- shop/src/main/java/Tuning.java
import org.springframework.boot.autoconfigure.cassandra.CqlSessionBuilderCustomizer;

class Tuning {
  void customize(Builder builder) {
    ${body}
  }
}
`
  const session = '.addContactPoint(new InetSocketAddress("10.20.1.11", 9042)).withLocalDatacenter("dc1")'
  const inCode = code(`${session}.withKeyspace("shop")${loader(withMax('2'), withAllow)}`)

  test.each([
    ['filters the nodes of a file', driver4(LQ, max, allow) + customizer(`builder${filter};`)],
    ['filters the nodes of a session in code', inCode + customizer(`builder${filter};`)],
    ['may enable the failover', driver4(LQ, allow) + customizer(`if (enabled)\n      builder${withMax('2')};`)],
  ])('%s', (_name, client) => {
    expect(simulate(client, { lose: ['dc:dc1'] }).result).toBe('unknown')
  })
})

describe('driver 3', () => {
  test.each([
    ['the arguments of the constructor', 'new DCAwareRoundRobinPolicy("dc1", 2, true)', 'ok ok ok'],
    ['a computed number of hosts', local(`.withUsedHostsPerRemoteDc(count())${allowRemote}`), 'ok unknown unknown'],
    ['a policy of its own around it', `new PinnedPolicy(${local(hosts + allowRemote)})`, 'unknown unknown unknown'],
  ])('with %s', (_name, text, expected) => {
    expect(judge(driver3(LQ, policy(text)))).toBe(expected)
  })

  test('chooses remote hosts that are up, unlike driver 4', () => {
    const lose = ['dc:dc1', 'db4']
    const one = policy(local(`.withUsedHostsPerRemoteDc(1)${allowRemote}`))
    expect(simulate(driver3(LQ, one), { lose }).result).toBe('ok')
    expect(simulate(driver4(LQ, max.replace('= 2', '= 1'), allow), { lose }).result).toBe('unknown')
  })
})

describe('a retry policy', () => {
  const withRetries = (text: string, calls = '') => driver3(LQ, `${policy(local(calls))}.withRetryPolicy(${text})`)

  test.each([
    ['new LoggingRetryPolicy(DefaultRetryPolicy.INSTANCE)', hosts + allowRemote, 'ok ok ok'],
    ['FallthroughRetryPolicy.INSTANCE', hosts + allowRemote, 'ok unknown ok'],
    ['FallthroughRetryPolicy.INSTANCE', '', 'ok fails fails'],
    ['retries', '', 'ok unknown fails'],
  ])('%s%s matters only where a retry could change the result', (text, calls, expected) => {
    expect(judge(withRetries(text, calls))).toBe(expected)
  })

  test('is listed, and named as the reason', () => {
    expect(listGaps(cluster + driver3(LQ, downgrading3))).toEqual(['Foretell simulates only the default retry policy.'])
    expect(simulate(driver3(LQ, downgrading3), { lose: ['db1', 'db2'] }).reason).toContain('retry policy decides')
  })
})
