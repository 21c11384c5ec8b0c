/** Weaker evidence about a file never overrules stronger evidence. */
import { describe, expect, test } from 'vitest'
import { analyse } from '../../../../server/src/library/analyse.ts'
import { healthyCluster, parseFixture } from '../../../support/fixture.ts'
import { healthy, keyspace, run } from '../../../support/joined-workspace.ts'
import { reviewFixture } from '../../changes/review-fixture.ts'

type Located = { severity: string; file: string }
const listSerious = (findings: readonly Located[]) =>
  [...new Set(findings.map(({ severity, file }) => `${severity} ${file}`))].filter(text =>
    /^(error|warning)/.test(text),
  )
const check = (fixture: string) => listSerious(run(fixture).findings)
const review = (fixture: string) =>
  listSerious(reviewFixture(fixture).report.added.map(({ severity, span }) => ({ severity, file: span.file.path })))

const laptop = (path = 'compose.yaml', extra = '') =>
  `#- ${path}\nservices:\n  db:\n    image: cassandra:5.0.4\n${extra}`
const stated = '#- foretell.yaml\ncassandra: "5.0"\n'
const loans = 'CREATE TABLE loans (id uuid PRIMARY KEY, reader text);\n'
const addedTwice = 'ALTER TABLE loans ADD reader int;\n'

describe('a file among fixtures', () => {
  const schema = `#- cluster: 1x3\n#- db/fixtures/library.cql\n${keyspace('library', "'dc1': 1")}`
  const listKeyspaces = (fixture: string) =>
    run(fixture)
      .analysis.nodes()
      .clusters.flatMap(({ keyspaces }) => keyspaces)

  test.each([
    ['a command runs it', '#- deploy.sh\ncqlsh 10.20.1.11 -f db/fixtures/library.cql\n'],
    ['a command runs its folder', '#- deploy.sh\nfor f in db/fixtures/*.cql; do cqlsh 10.20.1.11 -f $f; done\n'],
    [
      'a service mounts it',
      '#- compose.yaml\nservices:\n  init:\n    image: cassandra:5.0.4\n    volumes: [./db/fixtures/library.cql:/s.cql]\n    command: cqlsh 10.20.1.11 -f /s.cql\n',
    ],
    ['foretell.yaml lists it', '#- foretell.yaml\nclusters:\n  prod: { schemas: [db/fixtures] }\n'],
  ])('is real if %s', (_, user) => {
    expect(check(schema + user)).toEqual(['warning db/fixtures/library.cql'])
    expect(run(schema + user).getVerdicts()[0]).toContain('node fails')
  })

  test.each([
    ['nothing names it', ''],
    ['a command runs a namesake', '#- deploy.sh\ncqlsh -f library.cql\n'],
    ['only a test runs it', '#- testdata/load.sh\ncqlsh -f db/fixtures/library.cql\n'],
  ])('reaches no cluster if %s', (_, user) => {
    expect(check(schema + user)).toEqual([])
    expect(listKeyspaces(schema + user)).toEqual([])
  })

  test('keeps its error if foretell.yaml gives it to a node', () => {
    const yaml = `#- fixtures/cassandra.yaml\n${healthyCluster(1, 1).get('dc1/db1/cassandra.yaml')}concurent_reads: 8\n`
    expect(check(yaml)).toEqual([])
    expect(check(`${yaml}#- foretell.yaml\nnodes:\n  db1: { files: [fixtures/cassandra.yaml] }\n`)).toContain(
      'error fixtures/cassandra.yaml',
    )
  })
})

test('a cluster for tests gets advice as infos, and keeps its errors', () => {
  const write = (folder: string, extra = '') =>
    [...healthyCluster(1, 3)]
      .map(
        ([path, text]) =>
          `#- ${folder}/${path}\n${text.replace(/seeds: .*/, 'seeds: "10.20.1.11"')}${path.endsWith('yaml') ? extra : ''}`,
      )
      .join('')
  const getSeverity = (fixture: string, id: string) => run(fixture).findings.find(({ rule }) => rule === id)?.severity
  expect(getSeverity(write('config'), 'seeds/too-few')).toBe('warning')
  expect(getSeverity(write('test/config'), 'seeds/too-few')).toBe('info')
  expect(getSeverity(write('test/config', 'concurent_reads: 8\n'), 'settings/unknown-key')).toBe('error')
})

describe('a script that a deployment does not name', () => {
  const deployment = `${laptop('compose.yaml', '    volumes: [./init.cql:/init.cql]\n')}#- init.cql\n${keyspace('library', "'datacenter1': 1")}`
  const broken = '#- old/tables.cql\nCREATE TABLE library.t (id int PRIMARY KEY note text);\n'

  test.each([
    ['db/V1__a.cql', 'db/V2__b.cql'],
    ['cql/01-a.cql', 'cql/02-b.cql'],
  ])('is run if it is in the history of %s', (first, second) => {
    expect(check(`${deployment}#- ${first}\n${loans}#- ${second}\n${addedTwice}`)).toEqual([`error ${second}`])
  })

  test('is run if a README gives it to cqlsh', () => {
    expect(check(deployment + broken)).toEqual(['warning old/tables.cql'])
    expect(check(`${deployment}${broken}#- README.md\nRun \`cqlsh -f old/tables.cql\`.\n`)).toEqual([
      'error old/tables.cql',
    ])
  })
})

test('a comment is no sign of a lesson', () => {
  const script = 'CREATE TABLE t (id int PRIMARY KEY note text);\n'
  const comment = '-- Paste these one at a time.\n/*\n# Afterward\nSELECT * FROM t;\n*/\n'
  expect(check(`#- notes/t.cql\n${comment}${script}`)).toEqual(['error notes/t.cql'])
})

describe('a title with a word such as undo', () => {
  const first = `#- cql/001_loans.cql\n${loans}`

  test.each(['undo_log', 'drill_down', 'rollback_reason'])('is a step if %s is alone with its number', title => {
    expect(check(`${first}#- cql/002_${title}.cql\n${addedTwice}`)).toEqual([`error cql/002_${title}.cql`])
  })

  test.each([
    'cql/001_loans_undo.cql',
    'cql/001_rollback.cql',
    'back/001_undo_loans.cql',
    'cql/002_x.down.cql',
    'cql/99_rollback_all.cql',
  ])('is no step in %s', path => {
    expect(review(`${first}#- edit\n#- ${path}\nDROP TABLE loans;\n`)).not.toContain(`error ${path}`)
  })

  test('can have a rollback of its own', () => {
    const pair = `#- cql/002_down_votes.cql\n${addedTwice}#- cql/002_down_votes_rollback.cql\nALTER TABLE loans DROP id;\n`
    expect(check(first + pair)).toEqual(['error cql/002_down_votes.cql'])
  })
})

describe.each([
  ['an option of ScyllaDB', "ALTER TABLE loans WITH tombstone_gc = {'mode': 'repair'};\n"],
  ['two habits from SQL', 'CREATE TABLE readers (id uuid PRIMARY KEY, name varchar(40) NOT NULL);\n'],
])('a history with %s', (_, odd) => {
  describe.each(['cql', 'sql'])('in .%s files', extension => {
    const path = (n: number) => `db/V${n}__step.${extension}`
    const start = `#- ${path(1)}\n${loans.replace(';', ' WITH gc_grace_seconds = 864000;')}`
    const history = `${start}#- ${path(2)}\n${addedTwice}#- ${path(3)}\n${odd}`

    test.each([
      ['foretell.yaml', stated],
      ['the only image', laptop()],
    ])('keeps both errors if %s states a version', (_, version) => {
      expect(check(version + history)).toEqual([`error ${path(2)}`, `error ${path(3)}`])
    })

    test('keeps both errors if an option states a version', () => {
      const { findings } = analyse(parseFixture(history).files, { cassandra: '5.0' }).check
      expect(listSerious(findings)).toEqual([`error ${path(2)}`, `error ${path(3)}`])
    })

    test('stays the history of Cassandra in a review', () => {
      expect(review(`${start}#- edit\n#- ${path(2)}\n${odd}#- ${path(3)}\nDROP TABLE loans;\n`)).toEqual([
        `error ${path(2)}`,
        `error ${path(3)}`,
      ])
    })

    test('is silent if a deployment gives it to another database', () => {
      const scylla = '#- compose.yaml\nservices:\n  db:\n    image: scylladb/scylla:6.1\n    volumes: [./db:/db]\n'
      expect(check(stated + scylla + history)).toEqual([])
    })
  })
})

describe('a stated version does not claim', () => {
  const postgres = 'CREATE TABLE users (id serial PRIMARY KEY, name varchar(40) NOT NULL);\n'
  const cql = 'CREATE TABLE users (id uuid PRIMARY KEY, tags set<text>) WITH gc_grace_seconds = 864000;\n'

  test.each([
    ['SQL migrations', `#- db/V1__a.sql\n${postgres}#- db/V2__b.sql\nALTER TABLE users ADD COLUMN age integer;\n`],
    ['SQL migrations beside .cql files', `#- db/V1__a.cql\n${cql}#- db/V2__b.sql\n${postgres}`],
    ['the SQL twin of a migration', `#- db/1_a.cassandra.sql\n${cql}#- db/1_a.postgres.sql\n${postgres}`],
    ['a separate script', "#- aws.cql\nCREATE KEYSPACE a WITH replication = {'class': 'SingleRegionStrategy'};\n"],
  ])('%s', (_, files) => {
    expect(check(stated + files)).toEqual([])
  })
})

test('an edit cannot turn a script into a lesson', () => {
  const edited = `#- schema.cql\n${keyspace('shop')}# Add a table\nCREATE TABLE shop.t (id int PRIMARY KEY);\nSELECT * FROM shop.t;\n`
  expect(check(healthy + edited)).toEqual(['warning schema.cql'])
  expect(review(`${healthy}#- edit\n${edited}`)).toEqual(['error schema.cql'])
})

describe('a script that fits no cluster', () => {
  const write = (name: string, octet: number, datacenters: readonly string[]) =>
    [...healthyCluster(datacenters.length, 3)]
      .map(([path, text]) => {
        const own = text.replaceAll('10.20.', `10.${octet}.`).replace(/^cluster_name:.*/m, `cluster_name: ${name}`)
        return `#- sites/${octet}/${path}\n${own.replace(/^dc=dc(\d)/m, (_, n) => `dc=${datacenters[n - 1]}`)}`
      })
      .join('')
  const main = write('orders', 31, ['bergen', 'milan'])
  const search = write('search', 32, ['us-east-1'])
  const script = (replication: string, path = 'cql/a.cql') => `#- ${path}\n${keyspace('carts', replication)}`
  const listClusters = (fixture: string) =>
    run(fixture)
      .analysis.nodes()
      .clusters.flatMap(({ cluster, keyspaces }) => (keyspaces.length > 0 ? cluster : []))

  test.each([
    ['a container', laptop()],
    ['a container beside it', laptop('cql/compose.yaml')],
    [
      'a container that mounts it',
      laptop('compose.yaml', '    volumes: [./cql/a.cql:/a.cql]\n    command: cqlsh db -f /a.cql\n'),
    ],
    ['another cluster', search],
    ['a cluster whose datacenter is unknown', write('search', 32, ['{{ site }}'])],
    ['a second environment', write('orders-staging', 33, ['bergen', 'milan'])],
  ])('goes to the cluster that has its other datacenter, despite %s', (_, neighbor) => {
    expect(check(main + neighbor + script("'bergen': 3, 'mialn': 3"))).toContain('error cql/a.cql')
    expect(listClusters(main + neighbor + script("'bergen': 3, 'mialn': 3"))).toContain('orders')
  })

  test('needs no near miss for that', () => {
    expect(check(main + search + script("'bergen': 3, 'tokyo': 3"))).toContain('error cql/a.cql')
  })

  test('needs a second sign beside a near miss', () => {
    const sibling = `#- cql/b.cql\n${keyspace('bills', "'milan': 3")}`
    expect(check(main + search + script("'mialn': 3"))).not.toContain('error cql/a.cql')
    expect(check(main + search + sibling + script("'mialn': 3"))).toContain('error cql/a.cql')
    expect(check(main + laptop() + script("'mialn': 3"))).toContain('error cql/a.cql')
  })

  test('is no typo of the next name in a series', () => {
    expect(check(search + laptop() + script("'us-east-2': 3"))).toEqual([])
  })

  test('keeps its own mistakes, and is listed unless a sketch simulates it', () => {
    const fixture = `${main}${search}${script("'tokyo': 3, 'osaka': 'three'")}CREATE TABLE carts.t (id int);\n`
    expect(run(fixture).findings.filter(({ severity }) => severity === 'error')).toHaveLength(2)
    expect(run(fixture).coverage.notAnalyzed).toMatchObject([{ file: 'cql/a.cql' }])
    expect(run(main + search + script("'tokyo': 3")).coverage.notAnalyzed).toEqual([])
  })
})
