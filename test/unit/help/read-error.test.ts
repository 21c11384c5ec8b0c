/** Tests how a log is read: the entry that is chosen, its facts, and when nothing is said. */
import { describe, expect, test } from 'vitest'
import { readError, recognizeError } from '../../../server/src/core/help/errors/recognize-error.ts'

const log = (level: string, message: string) => `${level} [main] 2026-01-05 10:00:01,000 Gossiper.java:60 - ${message}`
const frame = '\tat org.apache.cassandra.service.CassandraDaemon.setup(CassandraDaemon.java:375) [cassandra.jar:4.1]'
const seedWarning = log('WARN ', "Seed provider couldn't lookup host db3")
const fatal = log('ERROR', 'Exception encountered during startup')
const bindError = 'org.apache.cassandra.exceptions.ConfigurationException: Unable to bind to address /203.0.113.4:7000'
const read = (...lines: string[]) => readError(lines.join('\n'))

describe('facts', () => {
  test.each([
    'Not enough replicas available for query at consistency LOCAL_QUORUM (3 required but only 2 alive)',
    `Cannot achieve consistency level LOCAL_QUORUM" info={'required_replicas': 3, 'alive_replicas': 2}`,
    'Cannot achieve consistency level LOCAL_QUORUM. Required 3 but only 2 alive.',
    'Not enough nodes are alive to satisfy required consistency level (consistency: LocalQuorum, required: 3, alive: 2)',
    'Cassandra timeout during SIMPLE write query at consistency LOCAL_QUORUM (3 replica were required but only 2 acknowledged the write)',
    'Server timeout during write query at consistency LOCAL_QUORUM (2 peer(s) acknowledged the write over 3 required)',
    'Server timeout during read query at consistency LOCAL_QUORUM (2 replica(s) responded over 3 required)',
  ])('the level and the counts of %s, however it is wrapped', text => {
    const { facts, meaning } = readError(text)
    expect(facts).toMatchObject({ level: 'LOCAL_QUORUM', required: 3, available: 2 })
    for (let width = 40; width < text.length; width++) {
      const byCharacters = text.match(new RegExp(`.{1,${width}}`, 'g'))!
      const byWords = text.match(new RegExp(`\\S.{0,${width}}(?= |$)`, 'g'))!
      for (const lines of [byCharacters, byWords])
        expect(read(...lines), lines.join('\n')).toMatchObject({ facts, meaning })
    }
  })

  test.each([
    [
      'You specified east as the local DC, but some contact points are from a different DC: Node(endPoint=/10.0.0.1:9042, hostId=1, hashCode=2)=dc1; please provide the correct local DC',
      { datacenter: 'east', actualDatacenters: ['dc1'], addresses: ['10.0.0.1'] },
    ],
    [
      "localDataCenter was configured as 'east', but only found hosts in data centers: [dc1, dc2]",
      { datacenter: 'east', actualDatacenters: ['dc1', 'dc2'], driver: 'node' },
    ],
    [
      'User app has no SELECT permission on <table shop.carts> or any of its parents',
      { role: 'app', keyspace: 'shop', table: 'carts' },
    ],
    [
      "Invalid yaml: file:/etc/cassandra/cassandra.yaml\n in 'reader', line 1, column 1:\n in 'reader', line 12, column 3:",
      { file: '/etc/cassandra/cassandra.yaml', line: 12 },
    ],
    ["Line unrecognized: `Adress=10.9.0.2/24'", { quotedLine: 'Adress=10.9.0.2/24' }],
  ])('of %j', (text, facts) => {
    expect(readError(text).facts).toMatchObject(facts)
  })
})

describe('a log', () => {
  test.each([
    ['as it is', ''],
    ['from Compose', 'db-1  | '],
    ['from journald', 'Jan 05 10:00:01 db1 cassandra[812]: '],
  ])('%s is explained by its fatal entry, with the warnings apart', (_, prefix) => {
    const lines = [
      seedWarning,
      seedWarning,
      log('WARN ', 'Unable to lock JVM memory'),
      fatal,
      bindError,
      frame,
      log('INFO ', 'Paused hints dispatch'),
    ]
    expect(read(...lines.map(line => prefix + line))).toMatchObject({
      kind: 'startup',
      meaning: expect.stringContaining('cannot listen'),
      warnings: [{ quote: "Seed provider couldn't lookup host db3", count: 2 }],
    })
  })

  test.each([
    ['db-1 exited with code 137', 'was killed'],
    ['java.lang.OutOfMemoryError: Java heap space', 'heap is full'],
  ])('with a warning and then %j', (line, words) => {
    expect(read(seedWarning, line).meaning).toContain(words)
  })

  test('with a warning and then a successful start has no failure, and keeps the warning', () => {
    expect(read(seedWarning, log('INFO ', 'Startup complete'))).toMatchObject({
      run: { subject: 'none' },
      warnings: [{ meaning: expect.stringContaining('does not resolve') }],
    })
  })

  test('is not explained by what the node does after the error', () => {
    const { meaning } = read(
      log('ERROR', 'No space left on device'),
      log('ERROR', 'Stopping gossiper'),
      'db exited with code 100',
    )
    expect(meaning).toContain('free space')
  })

  test('quotes an unknown last error, and does not explain an earlier one instead', () => {
    const reading = read(
      log('ERROR', bindError),
      fatal,
      'java.lang.RuntimeException: wrapped',
      frame,
      'Caused by: a.OddException: odd',
      frame,
      '\t... 3 more',
    )
    expect(reading).toMatchObject({ source: 'log', kind: 'startup', quote: 'a.OddException: odd', causes: [] })
    expect(reading.warnings[0]?.meaning).toContain('cannot listen')
  })

  test('of Python is explained by its first exception, and not by its code', () => {
    const traceback = (code: string) => [
      'Traceback (most recent call last):',
      '  File "app.py", line 3, in run',
      `    ${code}`,
    ]
    const { facts } = read(
      ...traceback('log("Batch too large")'),
      `cassandra.InvalidRequest: Error from server: code=2200 message="Keyspace 'shop' does not exist"`,
      '',
      'During handling of the above exception, another exception occurred:',
      '',
      ...traceback('raise AppError()'),
      'AppError: no database',
    )
    expect(facts).toMatchObject({ keyspace: 'shop', driver: 'python' })
  })
})

test('an unknown reason for a failed start is quoted', () => {
  expect(readError('Exception encountered during startup: odd')).toMatchObject({ source: 'log', kind: 'startup' })
})

test('a log in JSON is read with its escaped line breaks, and without the last words of the application', () => {
  const json = JSON.stringify({ level: 'error', message: `failed\n${frame}\nCaused by: ${bindError}` })
  expect(read(json, frame, 'Error: giving up').meaning).toContain('cannot listen')
})

test('a wrapper offers no cause for an exception that no row knows', () => {
  expect(readError("nodetool: Failed to connect to '127.0.0.1:7199' - OddException: 'odd'.")).toMatchObject({
    source: 'log',
    causes: [],
    quote: expect.stringContaining('OddException'),
  })
})

test('a message that only rules list gives related rules, and no causes', () => {
  expect(readError('phi_convict_threshold must be between 5 and 16, but was 20')).toMatchObject({
    causes: [],
    relatedRules: [{ id: 'settings/out-of-range' }],
  })
})

test.each([
  'ServiceUnavailableException: HTTP 503',
  'ServiceUnavailableException',
  'javax.servlet.UnavailableException: not ready',
  'java.net.ConnectException: Connection refused',
  'psql: error: connection to server at "localhost", port 5432 failed: Connection refused',
  'org.apache.kafka.common.errors.SslAuthenticationException\nCaused by: PKIX path building failed',
  'elasticsearch-1 exited with code 137',
  'HTTP 401: this endpoint requires authentication',
  'Error: chart not found',
  "ERROR 1146 (42S02): Table 'shop.carts' doesn't exist",
  'java.net.BindException: Address already in use',
  'ERROR the kettle is on fire',
  '',
])('nothing is said about %j', text => {
  expect(recognizeError(text)).toBeUndefined()
})

test('no secret is quoted', () => {
  const { quote, facts, warnings } = read(
    log('WARN ', 'keystore_password=hunter2'),
    "Error: Line unrecognized: `PrivatKey=hunter2'",
  )
  expect(JSON.stringify([quote, facts, warnings])).not.toContain('hunter2')
  expect(warnings).toHaveLength(1)
})
