/** Tests `strong` in foretell.yaml: which writes it covers, and when it is undecided. */

import { expect, test } from 'vitest'
import { listFixes } from '../../../server/src/core/findings/finding.ts'
import { getFindings } from '../../support/check.ts'
import { createCluster, createKeyspace, type Files, runCheck, runText } from '../simulation/simulation-fixtures.ts'

const oneSite: Files = { ...createCluster({ east: 'abc' }), 'schema.cql': createKeyspace('shop', { east: 3 }) }
const schema: Files = { 'schema.cql': createKeyspace('shop', { east: 3, west: 3 }) }
const twoSites: Files = { ...createCluster({ east: 'abc', west: 'abc' }), ...schema }

const declare = (files: Files, workloads: readonly string[]): Files => ({
  ...files,
  'foretell.yaml': `cassandra: "5.0"\nworkloads:\n${workloads.map(text => `  - { keyspace: shop, ${text} }\n`).join('')}`,
})

const withClient = (settings: string): Files => ({
  ...oneSite,
  'app/src/main/resources/application.conf': `datastax-java-driver.basic {
  contact-points = ["10.0.0.1:9042"], load-balancing-policy.local-datacenter = east, ${settings}
}`,
})

const local = 'read: LOCAL_QUORUM, write: LOCAL_QUORUM'
const inEast = (strong: string): string => `${local}, strong: ${strong}, clients: [east]`
const inWest = `${local}, clients: [west]`

test.each<[string, string, Files, ...string[]]>([
  ['violated', 'without clients', oneSite, 'read: LOCAL_ONE, write: LOCAL_ONE, strong: true'],
  ['violated', 'without clients in two datacenters', twoSites, `${local}, strong: true`],
  ['violated', 'by a remote writer', twoSites, inEast('true'), inWest],
  ['violated', 'by a separate writer', oneSite, 'read: QUORUM, strong: true', 'write: ONE'],
  ['violated', 'locally by a local writer', twoSites, inEast('local'), 'write: LOCAL_ONE, clients: [east]'],
  ['violated', 'by a client', withClient('session-keyspace = shop, request.consistency = ONE'), inEast('true')],
  ['violated', 'whatever an unknown writer does', oneSite, 'read: ONE, write: ONE, strong: true', 'clients: [east]'],
  ['kept', 'in one datacenter', oneSite, `${local}, strong: true`],
  ['kept', 'with a separate writer', twoSites, 'read: LOCAL_QUORUM, strong: true', 'write: EACH_QUORUM, strong: true'],
  ['kept', 'beside a weak reader', oneSite, inEast('true'), 'read: ONE'],
  ['kept', 'locally beside a remote writer', twoSites, inEast('local'), 'write: ONE, clients: [west]'],
  ['kept', 'locally everywhere', twoSites, `${local}, strong: local`],
  ['kept', 'despite a failover', twoSites, `${inEast('true')}, failover: [west]`],
  ['kept', 'by a client', withClient('session-keyspace = shop, request.consistency = QUORUM'), 'strong: true'],
  ['undecided', 'without writes', oneSite, 'read: ONE, strong: true'],
  ['undecided', 'without reads', oneSite, 'write: ONE, strong: true'],
  ['undecided', 'without levels', oneSite, 'strong: true'],
  ['undecided', 'without local writes', twoSites, 'read: ONE, strong: local, clients: [east]', inWest],
  ['undecided', 'beside a writer without levels', twoSites, inEast('true'), 'clients: [west]'],
  ['undecided', 'without a commit level', oneSite, inEast('true'), 'serial: SERIAL'],
  ['undecided', 'at the default of a driver', withClient('session-keyspace = shop'), 'strong: true'],
  ['undecided', 'beside a client without a keyspace', withClient('request.consistency = ONE'), inEast('true')],
  [
    'undecided',
    'beside a client that may use another cluster',
    withClient(`session-keyspace = shop, request.consistency = ONE, contact-points = [\${HOST}]`),
    inEast('true'),
  ],
  ['undecided', 'without a schema', createCluster({ east: 'abc' }), inEast('true')],
  ['undecided', 'without nodes', schema, inEast('true')],
])('is %s %s', async (expected, _, files, ...workloads) => {
  const results = (await runCheck(declare(files, workloads))).flatMap(({ rule, severity, message }) => {
    if (rule === 'consistency/read-may-miss-write') return severity === 'error' ? 'violated' : []
    return rule === 'assertions/undecidable' && message.includes('strong:') ? 'undecided' : []
  })
  expect(results.join() || 'kept').toBe(expected)
})

test('`strong: local` is offered only where it would hold', async () => {
  expect(await runText(declare(twoSites, [inEast('true'), inWest]), 'check')).toContain('strong: local')
  const withLocalWriter = declare(twoSites, [inEast('true'), inWest, 'write: ONE, clients: [east]'])
  expect(await runText(withLocalWriter, 'check')).not.toContain('strong: local')
})

test('no remedy lowers a level while `strong` is undecided', async () => {
  const files = { ...oneSite, 'schema.cql': createKeyspace('shop', { east: 3 }) }
  const check = (strong: boolean) => runText(declare(files, [`read: ALL, strong: ${strong}`]), 'check --format json')
  expect(await check(false)).toContain('weaker consistency')
  expect(await check(true)).not.toContain('weaker consistency')
})

test('a misspelled value is reported with the valid ones', async () => {
  expect(await runText(declare(oneSite, [inEast('locl')]), 'check')).toContain('true, local or false')
})

test.each([
  ['true', 0],
  ['local', 1],
])('beside a remote reader with `strong: %s`, a writer gets %i fixes to a local level', (strong, count) => {
  const files = declare(twoSites, ['write: EACH_QUORUM, clients: [west]', inEast(strong)])
  const fixture = Object.entries(files).map(([path, text]) => `#- ${path}\n${text}`)
  expect(listFixes(getFindings('failure/lost-with-one-datacenter', fixture.join(''))[0]!)).toHaveLength(count)
})
