/** The rows of the scorecard say "if", speak of all units that are alike, and name the cause as the weakest point. */
import { expect, test } from 'vitest'
import { selectResult } from '../../../client/panel/result-selection.ts'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildClusterScorecard } from '../../../server/src/core/reports/resilience/scorecard-report.ts'
import { askWhatIf } from '../../../server/src/core/reports/what-if/ask-what-if.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'
import { runCommand } from '../cli/run-command.ts'

const keyspace = (name: string, factors: string): string =>
  `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${factors}};\n`
const workload = (fields: string): string => `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, ${fields} }\n`
const open = (shape: string, factors: string, more = '') =>
  buildSnapshot(parseFixture(`#- cluster: ${shape}\n#- schema.cql\n${keyspace('shop', factors)}${more}`))
const sharedRack = '#- dc1/db2/cassandra-rackdc.properties\ndc=dc1\nrack=r1\n'

test.each([
  ['2x3', "'dc1': 2, 'dc2': 2", '', 'If any node or rack is lost', 'RF 2 of keyspace shop'],
  ['2x3', "'dc1': 3, 'dc2': 2", '', 'If any node or rack in dc2 is lost', 'RF 2 of keyspace shop'],
  ['1x2', "'dc1': 3", '', 'If any node or rack is lost', 'only 2 nodes for RF 3 of keyspace shop'],
  ['1x3', "'dc1': 3", workload('read: ALL'), 'If any node or rack is lost', 'consistency level ALL on keyspace shop'],
  ['1x3', "'dc1': 3", sharedRack, 'If rack dc1/r1 is lost', '2 of the 3 replicas of keyspace shop in one rack'],
  [
    '2x3',
    "'dc1': 3, 'dc2': 3",
    workload('read: LOCAL_QUORUM, clients: [dc2]'),
    'If datacenter dc2 is lost',
    'clients in dc2 without a failover',
  ],
  [
    '2x3',
    "'dc1': 3, 'dc2': 3",
    workload('read: QUORUM'),
    'If any datacenter is lost',
    'QUORUM across datacenters on keyspace shop',
  ],
  // No failover helps against the loss of the other datacenter.
  [
    '2x3',
    "'dc1': 3, 'dc2': 3",
    workload('read: QUORUM, clients: [dc1]'),
    'If a datacenter such as dc2 is lost',
    'QUORUM across datacenters on keyspace shop',
  ],
  // Neither change repairs these alone.
  [
    '2x3',
    "'dc1': 3",
    workload('read: LOCAL_QUORUM, clients: [dc1]'),
    'If datacenter dc1 is lost',
    'keyspace shop without replicas in dc2, and clients in dc1 without a failover',
  ],
  ['1x2', "'dc1': 2", '', 'If any node or rack is lost', 'RF 2 of keyspace shop on only 2 nodes'],
])('%s with %s %s', (shape, factors, more, condition, cause) => {
  const snapshot = open(shape, factors, more)
  const { now, lines, weakestPoint } = runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot))
  expect(now).toBeUndefined()
  expect(lines.find(({ result }) => result === 'fails')?.condition).toBe(condition)
  expect(weakestPoint).toBe(`The weakest point is ${cause}.`)
})

test('a node that is down is the present and the cause, and the others are only a condition', () => {
  const row = (state: string, n: number): string =>
    `${state}  10.20.1.1${n}  1.2 GiB  16  100.0%  ${String(n).repeat(8)}-1111-4111-8111-111111111111  r${n}`
  const status = `#- status.txt
Datacenter: dc1
===============
Status=Up/Down
|/ State=Normal/Leaving/Joining/Moving
--  Address  Load  Tokens  Owns (effective)  Host ID  Rack
${row('UN', 1)}\n${row('DN', 2)}\n${row('UN', 3)}\n\n`
  const snapshot = open('1x3', "'dc1': 3", status)
  const { now, lines, weakestPoint } = runToCompletion(buildClusterScorecard(snapshot.clusters[0]!, snapshot))
  expect(now).toEqual({ result: 'ok', condition: 'Now, with db2 down', effect: 'requests succeed' })
  expect(lines[0]).toMatchObject({ result: 'fails', condition: 'If any node or a rack such as dc1/r1 is also lost' })
  expect(weakestPoint).toBe('The weakest point is node db2, which is down now.')
})

test('the panel and the report open on the keyspace that would fail', () => {
  const snapshot = open('1x3', "'dc1': 3", keyspace('tokens', "'dc1': 2"))
  const { answer } = runToCompletion(askWhatIf(snapshot, { cluster: snapshot.clusters[0]!.name, lose: [] }))
  expect(answer!.keyspaces[0]!.names).toEqual(['shop'])
  expect(selectResult(answer!, undefined)!.keyspace.names).toEqual(['tokens'])
  expect(selectResult(answer!, { keyspace: 'shop' })!.keyspace.names).toEqual(['shop'])
})

test('simulate names the keyspaces that a failure leaves alone', async () => {
  const { files } = parseFixture(
    `#- cluster: 1x3\n#- schema.cql\n${keyspace('shop', "'dc1': 3")}${keyspace('tokens', "'dc1': 2")}`,
  )
  const { output } = await runCommand(
    ['simulate', '--lose', 'db1'],
    files.map(({ path, text }) => [path, text] as const),
  )
  expect(output).toContain('Keyspace shop is not affected.')
})
