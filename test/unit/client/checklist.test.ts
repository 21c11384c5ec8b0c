/** Which lines of a step share a checkbox, and when a tick goes. */

import { expect, test } from 'vitest'
import { listTasks } from '../../../client/plan/checklist.ts'
import type { StepView } from '../../../server/src/lsp/protocol/plan-requests.ts'

const listItems = (...lines: StepView['lines']) =>
  listTasks({ title: 'Apply it', key: 'Apply it', isEditable: false, reason: '', lines })

test('the nodes of a restart share the checkbox of its first command', () => {
  const items = listItems(
    { label: 'Restart', kind: 'text', text: 'Node db1.' },
    { label: 'Restart', kind: 'text', text: 'On that node:' },
    { label: 'Restart', kind: 'command', text: 'stop' },
    { label: 'Restart', kind: 'text', text: 'Then start the node:' },
    { label: 'Restart', kind: 'command', text: 'start' },
  )
  expect(items.map(({ texts, commands }) => [...texts, ...commands])).toEqual([
    ['Node db1.', 'On that node:', 'stop'],
    ['Then start the node:', 'start'],
  ])
})

test.each(['Run', 'Restart'] as const)('a check loses its tick when its %s line gets more nodes', label => {
  const listIds = (nodes: string) =>
    listItems(
      { label: 'Verify', kind: 'text', text: 'The disks have room.' },
      { label, kind: 'text', text: `On ${nodes}:` },
      { label, kind: 'command', text: 'apply' },
      { label: 'Verify', kind: 'text', text: 'The node has the new value.' },
    ).map(({ id }) => id)

  const ticked = listIds('db1')
  expect(listIds('db1 and db2').map(id => ticked.includes(id))).toEqual([true, false, false])
})
