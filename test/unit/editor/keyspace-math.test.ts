/** The hover, the lens and the inlay hint of a keyspace speak of one level, and the hover leads to the remedy. */
import { expect, test } from 'vitest'
import { getCodeLenses } from '../../../server/src/core/editor/code-lens.ts'
import { getCqlInlayHints } from '../../../server/src/core/editor/cql/inlay-hints.ts'
import type { EditorCommand } from '../../../server/src/core/editor/editor-types.ts'
import { getHover } from '../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../support/check.ts'
import { parseFixture } from '../../support/fixture.ts'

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
    'Each row has 2 replicas (copies) in each datacenter. LOCAL_QUORUM needs a majority, 2, so no node may be down. A majority is ⌊2/2⌋ + 1 = 2. The level is assumed.',
    'LOCAL_QUORUM needs 2 of 2',
  ],
  [
    '2x3',
    "'dc1': 3, 'dc2': 2",
    'LOCAL_QUORUM',
    'Each row has 3 replicas (copies) in dc1, and 2 in dc2. LOCAL_QUORUM needs a majority in dc2, 2, so no node may be down. It needs a majority in dc1, 2, so 1 node may be down. A majority is ⌊2/2⌋ + 1 = 2, or ⌊3/2⌋ + 1 = 2.',
    'LOCAL_QUORUM needs 2 of 2 in dc2, 2 of 3 in dc1',
  ],
  [
    '2x3',
    "'dc1': 3, 'dc2': 3",
    'QUORUM',
    'Each row has 3 replicas (copies) in each datacenter. QUORUM needs a majority of all 6, which is 4, so 2 nodes may be down. A majority is ⌊6/2⌋ + 1 = 4.',
    'QUORUM needs 4 of 6',
  ],
  [
    '1x3',
    "'dc1': 3",
    'ALL',
    'Each row has 3 replicas (copies). ALL needs all 3, so no node may be down.',
    'ALL needs 3 of 3',
  ],
  [
    '1x2',
    "'dc1': 5",
    'QUORUM',
    'Each row has 5 replicas (copies). QUORUM needs a majority, 3, but only 2 exist, so requests always fail. A majority is ⌊5/2⌋ + 1 = 3.',
    'QUORUM needs 3 of 5',
  ],
  [
    '2x3',
    "'replication_factor': 3",
    'LOCAL_QUORUM',
    'Each row has 3 replicas (copies) in total, in any datacenter. LOCAL_QUORUM needs a majority, 2, in the local datacenter, which SimpleStrategy does not ensure. A majority is ⌊3/2⌋ + 1 = 2.',
    'LOCAL_QUORUM needs 2 of 3',
  ],
])('%s with %s at %s', (shape, replication, level, math, hint) => {
  const snapshot = open(shape, replication, level)
  const paragraphs = getHover(snapshot, 'schema.cql', nameOffset)!.markdown.split('\n\n')
  expect(paragraphs[0]!.replace(/\*\*|\\/g, '').replace('  \n', ' ')).toBe(math)
  expect(paragraphs.at(-1)).toMatch(/^\| Level \|/)
  expect(getCqlInlayHints(snapshot, 'schema.cql').map(({ text }) => text)).toEqual([hint])
  expect(getCodeLenses(snapshot, 'schema.cql')[0]!.title.split(' ')[0]).toBe(hint.split(' ')[0])
})

test.each([undefined, 'QUORUM'])('a link to the plan follows the calculation, wherever the finding is: %s', level => {
  const snapshot = open('1x3', "'dc1': 2", level)
  const findings = snapshot.findings.filter(({ span, goal }) => goal && span.file.path === 'schema.cql')
  const commands: EditorCommand[] = []
  const toUri = (command: EditorCommand): string => `command:${commands.push(command)}`
  const linked = getHover(snapshot, 'schema.cql', nameOffset, { findings, toUri })!.markdown
  expect(linked.split('\n\n')[1]).toMatch(/^\*\*Help:\*\* \[Raise the RF of shop to 3[^\]]*\]\(<command:\d>\)/)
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
