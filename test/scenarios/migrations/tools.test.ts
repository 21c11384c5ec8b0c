/** Tests how the tool of a folder and its options are found, and what follows from them. */

import { describe, expect, test } from 'vitest'
import { getEffect } from '../../../server/src/core/change-review/change-effect.ts'
import { wordFinding } from '../../support/worded-finding.ts'
import { reviewFixture } from '../../unit/changes/review-fixture.ts'
import { runCommand } from '../../unit/cli/run-command.ts'
import { findAll, listProblems } from '../../unit/rules/rule-results.ts'
import { createCluster, createKeyspace, runText } from '../../unit/simulation/simulation-fixtures.ts'
import { orders, view } from './history-fixtures.ts'

const check = (fixture: string) => listProblems(findAll(fixture))
const add = 'ALTER TABLE orders ADD tax int;'
const url = 'cassandra://db1/shop'
const make = (database: string, folder = 'db/migrations') =>
  `#- Makefile\nmigrate:\n\tmigrate -path ${folder} -database ${database} up\n`

describe('several statements in a script of golang-migrate', () => {
  const script = `#- db/migrations/1_orders.up.cql\n${orders}\n${add}\n`
  const go = (code: string) =>
    `#- cmd/api/main.go\npackage main\nimport "github.com/golang-migrate/migrate/v4/database/cassandra"\nfunc main() { ${code} }\n`
  const compose = (database: string) =>
    `#- compose.yaml\nservices:\n  schema:\n    image: migrate/migrate\n    volumes: ["./db/migrations:/m"]\n    command: ["-path", "/m", "-database", "${database}", "up"]\n`

  test.each([
    make(url),
    `${make(url)}#- try.sh\ncqlsh -f db/migrations/1_orders.up.cql\n`,
    make('"cassandra://$(HOST):9042/$(KEYSPACE)?username=app&password=$(PASSWORD)"'),
    make(`"${url}?x-multi-statement=false"`),
    `#- Makefile\nURL ?= ${url}\nmigrate:\n\tmigrate -path db/migrations -database $(URL) up\n`,
    `${make(url)}other:\n\tmigrate -path other -database "cassandra://db1/other?x-multi-statement=true" up\n#- other/1_a.up.cql\nCREATE TABLE a (id int PRIMARY KEY);\n`,
    compose(url),
    go(`migrate.New("file://db/migrations", "${url}")`),
    go('cassandra.WithInstance(session, &cassandra.Config{KeyspaceName: "shop"})'),
  ])('are reported with %s', command => {
    expect(check(command + script)).toEqual(['warning cql/script-sent-wrongly'])
  })

  test.each([
    '',
    make('$(DATABASE_URL)'),
    `${make(url)}#- flyway.conf\nflyway.url=jdbc:cassandra://db1:9042\nflyway.locations=filesystem:db/migrations\n`,
    make(`"${url}?$(OPTIONS)"`),
    make(`"${url}$(OPTIONS)"`),
    make(`"${url}?x-multi-statement=$(MULTI)"`),
    `#- Makefile\nURL = ${url}\nmigrate:\n\tmigrate -path db/migrations -database "$(URL)?x-multi-statement=true" up\n`,
    `#- Makefile\n# migrate -path db/migrations -database ${url} up\n`,
    `#- README.md\n    migrate -path db/migrations -database ${url} up\n`,
    make(url) + compose(`${url}?x-multi-statement=true`),
    go(`migrate.New("file://db/migrations", "${url}" + options)`),
    go('cassandra.WithInstance(session, &cassandra.Config{KeyspaceName: "shop", MultiStatementEnabled: true})'),
  ])('are not reported with %j', command => {
    expect(check(command + script)).toEqual([])
  })

  test('diff calls none of them applicable', () => {
    const edit = `#- db/migrations/2_more.up.cql\nALTER TABLE orders ADD a int;\nALTER TABLE orders ADD b int;\n`
    const { report, text } = reviewFixture(`${make(url)}#- db/migrations/1_orders.up.cql\n${orders}\n#- edit\n${edit}`)
    expect(report.changes.map(getEffect)).toEqual(['refused', 'refused'])
    expect(text).not.toContain('is new')
  })
})

describe('names', () => {
  const listHelps = (fixture: string) =>
    findAll(fixture)
      .map(wordFinding)
      .flatMap(({ rule, help }) => (rule === 'cql/misnamed-script' ? help : []))
  const write = (...paths: readonly string[]) =>
    paths.map((path, i) => `#- ${path}\nCREATE TABLE t${i} (id int PRIMARY KEY);\n`).join('')
  const cognitor =
    '#- pom.xml\n<dependency><groupId>org.cognitor.cassandra</groupId><artifactId>cassandra-migration</artifactId></dependency>\n'
  const resources = 'src/main/resources'

  test.each([
    [write('m/V1__a.cql', 'm/v2__b.cql'), 'Rename it to V2__b.cql'],
    [write('m/001_a.up.cql', 'm/002-b_up.cql'), 'Rename it to 002_b.up.cql'],
    [write('m/001_a.up.cql', 'm/001_b.cql'), 'Rename it to 002_b.up.cql'],
    [
      write('m/V1__a.cql', 'm/V2_b.cql', 'm/V3__c.cql'),
      'Rename it to V2__b.cql, or to V4__b.cql if a cluster has run V3__c.cql',
    ],
    [
      cognitor + write(`${resources}/cassandra/migration/1_a.cql`, `${resources}/cassandra/migration/1.1_b.cql`),
      'Rename it to 2_b.cql',
    ],
    [
      `#- ${resources}/application.yml\ncassandra:\n  migration:\n    script-locations: cql\n${write(`${resources}/cql/1_a.cql`, `${resources}/cql/2-b.cql`)}`,
      'Rename it to 2_b.cql',
    ],
  ])('%s', (fixture, help) => {
    expect(listHelps(fixture)).toEqual([help])
  })

  test.each([
    write('m/1_a.cql', 'm/2-b.cql'),
    write('m/V1_a.cql', 'm/V2_b.cql', 'm/V3__c.cql'),
    write(`${resources}/cassandra/migration/1_a.cql`, `${resources}/cassandra/migration/2-b.cql`),
    write('m/V1__a.cql', 'm/R__b.cql', 'm/U1__a.cql', 'm/schema.cql', 'm/afterMigrate.cql'),
    `#- init.sh\ncqlsh -f m/000_setup.cql\n${write('m/000_setup.cql', 'm/001_a.up.cql')}`,
    `#- init.sh\nfor f in m/*.cql; do cqlsh -f "$f"; done\n${write('m/V1__a.cql', 'm/V2_b.cql')}`,
    `#- flyway.conf\nflyway.sqlMigrationSeparator=_\n${write('m/V1__a.cql', 'm/V2_b.cql')}`,
    `#- flyway.conf\nflyway.defaultSchema=shop\n${write('m/V1__a.cql')}`,
  ])('nothing in %s', fixture => {
    expect(listHelps(fixture)).toEqual([])
  })
})

describe('a new version below the highest', () => {
  const review = (settings: string, name: (n: number) => string) =>
    reviewFixture(
      `${settings}#- m/${name(1)}\n${orders}\n#- m/${name(3)}\n${add}\n#- edit\n#- m/${name(2)}\nALTER TABLE orders ADD a int;\n`,
    )

  test('is not called applicable', () => {
    const { findings, report } = review('', n => `${n}_x.up.cql`)
    expect(findings).toEqual(['warning migration-out-of-order'])
    expect(report.changes.map(getEffect)).toEqual(['ignored'])
  })

  test.each([
    '#- flyway.toml\n[flyway]\noutOfOrder = true\n',
    '#- Makefile\nmigrate:\n\tflyway -outOfOrder=true migrate\n',
    '#- pom.xml\n<artifactId>flyway-maven-plugin</artifactId>\n<outOfOrder>${late}</outOfOrder>\n',
    '#- src/main/resources/application.yml\nspring:\n  flyway:\n    out-of-order: true\n',
  ])('is fine for Flyway with %s', settings => {
    expect(review(settings, n => `V${n}__x.cql`).findings).toEqual([])
  })

  test('is not reported where the names fit many tools', () => {
    expect(review('', n => `${n}_x.cql`).findings).toEqual([])
  })
})

test.each([
  ['V1__a.cql', `-- the orders\n${orders}`, ['warning checksum-changed']],
  ['V1__a.cql', orders.replace('total int', 'total int, tax int'), ['warning schema-edit-ignored']],
  ['R__a.cql', `-- the orders\n${orders}`, []],
  ['1_a.up.cql', `-- the orders\n${orders}`, []],
])('an edit of %s to %j', (name, text, findings) => {
  expect(reviewFixture(`#- m/${name}\n${orders}\n#- edit\n#- m/${name}\n${text}\n`).findings).toEqual(findings)
})

describe('a keyspace that Flyway creates', () => {
  const settings = 'flyway.url=jdbc:cassandra://db1:9042\nflyway.defaultSchema=shop\n'
  const script = createKeyspace('shop', { east: 3 }).replace('shop', 'IF NOT EXISTS shop')
  const files = { ...createCluster({ east: 'abc' }), 'flyway.conf': settings, 'db/V1__shop.cql': script }
  const run = (command: string, changed = {}) =>
    runCommand(command.split(' '), Object.entries({ ...files, ...changed }))
  const gate = 'simulate --lose east1 --all-up --fail-on-outage'

  test('does not pass the gate', async () => {
    const { output, status } = await run(gate)
    expect(output).toMatch(/Flyway\s+creates/)
    expect(status).not.toBe(0)
  })

  test.each([
    { 'flyway.conf': `${settings}flyway.createSchemas=false\n` },
    { 'flyway.conf': settings.replace('shop', 'history') },
    { 'init.sh': `cqlsh -e "${script.trim()}"\n` },
    { 'db/V2__rf.cql': script.replace('CREATE KEYSPACE IF NOT EXISTS', 'ALTER KEYSPACE') },
  ])('passes with %j', async changed => {
    expect((await run('check', changed)).output).not.toContain('keyspace-created-by-tool')
    expect((await run(gate, changed)).status).toBe(0)
  })
})

describe('simulate with golang-migrate', () => {
  const simulate = (database: string, target: string) =>
    runText(
      {
        ...createCluster({ east: 'abc', west: 'abc' }),
        'schema.cql': createKeyspace('shop', { east: 3 }),
        Makefile: make(database).replace('#- Makefile\n', ''),
        'db/migrations/1_orders.up.cql': orders,
      },
      `simulate --lose ${target}`,
    )

  test('warns once, and keeps the verdict', async () => {
    const output = await simulate(url, 'east1')
    expect(output).toMatch(/^OK/m)
    expect(output.match(/WARN .*cannot migrate/g)).toHaveLength(1)
  })

  test.each([
    [url, 'west1'],
    [`"${url}?consistency=QUORUM"`, 'east1'],
    ['$(URL)', 'east1'],
  ])('is silent for %s without %s', async (database, target) => {
    expect(await simulate(database, target)).not.toContain('cannot migrate')
  })
})

test('the sections of Pillar need no semicolon, and are still checked', () => {
  const script = (statement: string) =>
    `#- m/1_a.cql\n-- authoredAt: 1\n-- up:\n-- stage: 1\n${orders.slice(0, -1)}\n-- stage: 2\n${statement}\n-- down:\nDROP TABLE orders\n`
  expect(check(script(add.slice(0, -1)))).toEqual([])
  expect(check(script('ALTER TABLE orders ADD total int'))).toEqual(['error cql/schema-rejected'])
})

test('a view without a number does not run before the history that creates its table', () => {
  const keyspace = `#- db/keyspace.cql\n${createKeyspace('shop', { dc1: 3 })}USE shop;\n${orders}\n`
  expect(
    check(`${keyspace}#- db/views.cql\n${view}\n#- db/migrations/v1_a.cql\nDROP TABLE IF EXISTS orders;\n${orders}\n`),
  ).toEqual([])
})

test('a history has no order to the index of another', () => {
  const schema = `#- schema.cql\n${createKeyspace('shop', { dc1: 3 })}${orders.replace('orders', 'shop.orders')}\n`
  const index = 'CREATE INDEX by_note ON shop.orders (note);'
  const drop = '#- b/1_no_note.cql\nALTER TABLE shop.orders DROP note;\n'
  expect(check(`${schema}#- a/1_index.cql\n${index}\n${drop}`)).toEqual([])
  expect(check(`${schema}${index}\n${drop}`)).toEqual(['error cql/schema-rejected'])
})

test('the Flyway of a service with an SQL database claims no folder of the same name elsewhere', () => {
  const settings =
    '#- billing/src/main/resources/application.properties\nspring.flyway.locations=classpath:db/migration\n'
  const scripts = (service: string) => `#- ${service}/src/main/resources/db/migration/001_orders.cql\n${orders}\n`
  expect(check(settings + scripts('orders'))).toEqual([])
  expect(String(check(settings + scripts('billing')))).toContain('cql/misnamed-script')
})

test("Flyway's native URL shows that it runs the scripts", () => {
  const settings = '#- flyway.conf\nflyway.url=cassandra://db1:9042/shop\nflyway.locations=filesystem:db\n'
  expect(check(`${settings}#- db/V1__orders.cql\n${orders}\n`)).toEqual(['warning cql/misnamed-script'])
})
