/** Tests hovers in foretell.yaml at the cursor (`$0`). */
import { expect, test } from 'vitest'
import { getHover } from '../../../../server/src/core/editor/hover.ts'
import { buildSnapshot } from '../../../support/check.ts'
import { parseFixture } from '../../../support/fixture.ts'

const preamble = `#- cluster: 2x3
#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 3};
#- foretell.yaml
`

function hover(text: string): string | undefined {
  const fixture = parseFixture(`${preamble}${text}\n`)
  const { file, offset } = fixture.cursor!
  return getHover(buildSnapshot(fixture), file.path, offset)?.markdown
}

test.each([
  ['longest$0Outage: 6h', '**longestOutage**: duration (ms, s, m, h, d, w)\n\nThe longest outage'],
  ['network: { links: [{ between: [dc1, dc2], round$0Trip: 8ms }] }', '**roundTrip**: duration (ms, s, m, h, d, w)'],
  [
    'nodes:\n  db1:\n    mem$0ory: 64GiB',
    '**memory**: size (MiB, GiB, TiB, MB, GB, TB)\n\nThe memory (RAM) of the machine.',
  ],
  ['workloads: [{ keyspace: shop, clients: [d$0c1] }]', 'Datacenter **dc1** in cluster **prod**: 3 nodes'],
  ['workloads: [{ keyspace: sh$0op }]', 'a majority of the 3 replicas'],
  ['suppress: [{ rule: seeds/too-$0few, reason: x }]', '**'],
  ['unheard$0Of: 1', undefined],
])('%j: %j', (text, expected) => {
  const markdown = hover(text)
  if (expected === undefined) expect(markdown).toBeUndefined()
  else expect(markdown).toContain(expected)
})

test.each([
  [
    'shop LOCAL_QUORUM from dc1 survives$0 any 1 rack',
    /^\*\*Assertion passed\.\*\* It would fail with 2 racks down\. .*r\d/,
  ],
  ['shop QUORUM from dc1 survives$0 any 1 datacenter', /^\*\*Assertion failed\*\*: .*dc2/],
  [
    'shop LOCAL_QUORUM from d$0c1 survives any 1 rack',
    /^\*\*Assertion passed\.\*\* (?:.|\n)*---\n\nDatacenter \*\*dc1\*\*/,
  ],
  ['every datacenter reaches$0 every other', /^\*\*Assertion cannot be checked\*\*: .*no WireGuard file/],
])('shows the result of the assertion "%s"', (assertion, expected) => {
  expect(hover(`assertions:\n  - ${assertion}`)).toMatch(expected)
})

test('hover on a link lists the requests that cross it and their minimum latency', () => {
  const link = 'network: { links: [{ between: [dc1, dc2], round$0Trip: 80ms }] }'
  const workload = (serial: string) => `workloads: [{ keyspace: shop, serial: ${serial}, clients: [dc1] }]`
  expect(hover(`${link}\n${workload('SERIAL')}`)).toContain(
    '- SERIAL lightweight transactions of keyspace shop, clients in dc1: at least 320 ms',
  )
  expect(hover(`${link}\n${workload('LOCAL_SERIAL')}`)).toContain('No workload in foretell.yaml waits for the link')
})
