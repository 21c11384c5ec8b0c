/** Tests that the footer of `diff` has one line for each cause. */
import { expect, test } from 'vitest'
import { renderChangeMarkdown } from '../../../server/src/core/change-review/change-markdown.ts'
import { describeToleranceByCause } from '../../../server/src/core/reports/resilience/tolerance-changes.ts'
import { reviewFixture } from './review-fixture.ts'

const writeSchema = (shop: string, logs = "'dc1': 3, 'dc2': 3") => `#- schema.cql
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', ${shop}};
CREATE KEYSPACE logs WITH replication = {'class': 'NetworkTopologyStrategy', ${logs}};
`
const base = `#- cluster: 2x3
#- foretell.yaml
workloads:
  - { keyspace: shop, read: LOCAL_QUORUM, write: LOCAL_ONE, clients: [dc1, dc2] }
  - { keyspace: logs, read: LOCAL_QUORUM, write: LOCAL_QUORUM, clients: [dc1, dc2] }
assertions:
  - shop survives any 1 node
  - shop survives any 1 rack
${writeSchema("'dc1': 3, 'dc2': 3")}#- edit
`

function listLines(edit: string): readonly string[] {
  const { resilience, changes } = reviewFixture(base + edit).report
  return describeToleranceByCause(resilience, changes).map(({ text }) => text)
}

test('a lower RF is one line, which starts with its worst result', () => {
  const edit = writeSchema("'dc1': 3, 'dc2': 2")
  const line =
    'LOCAL_QUORUM on keyspace `shop` will tolerate 0 node or rack failures instead of 1, for clients in dc2. Some requests at LOCAL_ONE will also tolerate fewer failures.'
  expect(listLines(edit)).toEqual([line])

  const markdown = renderChangeMarkdown(reviewFixture(base + edit).report, path => path)
  expect(markdown.split('\n').filter(row => row.includes('instead of 1, for clients'))).toHaveLength(1)
})

test('a removed node is one line for all keyspaces', () => {
  expect(listLines('#- removed: dc2/db6\n')).toEqual([expect.stringMatching(/`shop`.*`logs`|`logs`.*`shop`/)])
})

test('two different edits of replications are two lines, with requests that never work first', () => {
  expect(listLines(writeSchema("'dc1': 3, 'dc2': 2", "'dc1': 3"))).toEqual([
    'LOCAL_QUORUM on keyspace `logs` will fail for clients in dc2, even with all nodes up.',
    expect.stringContaining('keyspace `shop` will tolerate 0'),
  ])
})
