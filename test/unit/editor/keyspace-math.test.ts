/** The hover and the lens of a keyspace speak of one level, and the hover leads to the remedy. */

import { expect, test } from 'vitest'
import type { EditorCommand } from '../../../server/src/core/editor/editor-types.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { findRuleById } from '../../../server/src/core/help/rule-page.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { buildSnapshot } from '../../support/check.ts'
import { getCodeLenses } from '../../support/code-lenses.ts'
import { parseFixture } from '../../support/fixture.ts'

function open(shape: string, replication: string, level?: string) {
  const strategy = replication.includes('replication_factor') ? 'SimpleStrategy' : 'NetworkTopologyStrategy'
  const workload = level ? `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: ONE, write: ${level} }\n` : ''
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': '${strategy}', ${replication}};`
  return buildSnapshot(parseFixture(`#- cluster: ${shape}\n#- schema.cql\n${schema}\n${workload}`))
}
const nameOffset = 'CREATE KEYSPACE s'.length

const show = (snapshot: Snapshot): string =>
  [
    getCodeLenses(snapshot, 'schema.cql')[0]?.title,
    getHover(snapshot, 'schema.cql', nameOffset, { known: 'model' })!.markdown,
  ]
    .join('\n')
    .replace(/\*\*|\\/g, '')
    .replace(/ *\n+/g, '\n')

test('RF 2 spares no node', () => {
  expect(show(open('2x3', "'dc1': 2, 'dc2': 2"))).toMatchInlineSnapshot(`
    "LOCAL_QUORUM fails with one node down
    LOCAL_QUORUM needs a majority of the 2 replicas in its datacenter: ⌊2/2⌋ + 1 = 2. Without node db1, only 1 is left.
    | Level | Needs | Nodes may fail | Node db1 down |
    | --- | --- | --- | --- |
    | LOCAL_QUORUM (assumed) | 2 of 2 | 0 | ●○ fails |
    At LOCAL_QUORUM, reads see the latest write only within one datacenter, where 2 replicas read + 2 written is more than 2."
  `)
})

test.each(['replication', 'NetworkTopologyStrategy'])('the hover of %s has the math of each factor', word => {
  const snapshot = open('2x3', "'dc1': 3, 'dc2': 2")
  const { text } = snapshot.parsed.get('schema.cql')!.file
  const hover = (offset: number) => getHover(snapshot, 'schema.cql', offset, { known: 'model' })!.markdown

  const shown = hover(text.indexOf(word) + 1)
  expect(shown).toContain('⌊3/2⌋ + 1 = 2')
  expect(shown).toContain('⌊2/2⌋ + 1 = 2')
})

test('the datacenter with fewer replicas comes first', () => {
  expect(show(open('2x3', "'dc1': 3, 'dc2': 2", 'LOCAL_QUORUM'))).toMatchInlineSnapshot(`
    "LOCAL_QUORUM fails with one node down in dc2
    LOCAL_QUORUM needs a majority of the 2 replicas in dc2: ⌊2/2⌋ + 1 = 2. Without node db4, only 1 is left. In dc1, it needs 2 of 3.
    | Level | Needs | Nodes may fail | Node db4 down |
    | --- | --- | --- | --- |
    | LOCAL_QUORUM (yours) | 2 of 2 in dc2 | 0 | ●○ fails |
    | ONE (yours) | 1 of 5 | 4 | ●●●●○ works |
    ONE reads may miss the latest LOCAL_QUORUM write, because 1 replica read + 2 written in dc1 is not more than 5."
  `)
})

test('QUORUM needs both of two datacenters', () => {
  expect(show(open('2x3', "'dc1': 3, 'dc2': 3", 'QUORUM'))).toMatchInlineSnapshot(`
    "QUORUM fails if a datacenter is lost
    QUORUM needs a majority of the 6 replicas: ⌊6/2⌋ + 1 = 4. Without datacenter dc1, only 3 are left.
    | Level | Needs | Nodes may fail | Datacenter dc1 down |
    | --- | --- | --- | --- |
    | QUORUM (yours) | 4 of 6 | 2 | ●●●○○○ fails |
    | ONE (yours) | 1 of 6 | 5 | ●●●○○○ works if its traffic moves |
    ONE reads may miss the latest QUORUM write, because 1 replica read + 4 written is not more than 6."
  `)
})

test('RF 5 spares two nodes', () => {
  expect(show(open('1x5', "'dc1': 5"))).toMatchInlineSnapshot(`
    "LOCAL_QUORUM tolerates 2 nodes down, or a lost rack
    LOCAL_QUORUM needs a majority of the 5 replicas: ⌊5/2⌋ + 1 = 3.
    | Level | Needs | Nodes may fail | Node db1 down |
    | --- | --- | --- | --- |
    | LOCAL_QUORUM (assumed) | 3 of 5 | 2 | ●●●●○ works |
    | LOCAL_ONE | 1 of 5 | 4 | ●●●●○ works |
    | ALL | 5 of 5 | 0 | ●●●●○ fails |
    At LOCAL_QUORUM, reads see the latest write, because 3 replicas read + 3 written is more than 5."
  `)
})

test('a write at ALL is seen by any read', () => {
  expect(show(open('1x3', "'dc1': 3", 'ALL'))).toMatchInlineSnapshot(`
    "ALL fails with one node down
    ALL needs all 3 replicas. Without node db1, only 2 are left.
    | Level | Needs | Nodes may fail | Node db1 down |
    | --- | --- | --- | --- |
    | ALL (yours) | 3 of 3 | 0 | ●●○ fails |
    | ONE (yours) | 1 of 3 | 2 | ●●○ works |
    ONE reads see the latest ALL write, because 1 replica read + 3 written is more than 3."
  `)
})

test('every datacenter says which of its replicas have no node', () => {
  const text = show(open('2x2', "'dc1': 5, 'dc2': 3", 'LOCAL_QUORUM'))
  expect(text).toContain('In dc2, it needs 2 of 3, but only 2 exist.')
})

test('replicas without a node do not count', () => {
  expect(show(open('1x2', "'dc1': 5", 'QUORUM'))).toMatchInlineSnapshot(`
    "QUORUM fails even with all nodes up
    QUORUM needs a majority of the 5 replicas: ⌊5/2⌋ + 1 = 3, but only 2 exist.
    | Level | Needs | Nodes may fail | Now |
    | --- | --- | --- | --- |
    | QUORUM (yours) | 3 of 5 | 0, because only 2 replicas exist | ●●○○○ fails |
    | ONE (yours) | 1 of 5 | 1, because only 2 replicas exist | ●●○○○ works |
    ONE reads may miss the latest QUORUM write, because 1 replica read + 3 written is not more than 5."
  `)
})

test('SimpleStrategy ensures no local replicas', () => {
  expect(show(open('2x3', "'replication_factor': 3", 'LOCAL_QUORUM'))).toMatchInlineSnapshot(`
    "LOCAL_QUORUM fails in dc1 even with all nodes up
    LOCAL_QUORUM needs a majority of the 3 replicas: ⌊3/2⌋ + 1 = 2, in its datacenter, where SimpleStrategy may put fewer.
    | Level | Needs | Nodes may fail | Now |
    | --- | --- | --- | --- |
    | LOCAL_QUORUM (yours) | 2 of 3 | 0, because of SimpleStrategy (replicas allow 1) | ○○○ fails |
    | ONE (yours) | 1 of 3 | 2 | ●●● works |
    ONE reads may miss the latest LOCAL_QUORUM write, because 1 replica read + 2 written is not more than 3."
  `)
})

function openWorkloads(...workloads: readonly string[]): Snapshot {
  const schema = "CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};"
  const entries = workloads.map(fields => `  - { keyspace: shop, ${fields} }\n`).join('')
  return buildSnapshot(
    parseFixture(`#- cluster: 2x3\n#- schema.cql\n${schema}\n#- foretell.yaml\nworkloads:\n${entries}`),
  )
}

test('every level that fails keeps its row, and a click loses the remote datacenter', () => {
  const snapshot = openWorkloads(
    'read: LOCAL_ONE, write: QUORUM, serial: SERIAL, clients: [dc1]',
    'write: EACH_QUORUM, clients: [dc1]',
  )
  for (const level of ['QUORUM', 'SERIAL', 'EACH_QUORUM'])
    expect(show(snapshot)).toMatch(new RegExp(`\\| ${level} .*○○○ fails`))
  expect(getCodeLenses(snapshot, 'schema.cql')[0]!.command!.arguments).toMatchObject([{ lose: ['dc:dc2'] }])
})

test('only an application in both datacenters can move its traffic', () => {
  const showFor = (clients: string): string =>
    show(openWorkloads(`read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [${clients}]`))
  expect(showFor('dc1, dc2')).toMatch(/or a lost rack\n.*works if its traffic moves/)
  expect(showFor('dc1')).toContain('LOCAL_QUORUM fails without datacenter dc1 (no failover)')
})

test.each([
  ['QUORUM', 'QUORUM', 'see the latest write, because 4 replicas read + 4 written is more than 6.'],
  [
    'LOCAL_QUORUM',
    'EACH_QUORUM',
    'see the latest EACH_QUORUM write, because 2 replicas read + 2 written is more than 3.',
  ],
  [
    'LOCAL_QUORUM',
    'QUORUM',
    'may miss the latest QUORUM write, because 2 replicas read + 4 written is not more than 6.',
  ],
  ['ALL', 'ANY', 'may miss the latest ANY write, because 6 replicas read + 0 written is not more than 6.'],
])('reads at %s after a write at %s', (read, write, sentence) => {
  const snapshot = openWorkloads(`read: ${read}, write: ${write}, clients: [dc1]`)
  expect(show(snapshot)).toContain(sentence)
  expect(snapshot.findings.some(({ rule }) => rule === 'consistency/read-may-miss-write')).toBe(
    sentence.startsWith('may'),
  )
})

test.each([undefined, 'QUORUM'])(
  'a link to the plan stands beside the calculation, wherever the finding is: %s',
  level => {
    const snapshot = open('1x3', "'dc1': 2", level)
    const findings = snapshot.findings.filter(({ span, goal }) => goal && span.file.path === 'schema.cql')
    const commands: EditorCommand[] = []
    const toUri = (command: EditorCommand): string => `command:${commands.push(command)}`
    const linked = getHover(snapshot, 'schema.cql', nameOffset, { findings, toUri })!.markdown
    expect(linked.split('\n\n').at(findings.length > 0 ? 0 : -2)).toMatch(
      /^\*\*Help:\*\* \[(?:R|Use QUORUM for reads from shop, then r)aise the RF of shop to 3\]\(<command:\d>\)\. New replicas are empty, so after the change, run `nodetool repair -full shop`/,
    )
    expect(commands).toContainEqual({
      name: 'foretell.openPlan',
      arguments: [expect.objectContaining({ link: expect.objectContaining({ procedure: 'change-factor' }) })],
    })
    expect(getHover(snapshot, 'schema.cql', nameOffset, { findings })!.markdown).toContain(
      '`foretell plan change-factor',
    )
  },
)

test('the hover does not repeat the headlines that the editor shows', () => {
  const snapshot = open('2x3', "'dc1': 2")
  const findings = snapshot.findings.filter(({ span }) => span.file.path === 'schema.cql')
  expect(findings.length).toBeGreaterThan(1)
  const markdown = getHover(snapshot, 'schema.cql', nameOffset, { findings })!.markdown.replaceAll('\\', '')
  for (const { headline, rule } of findings) {
    expect(markdown).not.toContain(headline)
    expect(markdown).toContain(`(${findRuleById(rule)!.title})`)
  }
})

test('says that the level is only the default of a variable', () => {
  const fixture = `#- cluster: 1x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3};
#- api/src/main/resources/application.properties
spring.cassandra.contact-points=10.20.1.11
spring.cassandra.local-datacenter=dc1
spring.cassandra.keyspace-name=shop
spring.cassandra.request.consistency=\${LEVEL:quorum}
`
  expect(show(buildSnapshot(parseFixture(fixture)))).toMatch(/assumed to use consistency level QUORUM, but .*LEVEL/)
})
