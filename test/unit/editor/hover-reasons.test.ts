/** Each number in the hover of a keyspace follows from its row, or comes with its reason. */

import { expect, test } from 'vitest'
import { renderConsistencyLevelHover } from '../../../server/src/core/editor/cql/hover.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runOnFixture } from '../../support/run-fixture.ts'
import { readSampleFiles } from '../plans/plan-fixtures.ts'

const define = (name: string, factors: string): string => {
  const strategy = factors.includes('replication_factor') ? 'SimpleStrategy' : 'NetworkTopologyStrategy'
  const verb = name === 'system_auth' ? 'ALTER' : 'CREATE'
  return `${verb} KEYSPACE ${name} WITH replication = {'class': '${strategy}', ${factors}};\n`
}

const both = "'dc1': 3, 'dc2': 3"
const cluster = (shape: string, factors = both): string =>
  `#- cluster: ${shape}\n#- schema.cql\n${define('shop', factors)}`
const logins = `${define('system_auth', both)}#- */*/cassandra.yaml (patch)\nauthenticator: PasswordAuthenticator\n`
const workload = (fields: string): string => `#- foretell.yaml\nworkloads: [{ keyspace: shop, ${fields} }]\n`
const at = (level: string, more = 'clients: [dc1]'): string => workload(`read: ${level}, write: ${level}, ${more}`)

const misrouted = readSampleFiles('two-datacenters')
  .filter(({ path }) => /\/db\d\//.test(path))
  .map(({ path, text }) => `#- ${path}\n${path.endsWith('db1/wg0.conf') ? text.replace('1.12/32', '1.120/32') : text}`)
  .join('\n')
  .replaceAll(/^auth(enticat|oriz)\w+:.*/gm, '')

const status = `#- status.txt (just saved)
Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address     Load     Tokens  Owns (effective)  Host ID                               Rack
${[1, 2, 3, 4, 5].map(n => `${n === 2 ? 'DN' : 'UN'}  10.20.1.1${n}  1.5 GiB  16      100.0%            0000000${n}-1111-4111-8111-111111111111  r${((n - 1) % 3) + 1}`).join('\n')}
`

function hover(fixture: string, word = 'shop'): string {
  const snapshot = buildSnapshot(parseFixture(fixture))
  const offset = snapshot.parsed.get('schema.cql')!.file.text.indexOf(word) + 1
  return getHover(snapshot, 'schema.cql', offset, { known: 'model' })!.markdown.replace(/\*\*|\\/g, '')
}

test.each([
  ['QUORUM', '4 of 6 | 1, because of logins (replicas allow 2)', cluster('2x3') + logins],
  ['ONE', '1 of 6 | 2, because clients need 1 of 3 live nodes in dc1', cluster('2x3') + at('ONE')],
  ['LOCAL_QUORUM', '3 of 5 | 1, because only 4 replicas exist', cluster('1x4', "'dc1': 5")],
  [
    'LOCAL_QUORUM',
    '2 of 2 | 1 or more, with a failover (replicas allow 0) | ●●● works in dc2',
    cluster('2x3', "'dc1': 2, 'dc2': 3") +
      at('LOCAL_QUORUM', 'clients: [dc1], failover: [dc2], failoverWhen: unavailable'),
  ],
  [
    'LOCAL_QUORUM',
    '2 of 3 | 0, because of the tunnels (replicas allow 1)',
    `${misrouted}\n#- schema.cql\n${define('shop', "'amsterdam': 3")}`,
  ],
  ['LOCAL_QUORUM', '3 of 5 | 1 or more, with 1 node down already', cluster('1x5', "'dc1': 5") + status],
  [
    'LOCAL_QUORUM',
    '2 of 3 | 0, because of SimpleStrategy (replicas allow 1)',
    cluster('2x3', "'replication_factor': 3") + at('LOCAL_QUORUM'),
  ],
])('%s needs %s', async (level, cells, fixture) => {
  const row = hover(fixture)
    .split('\n')
    .find(line => line.startsWith(`| ${level} `))!
  expect(row).toContain(`| ${cells} |`)

  const { output } = await runOnFixture(`resilience --keyspace shop --level ${level} --format json`, fixture)
  const rows: { tolerates: { nodes: number } }[] = JSON.parse(output).clusters[0].rows
  expect(Number.parseInt(row.split('|')[3]!, 10)).toBe(Math.min(...rows.map(({ tolerates }) => tolerates.nodes)))
})

test('a level is the user’s own only if a file states it', () => {
  const client = (line: string): string => `#- api/src/main/resources/application.conf
datastax-java-driver {
  basic.contact-points = ["10.20.1.11:9042"]
  basic.session-keyspace = shop
  basic.load-balancing-policy.local-datacenter = dc1
  ${line}
}
`
  expect(hover(cluster('2x3') + logins, 'system_auth')).toContain('LOCAL_QUORUM (for logins)')
  expect(hover(cluster('2x3') + client(''))).toContain('LOCAL_ONE (default)')
  expect(hover(cluster('2x3') + client('basic.request.consistency = LOCAL_ONE'))).toContain('LOCAL_ONE (yours)')
})

test('the sum of reads and writes names its datacenter if the factors differ', () => {
  const uneven = cluster('2x5', "'dc1': 5, 'dc2': 3")
  expect(hover(uneven)).toContain('within one datacenter. In dc2, 2 replicas read + 2 written is more than 3.')
  expect(hover(uneven + workload('read: QUORUM, write: LOCAL_QUORUM, clients: [dc1]'))).toContain(
    'because 5 replicas read + 3 written in dc1 is not more than 8.',
  )
})

test('a sentence of two lines takes the room of a row for comparison, and not of a level in use', () => {
  expect(hover(cluster('2x3')).match(/^\| [A-Z_]{3,}/gm)).toEqual(['| LOCAL_QUORUM', '| QUORUM'])
  expect(hover(cluster('2x3') + workload('read: LOCAL_QUORUM, write: EACH_QUORUM, serial: LOCAL_SERIAL'))).toContain(
    '| Level (1 more not shown) |',
  )
})

test.each(['replication', '3}', 'dc9'])('the hover of `%s` counts no replica in a datacenter without nodes', word => {
  const text = hover(cluster('2x3', "'dc9': 3"), word)
  expect(text).toMatch(/No node is in datacenter dc9|no datacenter dc9/)
  expect(text).not.toContain('can be down')
})

test('the hover of a level counts the keyspaces that it leaves out', () => {
  const others = [1, 2, 3, 4, 5, 6, 7].map(number => define(`audit${number}`, both)).join('')
  const lines = renderConsistencyLevelHover(buildSnapshot(parseFixture(cluster('2x3') + others)), 'QUORUM').match(
    /^- .*/gm,
  )
  expect(lines).toHaveLength(6)
  expect(lines!.at(-1)).toBe('- And 3 more keyspaces.')
})
