/** Tests `explain` on logs with several runs, and on the statements that errors quote. */
import { describe, expect, test } from 'vitest'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { explain, listCauses } from './explain.ts'

const log = (level: string, time: string, message: string, thread = 'main'): string =>
  `${level.padEnd(5)} [${thread}] 2026-01-05 ${time},000 Daemon.java:60 - ${message}`
const explainLog = (...lines: readonly string[]) => explain('system.log', { 'system.log': `${lines.join('\n')}\n` })

const failedStart = [
  log('ERROR', '10:00:30', 'Exception encountered during startup'),
  'java.lang.RuntimeException: Unable to gossip with any peers',
  '\tat org.apache.cassandra.gms.Gossiper.doShadowRound(Gossiper.java:1)',
]
const start = log('INFO', '10:20:00', 'Startup complete')
const stoppedText = /^The node stopped at startup, because no seed answered/

describe('the runs of a log', () => {
  test('a later start settles a failed one, and an earlier start does not', async () => {
    expect(await explainLog(...failedStart, start)).toMatch(/^The log shows no failure since .* 2026-01-05 10:20:00/)
    expect(await explainLog(log('INFO', '09:00:00', 'Startup complete'), ...failedStart)).toMatch(stoppedText)
  })

  test('rotated logs in the wrong order settle nothing', async () => {
    expect(await explainLog(...failedStart, log('INFO', '09:00:00', 'Startup complete'))).toMatch(stoppedText)
  })

  test('the start of another container settles nothing', async () => {
    expect(await explainLog(...failedStart.map(line => `db-1  | ${line}`), `db-2  | ${start}`)).toMatch(stoppedText)
  })

  test('an exception in the shutdown hook is no cause', async () => {
    const hook = log('ERROR', '10:00:31', 'Exception in thread', 'StorageServiceShutdownHook')
    expect(await explainLog(...failedStart, hook, 'java.lang.NullPointerException: null')).toMatch(stoppedText)
  })

  test('the notices of a first seed are no failure', async () => {
    const answer = await explainLog(
      log('INFO', '10:19:00', '/10.1.0.1:7000->/10.1.0.2:7000-URGENT_MESSAGES-[no-channel] failed to connect'),
      'io.netty.channel.AbstractChannel$AnnotatedConnectException: finishConnect(..) failed: Connection refused',
      'Caused by: java.net.ConnectException: finishConnect(..) failed: Connection refused',
      log(
        'INFO',
        '10:19:30',
        'Unable to gossip with any peers but continuing anyway since node is in its own seed list',
      ),
      start,
    )
    expect(answer).toMatch(/^The log shows no failure\. The node started/)
  })

  test.each([
    log('ERROR', '11:00:00', 'Stopping gossiper'),
    log('INFO', '11:00:00', 'Configuration location: file:/etc/cassandra/cassandra.yaml'),
    log('ERROR', '11:00:00', 'java.lang.OutOfMemoryError: Java heap space'),
    log('WARN', '11:00:00', 'Not marking nodes down due to local pause of 9000000000ns > 5000000000ns'),
  ])('after a start, %s is no all-clear', async line => {
    expect(await explainLog(start, line)).not.toContain('no failure')
  })

  test('a node whose bootstrap has failed has not started', async () => {
    const answer = await explainLog(
      log('WARN', '10:19:00', 'Some data streaming failed. Use nodetool to check bootstrap state and resume.'),
      start,
    )
    expect(answer).not.toContain('no failure')
  })

  test('a compressed log is named as one', async () => {
    const { status, errorOutput } = await runCommand(['explain', 'a.log.gz'], [['a.log.gz', '\u001f\ufffd\u0008\0']])
    expect([status, errorOutput]).toEqual([2, expect.stringContaining('zcat a.log.gz | foretell explain -')])
  })
})

describe('a quoted statement', () => {
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
CREATE TABLE shop.users (id int, day int, password text, PRIMARY KEY ((id, day)));`

  test.each([
    "Unexpected error during query INSERT INTO shop.users (id, password) VALUES (1, 'FakePlum42')",
    "Unexpected error during query UPDATE shop.users SET password = 'FakePlum42' WHERE id = 1",
    'Unexpected error during query insert into shop.users json \'{"password": "FakePlum42"}\'',
    'Unexpected error during query BEGIN BATCH UPDATE users SET password = $$FakePlum42$$ WHERE id = 1; APPLY BATCH',
    'Read 1 live rows and 9000 tombstone cells for query SELECT * FROM shop.users WHERE token = FakePlum42 LIMIT 100',
    "Unexpected error during query CREATE ROLE app WITH PASSWORD = 'FakePlum42' AND LOGIN = true",
    'InvalidRequestException: Invalid STRING constant (FakePlum42) for "id" of type int',
    "SyntaxException: line 1:40 no viable alternative at input 'FakePlum42' (...VALUES (1, [FakePlum42]...)",
  ])('keeps its values to itself: %s', async message => {
    const line = log('ERROR', '10:00:00', message)
    for (const lines of [[line], [line, ...failedStart], [line, start]]) {
      const files = { 'system.log': `${lines.join('\n')}\n`, 'schema.cql': schema }
      expect(await explain('system.log', files)).not.toMatch(/FakePlum/i)
    }
  })

  test('is checked against the schema', async () => {
    const message = `CassandraInvalidQueryException: Query; CQL [UPDATE shop.users SET password = 'FakePlum42' WHERE id = 1]; Some partition key parts are missing: day`
    const answer = await explain(message, { 'schema.cql': schema })
    expect(answer).toMatch(/Mistakes in the quoted statement\n.*\bday\b/)
    expect(answer).not.toContain('FakePlum')
  })

  test('a TRUNCATE needs every node, whatever its level', async () => {
    const answer = await explain('Cannot achieve consistency level ALL in line 0: TRUNCATE "users"', {
      'schema.cql': schema,
    })
    expect(answer).toMatch(/^TRUNCATE needs an answer from every node/)
  })

  test('only a finding about its table and column is a cause', async () => {
    const files = { 'schema.cql': schema, 'report.cql': 'SELECT pasword FROM shop.users WHERE id = 1 AND day = 1;' }
    expect(await explain('Undefined column name pasword in table shop.users', files)).toContain('can cause this error')
    expect(await explain('Undefined column name email in table shop.users', files)).not.toContain(
      'can cause this error',
    )
    expect(await explain('Undefined column name pasword in table shop.admins', files)).not.toContain(
      'can cause this error',
    )
  })

  test.each([
    ['app.py', `session.execute('UPDATE users SET pasword = "FakePlum42" WHERE id = 1')`],
    ['app.py', `session.execute('UPDATE users SET password = "FakePlum42" WHERE id = 1 AND day = 1')`],
    ['app.py', `session.execute("UPDATE users SET pasword = \\"FakePlum42\\" WHERE id = 1")`],
    ['app.py', `session.execute("UPDATE users SET password = 4242424242 WHERE id = 1 AND day = 1")`],
    ['app.py', `session.execute("SELECT a /* FakePlum42 */ FROM users")`],
    ['report.cql', 'SELECT a FROM shop.users; -- FakePlum42'],
  ])('in %s, an excerpt hides the values of %s', async (path, line) => {
    const header =
      path === 'app.py' ? "from cassandra.cluster import Cluster\nsession = Cluster(['db1']).connect('shop')\n" : ''
    const files = Object.entries({ 'schema.cql': schema, [path]: `${header}${line}\n` })
    const { output } = await runCommand(['check', '--verbose'], files, { columns: 200 })
    expect(output).toContain('•••')
    expect(output).not.toMatch(/FakePlum|4242/)
  })
})

describe('the cause of a failed start', () => {
  const expired = [
    log('ERROR', '10:00:05', '/10.0.0.2:7000->/10.0.0.1:7000-URGENT_MESSAGES failed to connect', 'Messaging-1'),
    'javax.net.ssl.SSLHandshakeException: error:10000415:SSL routines:OPENSSL_internal:SSLV3_ALERT_CERTIFICATE_EXPIRED',
  ]
  const alert = [expired[0]!, 'javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_expired']

  test.each([[expired], [alert]])('an expired certificate comes before the firewall (%#)', async lines => {
    const answer = await explainLog(...lines, ...lines, ...failedStart)
    expect(answer).toMatch(stoppedText)
    expect(listCauses(answer)[0]).toContain('It has expired')
    expect(answer).toContain('firewall')
  })

  test('a certificate that expired before an earlier start is no cause', async () => {
    const later = failedStart.map(line => line.replace('10:00:30', '11:00:30'))
    expect(listCauses(await explainLog(...alert, start, ...later))[0]).not.toContain('expired')
  })

  test('the start script names an unsupported Java', async () => {
    expect(await explain('Unsupported Java 21.0.8. Supported are 11,17', {})).toContain('JAVA_HOME')
  })
})

test('files without a finding do not show that a seed is running', async () => {
  const files = Object.fromEntries(parseFixture('#- cluster: 1x3').files.map(({ path, text }) => [path, text]))
  expect(listCauses(await explain('Unable to gossip with any peers', files))[0]).toContain('The seed list')
})
