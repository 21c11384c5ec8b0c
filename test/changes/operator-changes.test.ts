/** Tests that `foretell diff` describes what K8ssandra does with an edit, instead of advising manual steps. */
import { expect, test } from 'vitest'
import { buildChangeReport } from '../../server/src/core/change-review/change-report.ts'
import { createClusterState, readSampleFiles } from '../plans/plan-fixtures.ts'

const files = readSampleFiles('k8ssandra-two-datacenters')

/** Returns the messages of the findings about added and removed nodes, after a replacement in the manifest. */
function listMembershipMessages(oldText: string, newText: string): readonly string[] {
  const edited = files.map(({ path, text }) => ({ path, text: text.replace(oldText, newText) }))
  const [before, after] = [createClusterState(files), createClusterState(edited)]
  return buildChangeReport(before.snapshot, after.snapshot, undefined)
    .added.filter(({ rule }) => rule === 'change/nodes-removed' || rule === 'change/node-joining')
    .map(({ message }) => message)
}

test.each([
  ['a smaller size', 'size: 6', 'size: 3', 'The Kubernetes operator will decommission nodes'],
  ['a larger size', 'size: 6', 'size: 9', 'The Kubernetes operator starts new nodes itself'],
  ['a renamed rack', 'name: r3', 'name: r9', 'does not allow a rack to be renamed or removed. Restore rack r3'],
  ['a removed rack', '      - name: r3\n', '', 'does not allow a rack to be renamed or removed. Restore rack r3'],
  ['a rack without new nodes', '- name: r3\n', '- name: r3\n      - name: r4\n', 'a rack without enough new nodes'],
])('%s', (_, oldText, newText, expected) => {
  const messages = listMembershipMessages(oldText, newText)
  expect(messages).not.toEqual([])
  for (const message of messages) expect(message).toContain(expected)
})
