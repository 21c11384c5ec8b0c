/** A placeholder, an unknown tag or a broken line hides only what depends on it. */
import { describe, expect, test } from 'vitest'
import { createNetwork, editFiles, type Files, renameHosts, writeNetwork } from '../../support/gateway-networks.ts'
import { run } from '../../support/joined-workspace.ts'
import { runCommand } from '../cli/run-command.ts'

const listProblems = (fixture: string) => run(fixture).problems
const toScript = (path: string, text: string) =>
  `#- cassandra: 5.0\n#- ${path}\nCREATE TABLE @.rides (id uuid, leg int, fare decimal, PRIMARY KEY (id, leg));\n${text}\n`

describe('a placeholder in CQL', () => {
  const placeholders = [
    ['schema.cql.j2', '{{ keyspace }}'],
    ['schema.cql', '${KEYSPACE}'],
    ['schema.cql', '${ENV}_taxi'],
    ['schema.cql.erb', '<%= @keyspace %>'],
  ] as const

  test.each([
    'CREATE TABLE @.stops (id uuid PRIMARY KEY city text);',
    'CREATE TABLE @ (id uuid, city text);',
    'CREATE TABLE @.stops (id uuid, "City" text, PRIMARY KEY (id, citty));',
    'CREATE TABEL @.stops (id uuid PRIMARY KEY);',
    'CRAETE TABLE @.stops (id uuid PRIMARY KEY);',
    'ALTER TABLE @.rides ADD fare int;',
    'ALTER TABLE @ ADDD tip int;',
    'CREATE INDEX ON @.rides (fare)\nCREATE TABLE @.stops (id uuid PRIMARY KEY);',
    "CREATE KEYSPACE @ replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
    'INSERT INTO @.rides (id, leg VALUES (uuid(), 1);',
    'SELECT fair FROM @.rides;',
  ])('is a name in %s', statement => {
    const check = (path: string, name: string) => listProblems(toScript(path, statement).replaceAll('@', () => name))
    const expected = check('schema.cql', 'taxi')
    expect(expected).toEqual([expect.stringMatching(/^error/)])
    for (const [path, name] of placeholders) expect(check(path, name), name).toEqual(expected)
  })

  test.each([
    'CREATE TABLE {{ if_not_exists }} stops (id uuid PRIMARY KEY);',
    'CREATE TABLE stops ({{ more_columns }} id uuid PRIMARY KEY);',
    'CREATE TABLE stops (id uuid {{ key }}, city text);',
    'CREATE TABLE stops (id uuid, {{ columns }}, PRIMARY KEY (id, city));',
    'CREATE TABLE stops (id uuid PRIMARY KEY{% if wide %}, a text, b text{% endif %});',
    'CREATE TABLE stops (id uuid PRIMARY KEY) WITH {{ options }};',
    'CREATE TABLE stops (id uuid PRIMARY KEY) {{ options }};',
    'CREATE TABLE {{ ks }}.%s (id uuid PRIMARY KEY);',
    'ALTER TABLE rides ADD {{ column }};',
    '-- {% if old %}\nCREATE INDEX ON rides (fare)\n-- {% else %}\nCREATE INDEX ON rides (leg)\n-- {% endif %}\n;',
    "CREATE KEYSPACE {{ ks }} WITH replication = {'class': 'NetworkTopologyStrategy', {{ factors }} };",
    "CREATE KEYSPACE {{ ks }} WITH replication = {'class': 'NetworkTopologyStrategy', '{{ sites['a'] }}': 3};",
    '{% if old %}ALTER TABLE rides ADD tip int;{% else %}ALTER TABLE rides ADD tip decimal;{% endif %}',
  ])('may stand for more in %s', statement => {
    expect(listProblems(toScript('schema.cql.j2', statement).replace('@.', ''))).toEqual([])
  })
})

describe.each(['<<<<<<< HEAD', '=======', ">>>>>>> 1a2b3c (Don't wait)"])('the leftover marker %s', marker => {
  test.each([
    ['schema.cql', 'CREATE TABLE a.b (id int, PRIMARY KEY (key));', 'error', 'cql/invalid-primary-key'],
    ['dc1/db1/jvm-server.options', '-Xss1GB', 'warning', 'jvm/startup-refused'],
    ['dc1/db1/cassandra-env.sh', 'JVM_OPTS="$JVM_OPTS -Xss1GB"', 'error', 'jvm/startup-refused'],
    ['dc1/db1/cassandra-rackdc.properties', 'dc=dc1\nrakc=r1', 'warning', 'snitch/missing-dc-or-rack'],
    [
      'vpn/wg0.conf',
      '[Interface]\nListenPort = x1\nPostUp = wg set %i private-key k',
      'error',
      'wireguard/refused-value',
    ],
  ])('hides nothing in %s', (path, text, severity, rule) => {
    const problems = listProblems(`#- cluster: 1x1\n#- ${path}\n${marker}\n${text}\n`)
    expect(problems.toSorted()).toEqual([`${severity} syntax/merge-conflict`, `error ${rule}`].sort())
  })

  test('hides nothing in cassandra.yaml, or inside a statement', () => {
    expect(listProblems(`#- cassandra.yaml\ncluster_name: a\n${marker}\nnum_tokens: many\n`)).toEqual(
      expect.arrayContaining(['error syntax/merge-conflict', 'error settings/wrong-type']),
    )
    expect(listProblems(`#- a.cql\nCREATE TABLE a.b (id int PRIMARY KEY,\n${marker}\nx int y int);\n`)).toEqual([
      'error syntax/merge-conflict',
      'error syntax/cql-unreadable',
    ])
  })

  test.each([
    ['a.cql', '/*\n@\n*/\nCREATE TABLE a.b (id int PRIMARY KEY);'],
    ['a.cql', 'CREATE TABLE a.b (id int PRIMARY KEY) WITH comment = $$\n@\n$$;'],
    ['cassandra.yaml', 'num_tokens: 4\ncluster_name: "a\n@\n"'],
    ['cassandra-env.sh', 'cat <<END\n@\nEND\necho "\n@\n"'],
  ])('is only text in a comment or string of %s', (path, text) => {
    expect(listProblems(`#- ${path}\n${text.replaceAll('@', marker)}\n`).join()).not.toContain('merge-conflict')
  })
})

test.each([
  ['MAX_HEAP_SIZE: 200M, HEAP_NEWSIZE: 1G', 'warning jvm/young-generation-fills-heap'],
  ['CASSANDRA_AUTHENTICATOR: PasswordAuthenticator', 'warning deploy/variable-without-effect'],
])('an unknown image tag does not hide %s', (variables, problem) => {
  for (const tag of ['3.11', '5.0', 'latest', '${TAG}'])
    expect(
      listProblems(`#- compose.yaml\nservices:\n  db:\n    image: cassandra:${tag}\n    environment: {${variables}}\n`),
      tag,
    ).toContain(problem)
})

test.each([
  ['stack.yml.j2', 'services:\n  db:\n    image: cassandra:{{ version }}', true],
  ['compose.yaml.tftpl', 'services:\n  cassandra-${index}:\n    image: ${image}', true],
  ['db.yaml.tmpl', 'kind: StatefulSet\nspec:\n  containers:\n    - image: cassandra:5.0', true],
  ['stack.yml.j2', 'services:\n  api:\n    image: shop\n    environment:\n      DB: cassandra', false],
])('the template %s is listed if it runs Cassandra', (path, text, isListed) => {
  expect(run(`#- ${path}\n${text}\n`).coverage.notAnalyzed.map(({ file }) => file)).toEqual(isListed ? [path] : [])
})

test.each(['AlowedIPs =', 'allowed_ips:', 'Routes ='])('gateways that all have %s are still gateways', async key => {
  const healthy = writeNetwork(createNetwork({ shape: 'mesh', siteCount: 2 }), 'vpn', false)
  const unnamed = editFiles(renameHosts(healthy, { 'gw-east': 'box1', 'gw-west': 'box2' }), text =>
    text.replace(/^# gw.*/gm, ''),
  )
  const broken = editFiles(unnamed, text => text.replaceAll('AllowedIPs =', key))
  const simulate = (files: Files) => runCommand(['simulate', '--all-up', '--fail-on-outage'], files)
  expect((await simulate(unnamed)).status).toBe(0)
  expect(await simulate(broken)).toMatchObject({ status: 1, output: expect.stringMatching(/cannot\s+reach/) })
})
