/** The hover, the lens and the inlay hint of a keyspace speak of one level, and the hover leads to the remedy. */
import { expect, test } from 'vitest'
import { getCodeLenses } from '../../server/src/core/editor/code-lens.ts'
import { getCqlInlayHints } from '../../server/src/core/editor/cql/inlay-hints.ts'
import type { EditorCommand } from '../../server/src/core/editor/editor-types.ts'
import { getHover } from '../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../check.ts'
import { parseFixture } from '../fixture.ts'

function open(shape: string, replication: string, level?: string) {
  const strategy = replication.includes('replication_factor') ? 'SimpleStrategy' : 'NetworkTopologyStrategy'
  const workload = level ? `#- foretell.yaml\nworkloads:\n  - { keyspace: shop, read: ONE, write: ${level} }\n` : ''
  const schema = `CREATE KEYSPACE shop WITH replication = {'class': '${strategy}', ${replication}};`
  return buildSnapshot(parseFixture(`#- cluster: ${shape}\n#- schema.cql\n${schema}\n${workload}`))
}
const nameOffset = 'CREATE KEYSPACE s'.length

test.each([
  [
    '2x3',
    "'dc1': 2, 'dc2': 2",
    undefined,
    'LOCAL_QUORUM in dc1 and dc2: ⌊2/2⌋ + 1 = 2 of 2 replicas, so none may be down. The level is assumed.',
    'LOCAL_QUORUM needs 2 of 2',
  ],
  [
    '2x3',
    "'dc1': 3, 'dc2': 2",
    'LOCAL_QUORUM',
    'LOCAL_QUORUM in dc2: ⌊2/2⌋ + 1 = 2 of 2 replicas, so none may be down. In dc1: ⌊3/2⌋ + 1 = 2 of 3 replicas, so 1 may be down.',
    'LOCAL_QUORUM needs 2 of 2 in dc2, 2 of 3 in dc1',
  ],
  [
    '2x3',
    "'dc1': 3, 'dc2': 3",
    'QUORUM',
    'QUORUM: ⌊6/2⌋ + 1 = 4 of 6 replicas, so 2 may be down.',
    'QUORUM needs 4 of 6',
  ],
  ['1x3', "'dc1': 3", 'ALL', 'ALL: 3 of 3 replicas, so none may be down.', 'ALL needs 3 of 3'],
  [
    '1x2',
    "'dc1': 5",
    'QUORUM',
    'QUORUM: ⌊5/2⌋ + 1 = 3 of 5 replicas, but only 2 exist, so requests always fail.',
    'QUORUM needs 3 of 5',
  ],
  [
    '2x3',
    "'replication_factor': 3",
    'LOCAL_QUORUM',
    'LOCAL_QUORUM: ⌊3/2⌋ + 1 = 2 of 3 replicas, in the local datacenter, which SimpleStrategy does not ensure.',
    'LOCAL_QUORUM needs 2 of 3',
  ],
])('%s with %s at %s', (shape, replication, level, math, hint) => {
  const snapshot = open(shape, replication, level)
  const [first, table] = getHover(snapshot, 'schema.cql', nameOffset)!.markdown.split('\n\n')
  expect(first!.replace(/\*\*|\\/g, '')).toBe(math)
  expect(table).toMatch(/^\| Level \|/)
  expect(getCqlInlayHints(snapshot, 'schema.cql').map(({ text }) => text)).toEqual([hint])
  expect(getCodeLenses(snapshot, 'schema.cql')[0]!.title.split(' ')[0]).toBe(hint.split(' ')[0])
})

test.each([undefined, 'QUORUM'])('a link to the plan follows the table, wherever the finding is: %s', level => {
  const snapshot = open('1x3', "'dc1': 2", level)
  const findings = snapshot.findings.filter(({ span, goal }) => goal && span.file.path === 'schema.cql')
  const commands: EditorCommand[] = []
  const toUri = (command: EditorCommand): string => `command:${commands.push(command)}`
  const linked = getHover(snapshot, 'schema.cql', nameOffset, { findings, toUri })!.markdown
  expect(linked.split('\n\n')[2]).toMatch(/^\*\*Help:\*\* \[Raise the RF of shop to 3[^\]]*\]\(<command:\d>\)/)
  expect(commands).toContainEqual({
    name: 'foretell.openPlan',
    arguments: [expect.objectContaining({ link: expect.objectContaining({ procedure: 'change-factor' }) })],
  })
  expect(getHover(snapshot, 'schema.cql', nameOffset, { findings })!.markdown).toContain('`foretell plan change-factor')
})

test('the hover does not repeat the headlines that the editor shows', () => {
  const snapshot = open('2x3', "'dc1': 2, 'helsinki': 3")
  const findings = snapshot.findings.filter(({ span }) => span.file.path === 'schema.cql')
  expect(findings.length).toBeGreaterThan(1)
  const markdown = getHover(snapshot, 'schema.cql', nameOffset, { findings })!.markdown.replaceAll('\\', '')
  for (const { headline, rule } of findings) {
    expect(markdown).not.toContain(headline)
    expect(markdown).toContain(`(${rule})`)
  }
})
