/** Tests which keyspace a history is in, and what happens if none is known. */
import { expect, test } from 'vitest'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { findAll } from '../../unit/rules/rule-results.ts'
import { createKeyspaces, listGaps, listScriptProblems, orders, view, writeHistory } from './history-fixtures.ts'

const cluster = '#- cluster: 1x3\n#- cassandra: 5.0\n'
const twoKeyspaces = cluster + createKeyspaces('shop', 'audit')
const inFolder = (folder: string, scripts = [orders, view]) => writeHistory(scripts, n => `${folder}/V${n}__step.cql`)
const history = inFolder('orders/db/migrations')
const listOwners = (fixture: string) =>
  buildSnapshot(parseFixture(fixture)).keyspaces.flatMap(({ name, tables }) => (tables.length > 0 ? name : []))

test.each([
  ['cqlsh', 'orders/deploy.sh', 'cqlsh db1 \\\n  -k shop -f db/migrations/V1__step.cql'],
  ['a loop', 'orders/deploy.sh', 'for f in db/migrations/*.cql; do\n  cqlsh --keyspace=shop -f "$f"\ndone'],
  ['golang-migrate', 'orders/Makefile', 'up:\n\tmigrate -path db/migrations -database cassandra://db1:9042/shop up'],
  ['a bare folder', 'orders/db/Makefile', 'up:\n\tmigrate -path migrations -database cassandra://db1/shop up'],
  ['a URL', 'orders/Makefile', 'up:\n\tmigrate -source file://db/migrations -database cassandra://db1/shop up'],
  ['a variable', 'orders/deploy.sh', 'KEYSPACE=shop\ncqlsh -k "$KEYSPACE" -f db/migrations/V1__step.cql'],
  ['flyway.conf', 'orders/flyway.conf', 'flyway.defaultSchema=shop'],
  ['flyway.toml', 'orders/flyway.toml', '[environments.default]\nschemas = ["shop"]'],
  ["a tool's section", 'orders/application.yml', 'cassandra:\n  migration:\n    keyspace-name: shop'],
  [
    'a client',
    'orders/src/main/resources/application.conf',
    'datastax-java-driver.basic {\n  contact-points = ["10.20.1.11:9042"]\n  session-keyspace = shop\n}',
  ],
])('%s names the keyspace', (_, path, text) => {
  expect(listOwners(`${twoKeyspaces}${history}#- ${path}\n${text}\n`)).toEqual(['shop'])
})

test.each([
  ['its folder', inFolder('orders/migrations/shop')],
  ["its service's folder", inFolder('services/shop/migrations')],
  ['its first script', inFolder('migrations', [`USE shop;\n${orders}`, view])],
  ['one qualified statement', inFolder('migrations', [orders, 'ALTER TABLE shop.orders ADD tax int;'])],
])('%s names the keyspace', (_, scripts) => {
  expect(listOwners(twoKeyspaces + scripts)).toEqual(['shop'])
  expect(listGaps(twoKeyspaces + scripts)).toEqual([])
})

test('the only keyspace gets a history that sorts before its CREATE, but not one beside its own', () => {
  const keyspace = cluster + createKeyspaces('shop')
  expect(listOwners(keyspace + inFolder('a'))).toEqual(['shop'])
  const gaps = listGaps(keyspace + inFolder('db/shop', [orders]) + inFolder('db/billing'))
  expect(gaps).toEqual([expect.stringContaining('keyspace of this view is unknown')])
})

test('without a keyspace, what depends on it is listed, and no assertion passes', () => {
  const goals =
    '#- foretell.yaml\nworkloads: [{ keyspace: shop, read: ONE, write: ONE, clients: [dc1] }]\nassertions: [shop survives any 1 rack]\n'
  const fixture =
    twoKeyspaces + goals + inFolder('migrations', [orders, view, 'ALTER TABLE orders WITH gc_grace_seconds = 3600;'])
  expect(listGaps(fixture)).toEqual([
    expect.stringMatching('^V2.*view is unknown'),
    expect.stringMatching('^V3.*gc_grace_seconds'),
  ])
  expect(findAll(fixture).map(({ rule }) => rule)).toContain('assertions/undecidable')
  expect(listScriptProblems(fixture)).toEqual([expect.stringContaining('materialized views are disabled')])
})

test('a view in a program is listed', () => {
  const program = `#- app/setup.py\nfrom cassandra.cluster import Cluster\nsession.execute("${view}")\n`
  expect(listGaps(twoKeyspaces + program)).toContainEqual(expect.stringContaining('creates a materialized view'))
})

test("among several clusters, a short grace period is compared with the Reaper that names the history's cluster", () => {
  const node = (name: string, address: number) =>
    `#- ${name}/db${address}/cassandra.yaml\ncluster_name: ${name}-prod\nlisten_address: 10.0.0.${address}\n`
  const check = (named: string) =>
    findAll(
      `${node('core', 1)}${node('core', 2)}${node('search', 3)}${node('search', 4)}` +
        "#- core/keyspace.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2};\n" +
        inFolder('orders/migrations/shop', [orders, 'ALTER TABLE orders WITH gc_grace_seconds = 86400;']) +
        `#- reaper/cassandra-reaper.yaml.j2\nsegmentCountPerNode: 16\nrepairIntensity: 0.9\nautoScheduling:\n  enabled: true\ncassandra:\n  clusterName: ${named}\n`,
    ).some(({ rule }) => rule === 'repair/interval-beyond-gc-grace')
  expect(['core-{{ env }}', 'core-prod', 'core-staging', 'search'].map(check)).toEqual([true, true, false, false])
})

test('a disabled view is only a warning if nothing says which cluster gets it', () => {
  const node = (name: string, address: number) =>
    `#- ${name}/db${address}/cassandra.yaml\ncluster_name: ${name}\nlisten_address: 10.0.0.${address}\npartitioner: Murmur3Partitioner\nendpoint_snitch: GossipingPropertyFileSnitch\ncommitlog_sync: batch\n`
  const nodes = `#- cassandra: 5.0\n${node('core', 1)}${node('core', 2)}${node('search', 3)}${node('search', 4)}`
  expect(listScriptProblems(nodes + history)).toEqual([expect.stringMatching('warning: .*views are disabled')])
  expect(listScriptProblems(nodes + inFolder('core/migrations'))).toEqual([
    expect.stringMatching('error: .*views are disabled'),
  ])
})
