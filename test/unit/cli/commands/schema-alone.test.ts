/** A workspace with a schema and no nodes: what is simulated and reported, and what stays open. */

import { describe, expect, test } from 'vitest'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { listFixes } from '../../../../server/src/core/findings/finding.ts'
import { hasKnownNodes } from '../../../../server/src/core/model/cluster/cluster.ts'
import { listSimulatedClusters } from '../../../../server/src/core/model/cluster/complete-cluster.ts'
import type { FailureReport } from '../../../../server/src/core/reports/failure/failure-report.ts'
import { buildClusterMaps } from '../../../../server/src/core/reports/map/cluster-map.ts'
import type { ResilienceReport } from '../../../../server/src/core/reports/resilience/resilience-report.ts'
import { analyse } from '../../../../server/src/library/analyse.ts'
import { createSnapshot } from '../../../model-check/query-foretell.ts'
import { getCodeLenses } from '../../../support/code-lenses.ts'
import { runCommand } from '../run-command.ts'

type Files = Readonly<Record<string, string>>

const create = (name: string, factors: string, strategy = 'NetworkTopologyStrategy'): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': '${strategy}', ${factors}};\n`
const createSimple = (name: string, rf: number): string => create(name, `'replication_factor': ${rf}`, 'SimpleStrategy')
const tickets = 'CREATE TABLE fair.tickets (id int PRIMARY KEY, owner text);\n'
const schema = (factors: string): Files => ({ 'schema.cql': create('fair', factors) + tickets })
const [healthy, weak] = [schema("'oslo': 3, 'bergen': 3"), schema("'oslo': 2, 'bergen': 2")]

const toSources = (files: Files) => Object.entries(files).map(([path, text]) => ({ path, text }))
const load = (files: Files) => createSnapshot(toSources(files))
const listFindings = (files: Files): readonly string[] =>
  load(files).findings.map(({ severity, rule }) => `${severity} ${rule}`)
const listSketches = (files: Files): readonly string[] =>
  listSimulatedClusters(load(files))
    .filter(cluster => !hasKnownNodes(cluster))
    .map(
      ({ datacenters, keyspaces }) =>
        `${keyspaces.map(({ name }) => name)} on ${datacenters.map(({ name, nodes }) => `${name}:${nodes.length}`)}`,
    )

async function run(command: string, files: Files) {
  const { status, output, errorOutput } = await runCommand(command.split(' '), Object.entries(files))
  return { status, output, text: (output + errorOutput).replace(/\s+/g, ' ') }
}

const simulate = async (options: string, files: Files) =>
  (JSON.parse((await run(`simulate ${options} --format json`, files)).output) as FailureReport).clusters[0]!

const python = (
  host: string,
  datacenter: string,
  statement = 'UPDATE tickets SET owner = %s WHERE id = %s IF owner = null',
): Files => ({
  'app/sell.py': `from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy
session = Cluster(["${host}"], load_balancing_policy=DCAwareRoundRobinPolicy(local_dc="${datacenter}")).connect("fair")
session.execute("${statement}", ("a", 1))
`,
})

const spring = (datacenter: string, level: string): Files => ({
  'src/main/resources/application.properties': `spring.cassandra.contact-points=db.example.com
spring.cassandra.keyspace-name=fair
spring.cassandra.local-datacenter=${datacenter}
spring.cassandra.request.consistency=${level}
`,
})

const container = (volumes = ''): Files => ({
  'compose.yaml': `services:\n  cassandra:\n    image: cassandra:5.0\n${volumes}`,
})

describe('the sketch of a replication map', () => {
  test.each<[string, Files, readonly string[]]>([
    [
      'keyspaces with the same datacenters share one',
      { 'a.cql': create('a', "'x': 2, 'y': 1") + create('b', "'y': 3, 'x': 1, 'z': 0") },
      ['a,b on x:2,y:3'],
    ],
    [
      'other datacenters in another script get their own',
      { 'a.cql': create('a', "'x': 2"), 'b.cql': create('b', "'y': 3") },
      ['a on x:2', 'b on y:3'],
    ],
    ['one script has one', { 'a.cql': create('a', "'x': 2") + create('b', "'y': 3") }, ['a,b on x:2,y:3']],
    ['so has one history', { 'V1__a.cql': create('a', "'x': 2"), 'V2__b.cql': createSimple('b', 3) }, ['a,b on x:3']],
    [
      'a shared datacenter joins scripts',
      { 'a.cql': create('a', "'x': 2"), 'b.cql': create('b', "'x': 1, 'y': 3") },
      ['a,b on x:2,y:3'],
    ],
    [
      'but not environments, which each get the common script',
      {
        'common.cql': create('c', "'x': 1"),
        'prod/a.cql': create('a', "'x': 3"),
        'staging/b.cql': create('b', "'x': 2"),
      },
      ['c,a on x:3', 'c,b on x:2'],
    ],
    [
      'a typo is no datacenter',
      { 'a.cql': create('a', "'bergen': 2"), 'b.cql': create('b', "'bregen': 3") },
      ['a,b on bergen:2'],
    ],
    [
      'another number is one',
      { 'a.cql': create('a', "'north-1': 2") + create('b', "'north-2': 3") },
      ['a,b on north-1:2,north-2:3'],
    ],
    ['so is a similar name in the same map', schema("'bergen': 2, 'borgen': 3"), ['fair on bergen:2,borgen:3']],
    [
      'an ALTER for production leaves the container',
      {
        'init.cql': createSimple('a', 1),
        'live.cql': create('a', "'x': 3").replace('CREATE', 'ALTER'),
        ...container(),
      },
      ['a on x:3'],
    ],
    [
      'a map without datacenters has an unnamed one',
      { 'a.cql': createSimple('a', 2) + create('b', "'replication_factor': 3") },
      ['a,b on (unnamed):3'],
    ],
    [
      'a placeholder for a name is a name',
      { 'a.cql': create('{{ name }}', "'{{ dc }}': 2") },
      ['{{ name }} on (unnamed):2'],
    ],
    ['a placeholder for the RF gives none', { 'a.cql': create('a', "'x': {{ rf }}") }, []],
    ['nor does an RF beyond the limit', { 'a.cql': create('a', "'x': 100000") }, []],
    ['nor does a test resource', { 'src/test/resources/a.cql': create('a', "'x': 2") }, []],
    ['nor does a system keyspace', { 'a.cql': createSimple('system_auth', 2).replace('CREATE', 'ALTER') }, []],
    [
      'the last migration decides',
      { 'V1__a.cql': create('a', "'x': 1"), 'V2__b.cql': create('a', "'x': 3, 'y': 3").replace('CREATE', 'ALTER') },
      ['a on x:3,y:3'],
    ],
    [
      'rival scripts each get one',
      { 'one.cql': create('a', "'x': 1"), 'two.cql': create('a', "'x': 3") },
      ['a on x:1', 'a on x:3'],
    ],
    ['it stands beside a container for developers', { ...healthy, ...container() }, ['fair on oslo:3,bergen:3']],
    [
      'also if a command runs it elsewhere',
      { ...healthy, ...container(), 'deploy.sh': 'cqlsh db.example.com -f schema.cql\n' },
      ['fair on oslo:3,bergen:3'],
    ],
    ['but not for a single replica', { ...schema("'oslo': 1"), ...container() }, []],
    ['nor for a near miss', { ...schema("'DataCenter1': 3"), ...container() }, []],
    ['nor if a command may run it there', { ...healthy, ...container(), Makefile: 'db:\n\tcqlsh -f schema.cql\n' }, []],
    ['nor if the container has the datacenter', { ...schema("'datacenter1': 3"), ...container() }, []],
  ])('%s', (_, files, expected) => expect(listSketches(files)).toEqual(expected))

  test('its nodes are no facts', async () => {
    const { clusters, nodes, keyspaces } = load(healthy)
    expect([clusters.map(cluster => cluster.nodes), nodes]).toEqual([[[]], []])
    expect(keyspaces.map(({ cluster }) => cluster === clusters[0])).toEqual([true])
    expect(JSON.parse((await run('nodes --format json', healthy)).output).clusters).toEqual([])
    expect(await run('check --require-complete', healthy)).toMatchObject({
      status: 0,
      text: 'No problems found in 1 file. ',
    })
  })

  test('beside a container, the migrations follow their keyspace, and the check is complete', async () => {
    const files = { 'db/V1__a.cql': create('fair', "'oslo': 2"), 'db/V2__b.cql': tickets, ...container() }
    expect(load(files).clusters[1]!.keyspaces[0]!.tables).toHaveLength(1)
    expect(listFindings(files)).toContain('warning failure/lost-with-one-node')
    expect((await run('check --require-complete', files)).status).toBe(0)
  })

  test('beside a container, the panel opens the sketch', () => {
    const maps = buildClusterMaps(load({ ...healthy, ...container() }))
    expect(maps.map(({ cluster }) => cluster)).toEqual(['unnamed', 'Test Cluster'])
  })

  test('a script that a container runs belongs to it', () => {
    const files = {
      ...healthy,
      ...container('    volumes: [./schema.cql:/schema.cql]\n'),
      'init.sh': 'docker compose exec cassandra cqlsh -f /schema.cql\n',
    }
    expect(listSketches(files)).toEqual([])
  })
})

describe('simulate', () => {
  test.each<[string, Files, string]>([
    ['--lose db1', healthy, 'ok'],
    ['--lose db1', weak, 'fails'],
    ['--lose db1 --replication 3', weak, 'ok'],
    ['--lose db1 --lose db4', healthy, 'ok'],
    ['--lose db1 --lose db2', healthy, 'unknown'],
    ['--lose db1 --lose db2 --lose db3', healthy, 'unknown'],
    ['--lose db1 --lose db3', weak, 'fails'],
    ['--lose dc:oslo --client-dc bergen --level QUORUM', healthy, 'fails'],
    ['--lose dc:oslo --client-dc bergen --level LOCAL_QUORUM', healthy, 'ok'],
    ['--lose dc:oslo', schema("'oslo': 1, 'bergen': 1"), 'ok'],
    ['--lose db1', schema("'oslo': 1, 'bergen': 1"), 'unknown'],
    ['--lose db1', schema("'oslo': 1"), 'fails'],
    ['--lose link:oslo/bergen --level QUORUM', healthy, 'fails'],
    ['--lose link:oslo/bergen', healthy, 'ok'],
    ['--lose db1 --operation batch --level ONE', weak, 'unknown'],
    ['--lose db1', { ...healthy, 'more.cql': create('other', "'oslo': {{ rf }}") }, 'unknown'],
    ['--lose db1 --keyspace fair', { ...healthy, 'more.cql': create('other', "'oslo': {{ rf }}") }, 'ok'],
    [
      '--lose db1',
      {
        ...healthy,
        'view.cql':
          'CREATE MATERIALIZED VIEW fair.v AS SELECT * FROM fair.tickets WHERE owner IS NOT NULL AND id IS NOT NULL PRIMARY KEY (owner, id);',
      },
      'unknown',
    ],
    ['--lose dc:oslo', { ...healthy, ...container() }, 'ok'],
  ])('%s, case %#', async (options, files, result) =>
    expect(await simulate(options, files)).toMatchObject({ result, assumedNodes: true }),
  )

  test('claims no share of the data, and no failure of logins', async () => {
    const files = { 'a.cql': create('a', "'x': 2") + create('b', "'x': 5") }
    const { text } = await run('simulate --lose db1 --verbose', files)
    expect(text).toContain('fails for part of the data')
    expect(text).not.toMatch(/% (?!more data)|system_auth|logins (?:may )?fail/i)
  })

  test.each([
    'simulate',
    'simulate --lose db1 --fail-on-outage',
    'simulate --lose db1 --verbose',
    'resilience',
    'resilience --verbose',
  ])('%s says once that the nodes are assumed', async command => {
    const { text } = await run(command, { 'a.cql': create('a', "'x': 3") + create('b', "'y': 3") })
    const pattern = command.includes('--fail-on-outage') ? /nodes are assumed/g : /nodes are assumed|at least 3 nodes/g
    expect(text.match(pattern)).toHaveLength(1)
    expect(text).toContain(command.includes('--fail-on-outage') ? 'nodetool status' : 'foretell init')
  })

  test('a rack that no file names is asked for', async () => {
    const { text } = await run('simulate --lose rack:x/r1', { 'a.cql': create('a', "'x': 3") })
    expect(text).toContain('x: { racks: { <RACK>: [<NAME>] } }')
  })
  test.each(['', '--lose db1 ', '--lose dc:oslo --client-dc bergen '])('the gate never passes: %s', async options => {
    const { status } = await run(`simulate ${options}--all-up --no-auth --fail-on-outage`, healthy)
    expect(status).toBe(1)
  })

  test('resilience has no racks, no restart batches and no sets of several nodes', async () => {
    const { clusters }: ResilienceReport = JSON.parse((await run('resilience --format json', healthy)).output)
    const { scorecard, restartBatches, rows } = clusters[0]!
    expect(scorecard.map(({ failure, result }) => `${failure} ${result}`)).toEqual([
      'node ok',
      'datacenter ok',
      'link ok',
    ])
    expect(restartBatches).toEqual([])
    expect(
      rows.filter(
        ({ smallestFatal: { nodes, racks } }) => racks.size !== null || nodes.sets.some(set => set.length > 1),
      ),
    ).toEqual([])
  })

  test('the library has the same answers', () => {
    const analysis = analyse(toSources(weak))
    expect(analysis.simulate({ lose: ['db1'] }).clusters).toMatchObject([{ result: 'fails', assumedNodes: true }])
    expect(analysis.resilience().clusters).toMatchObject([{ assumedNodes: true }])
  })
})

describe('clients', () => {
  test.each(['db.example.com', 'localhost'])('a transaction on %s needs the other datacenter', async host => {
    const files = { ...healthy, ...python(host, 'bergen') }
    expect(await simulate('--lose dc:oslo', files)).toMatchObject({
      result: 'fails',
      statements: [{ file: 'app/sell.py', line: 4 }],
    })
    expect((await run('check --require-complete', files)).status).toBe(0)
  })

  test('they also join beside a container for developers', async () => {
    const files = { ...healthy, ...container(), ...python('cassandra', 'bergen') }
    expect((await simulate('--lose dc:oslo', files)).result).toBe('fails')
  })

  test('one that cannot be placed keeps the verdict unknown, unless it is for a developer', async () => {
    expect((await simulate('--lose db1', { ...healthy, ...python('db.example.com', 'madrid') })).result).toBe('unknown')
    expect((await simulate('--lose db1', { ...healthy, ...python('localhost', 'datacenter1') })).result).toBe('ok')
  })

  test('any local datacenter fits the unnamed one, and a default that the map lacks is tried in each', async () => {
    expect((await simulate('--lose db1', { 'a.cql': createSimple('fair', 3), ...spring('east', 'ALL') })).result).toBe(
      'fails',
    )
    expect(
      (await simulate('--lose link:oslo/bergen', { ...healthy, ...spring('${DC:datacenter1}', 'QUORUM') })).result,
    ).toBe('fails')
  })

  test.each([
    ['bergn', true],
    ['Bergen', true],
    ['us-east-2', false],
    ['datacenter1', false],
    ['bergen', false],
  ])('the local datacenter %s is a near miss: %s', (name, isReported) => {
    const files = { ...schema("'bergen': 3, 'us-east-1': 3"), ...spring(name, 'LOCAL_QUORUM') }
    expect(listFindings(files).filter(finding => !finding.startsWith('info'))).toEqual(
      isReported ? ['warning client/unknown-datacenter'] : [],
    )
  })
})

describe('findings', () => {
  test('RF 2 has its warning on the number, with the fix and a plan', async () => {
    const [finding, ...others] = load(weak).findings
    expect(others).toEqual([])
    expect(finding!.span.file.text.slice(finding!.span.start, finding!.span.end)).toBe('2')
    expect(listFixes(finding!).flatMap(({ edits }) => edits.map(({ newText }) => newText))).toEqual(['3', '3'])
    const { text } = await run('check', weak)
    expect(text).toContain('Make sure that oslo and bergen each have at least 3 nodes. New replicas are empty')
    expect(text).toContain('foretell plan change-factor')
  })

  test.each<[string, Files]>([
    ['warning failure/lost-with-one-datacenter', { ...healthy, ...spring('oslo', 'QUORUM') }],
    ['warning consistency/level-never-met', { ...schema("'oslo': 2"), ...spring('oslo', 'THREE') }],
    ['warning client/default-serial-level', { ...healthy, ...python('db.example.com', 'oslo') }],
  ])('%s follows from the map', (finding, files) => expect(listFindings(files)).toContain(finding))

  test('one replica in one datacenter has no warning and no lens', () => {
    const files = { 'a.cql': createSimple('fair', 1) + createSimple('other', 3), ...spring('oslo', 'QUORUM') }
    expect(listFindings(files).filter(finding => !finding.startsWith('info'))).toEqual([])
    expect(getCodeLenses(load(files), 'a.cql').map(({ title }) => title)).toEqual([
      'LOCAL_QUORUM tolerates 1 node down (assumed nodes)',
      'Simulate failure…',
    ])
  })

  test.each<[string, Files, string]>([
    ['fair survives any 1 node', healthy, 'info assertions/undecidable'],
    ['every keyspace survives any 1 datacenter', healthy, 'info assertions/undecidable'],
    ['fair survives any 1 rack', healthy, 'info assertions/undecidable'],
    ['fair survives any 1 node for 12h', healthy, 'info assertions/undecidable'],
    ['fair survives node cass7', healthy, 'info assertions/undecidable'],
    ['fair survives any 1 node', { ...healthy, ...container() }, 'info assertions/undecidable'],
    ['fair survives any 1 node', weak, 'warning assertions/failed'],
  ])('the assertion "%s" does not pass, case %#', (assertion, files, finding) => {
    const findings = listFindings({ ...files, 'foretell.yaml': `assertions:\n  - ${assertion}\n` })
    expect(findings.filter(text => text.includes('assertions/'))).toEqual([finding])
  })

  test('the hover of a keyspace says that the nodes are assumed', () => {
    expect(getHover(load(weak), 'schema.cql', 17)?.markdown).toContain(
      'Foretell assumed that each datacenter has at least 2 nodes.',
    )
  })
})

test.each(['check', 'simulate', 'simulate --lose db1', 'resilience', 'nodes'])(
  '%s in an empty folder says so once, and leads on',
  async command => {
    const { text } = await run(command, { 'notes.txt': 'Buy milk\n' })
    expect(text.match(/(?:was|were) found/g)).toHaveLength(1)
    for (const [, offered] of text.matchAll(/`foretell ([^`]*--sketch[^`]*)`/g))
      expect((await run(offered!, {})).status).toBe(0)
    expect(text).toMatch(/--sketch.*foretell new/)
  },
)
