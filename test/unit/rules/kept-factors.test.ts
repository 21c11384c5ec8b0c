/** An ALTER with `replication_factor` leaves the datacenters that have replicas as they are, and every text says so. */

import { expect, test } from 'vitest'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { buildSnapshot, buildTracedSnapshot, checkFix, getFindings } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { printOnFixture } from '../../support/run-fixture.ts'

const rule = 'replication/implicit-factor'
const define = (verb: string, factors: string, strategy = 'NetworkTopologyStrategy'): string =>
  `${verb} KEYSPACE shop WITH replication = {'class': '${strategy}', ${factors}};\n`

const start = (created: string, cluster = '#- cluster: 2x3\n', config = ''): string =>
  `${cluster}#- foretell.yaml\ncassandra: "5.0"\n${config}#- cql/V1__shop.cql\n${define('CREATE', created)}`
const alter = (factors = "'replication_factor': 3"): string => `#- cql/V2__raise.cql\n${define('ALTER', factors)}`

const joining = 'datacenters: { dc2: { state: joining } }\n'

test.each([
  ['one factor', start("'replication_factor': 2") + alter(), 'keeps RF 2 in dc1 and dc2'],
  ['one lower datacenter', start("'dc1': 3, 'dc2': 2") + alter(), 'keeps RF 2 in dc2,'],
  ['a named datacenter', start("'dc1': 2, 'dc2': 2") + alter("'dc1': 3, 'replication_factor': 3"), 'RF 2 in dc2,'],
  ['no nodes', start("'east': 2", '') + alter(), 'keeps RF 2 in east'],
  ['no nodes and no names', start("'replication_factor': 2", '') + alter(), 'RF 2 in each datacenter that it has'],
])('an ALTER that is ignored gets a warning: %s', (_, fixture, words) => {
  expect(getFindings(rule, fixture)).toMatchObject([{ severity: 'warning', headline: expect.stringContaining(words) }])
})

test.each([
  ['a further datacenter', start("'dc1': 2") + alter()],
  ['a datacenter with RF 0', start("'replication_factor': 2, 'dc2': 0") + alter()],
  ['a joining datacenter', start("'replication_factor': 2", undefined, joining) + alter()],
])('an ALTER that reaches %s says who keeps which RF', (_, fixture) => {
  const [finding] = getFindings(rule, fixture)
  expect(finding!.severity).toBe('info')
  expect(finding!.message).toContain('It will get RF 3 in datacenter dc2. It keeps RF 2 in dc1.')

  const { markdown } = getHover(buildSnapshot(parseFixture(fixture)), 'cql/V2__raise.cql', 'ALTER KEYSPACE s'.length)!
  expect(markdown).toContain('In dc2, it needs 2 of 3')
})

test.each([
  ['has the same factor', start("'replication_factor': 3") + alter()],
  ['leaves SimpleStrategy', start("'replication_factor': 2").replace('NetworkTopology', 'Simple') + alter()],
  ['is not the last', start("'replication_factor': 2") + alter() + define('ALTER', "'dc1': 3, 'dc2': 3")],
])('an ALTER that %s gets no warning', (_, fixture) => {
  expect(getFindings(rule, fixture).filter(({ severity }) => severity !== 'info')).toEqual([])
})

test('the fix keeps the entries of the statement, and gives the others the typed factor', () => {
  const created = start("'replication_factor': 2")
  checkFix(rule, created + alter("'dc1': 1, 'replication_factor': 3"), created + alter("'dc1': 1, 'dc2': 3"))
})

test('the help adds nodes first, raises in steps and repairs', () => {
  const [finding] = getFindings(rule, start("'replication_factor': 1", '#- cluster: 2x2\n') + alter())
  expect(finding!.help).toMatch(/^Add .*, then raise the replication factor of shop to 3 .*1 at a time.*repair -full/)
  expect(listFixes(finding!)).toEqual([])
})

test('the ALTER is the cause of the weak factor, and no fix edits the earlier migration', () => {
  const { findings } = buildTracedSnapshot(parseFixture(start("'replication_factor': 2") + alter()))
  const [ignored, weak] = [rule, 'failure/lost-with-one-node'].map(id => findings.find(other => other.rule === id)!)
  expect(weak!.causedBy).toBe(ignored!.id)

  const fixes = [ignored!, weak!].flatMap(finding => listFixes(finding, 'all'))
  expect(new Set(fixes.flatMap(({ edits }) => edits.map(({ span }) => span.file.path)))).toEqual(
    new Set(['cql/V2__raise.cql']),
  )
  expect(fixes[0]!.title).toContain('moves replicas; only if not deployed yet; only if the script has not been applied')
})

test('`diff` and `plan` have the warning, and the factors that Cassandra stores', async () => {
  const fixture = `${start("'replication_factor': 2")}#- edit\n${alter()}`
  for (const command of ['diff new --base base --verbose', 'plan new --base base']) {
    const output = await printOnFixture(command, fixture)
    expect(output).toContain('keeps RF 2 in dc1 and dc2, although this ALTER asks for RF 3')
    expect(output).not.toContain('→ {')
  }
})

test.each(['replication =', 'replication_factor', '3}'])('the hover of `%s` has the factor that stays', word => {
  const snapshot = buildSnapshot(parseFixture(start("'dc1': 2") + alter()))
  const offset = snapshot.parsed.get('cql/V2__raise.cql')!.file.text.indexOf(word)
  const { markdown } = getHover(snapshot, 'cql/V2__raise.cql', offset)!

  expect(markdown).toMatch(/\*\*2 replicas\*\* .*dc1.*, which this ALTER does not change/)
  expect(markdown).toMatch(/\*\*3 replicas\*\* .*dc2.*racks\) {2}\n/)
})
