/** Tests how a plan shows its edits, commands and summary in the terminal, in Markdown and in JSON. */

import { expect, test } from 'vitest'
import { printPlan } from '../../../../server/src/cli/terminal/print-plan.ts'
import { createTerminalLayout } from '../../../../server/src/cli/terminal/terminal-text.ts'
import { formatEditChange } from '../../../../server/src/core/plans/output/edit-description.ts'
import { listLineChanges } from '../../../../server/src/core/plans/output/line-changes.ts'
import { renderPlanMarkdown } from '../../../../server/src/core/plans/output/plan-markdown.ts'
import { buildPlanPage } from '../../../../server/src/core/plans/output/plan-page.ts'
import { buildPlanReport } from '../../../../server/src/core/plans/output/plan-report.ts'
import { describeYamlChange, listYamlChanges } from '../../../../server/src/core/plans/output/yaml-changes.ts'
import { createClusterState, loadTwoDatacenters, readSampleFiles, requirePlan } from '../plan-fixtures.ts'
import { planText } from '../plan-text.ts'

const state = loadTwoDatacenters()
const tlsPlan = requirePlan('internode-encryption', { to: 'all' }, state)
const rotation = requirePlan('rotate-key', { node: 'db3' }, state)

test('shows an edit once for all nodes that get it, in the terminal and in JSON', () => {
  const change = 'server_encryption_options.internode_encryption: none → all'
  expect(planText(state, 'internode-encryption').split(change)).toHaveLength(2)
  expect(buildPlanReport(tlsPlan).steps[1]).toMatchObject({
    edits: [{ where: expect.stringContaining('cassandra.yaml of every node'), changes: [change], manual: false }],
    actions: expect.arrayContaining([
      expect.objectContaining({ verify: expect.any(String), undo: expect.any(String) }),
    ]),
  })
})

test('shows a new file by how it differs from an existing one', () => {
  const text = planText(state, 'add-datacenter', '--dc madrid --new db7=10.20.3.11,r1')
  expect(text).toContain('Create madrid/db7/cassandra.yaml as a copy of amsterdam/db1/cassandra.yaml')
  expect(text).toContain('listen_address: 10.20.1.11 → 10.20.3.11')
  expect(text).toContain('auto_bootstrap: (not set) → false')
})

test('hides old and new secrets, but not placeholders', () => {
  const before = {
    path: 'cassandra.yaml',
    text: 'tls:\n  keystore_password: hunter2\n  truststore_password: |\n    two words\n',
  }
  const after = 'tls:\n  keystore_password: ${KEYSTORE_PASSWORD}\n  truststore_password: swordfish\n'
  expect(listYamlChanges(before, after).map(change => formatEditChange(describeYamlChange(change)))).toEqual([
    'tls.keystore_password: •••• → ${KEYSTORE_PASSWORD}',
    'tls.truststore_password: •••• → <hidden value>',
  ])
  const diff = listLineChanges(before, after, []).map(formatEditChange).join('\n')
  expect(diff).toContain('${KEYSTORE_PASSWORD}')
  expect(diff).not.toMatch(/hunter2|words|swordfish/)
})

test('points to the line of a hidden value that an edit keeps or removes', () => {
  const hook = 'PostUp = /opt/announce kopaduzimabe'
  const before = { path: 'wg0.conf', text: `[Interface]\n${hook}\nMTU = 1420\nPreDown = /opt/leave vubadokimega\n` }
  const after = `[Interface]\n${hook.replace('PostUp', 'PreUp')}\nMTU = 1420\n`
  expect(listLineChanges(before, after, []).map(formatEditChange)).toEqual([
    '- PostUp = <value at line 2:10>',
    '+ PreUp = <value at line 2:10>',
    '- PreDown = <value at line 4:11>',
  ])
})

test('never wraps or escapes a command', () => {
  const page = buildPlanPage(rotation)
  const lines = page.steps.flatMap(step => step.lines)
  const commands = lines.flatMap(({ kind, text }) => (kind === 'command' ? [text] : (text.match(/`[^`]+`/g) ?? [])))
  expect(commands.some(command => command.includes('<('))).toBe(true)
  const outputs = [renderPlanMarkdown(page), printPlan(page, createTerminalLayout({ colors: false, columns: 40 }))]
  for (const output of outputs) for (const command of commands) expect(output).toContain(command)
})

test('keeps a pipe in Markdown, in a block and in a sentence', () => {
  const lines = [
    { label: 'Run', kind: 'command', text: 'wg genkey | wg pubkey' },
    { label: 'Verify', kind: 'text', text: 'Run `ss -ltn | grep 9042`.' },
  ] as const
  const markdown = renderPlanMarkdown({ ...buildPlanPage(rotation), steps: [{ title: 'Step', lines }] })
  expect(markdown).toContain('  ```sh\n  wg genkey | wg pubkey\n  ```\n- [ ] **Verify:** Run `ss -ltn | grep 9042`.')
})

test('refers to an earlier step instead of repeating its text', () => {
  const undoTexts = buildPlanPage(tlsPlan).steps.flatMap(({ lines }) => lines.filter(({ label }) => label === 'Undo'))
  expect(undoTexts.map(({ text }) => text)).toContain('As in step 1.')
})

test('starts with the worst step, even if it is the last', () => {
  const [first, second, third] = tlsPlan.steps
  const steps = [
    { ...first!, preconditions: [{ description: 'The disk is large enough.', isMet: false }] },
    { ...second!, result: { ...second!.result, guarantee: { isMet: false, reasons: ['Reads will fail.'] } } },
    { ...third!, result: { ...third!.result, dataRisks: ['Data will be lost.'] } },
  ]
  const { summary } = buildPlanPage({ ...tlsPlan, steps })
  expect(summary.filter(({ kind }) => kind !== 'to do').map(({ text }) => text)).toEqual([
    'Step 3 puts data at risk. Data will be lost.',
    'Step 2 reduces availability. Reads will fail.',
    `A precondition of step 1 ("${first!.title}") is not met. The disk is large enough.`,
  ])
})

test('gives no all-clear for a restart with files that Cassandra already rejects', () => {
  const broken = loadTwoDatacenters('5.0', [['phi_convict_threshold', 'phi_convict_treshold']])
  expect(planText(broken, 'rolling-restart')).toMatch(
    /^✗ A precondition .* will not start again\. .*phi_convict_treshold/m,
  )
})

test('gives no all-clear if a file was not analyzed', () => {
  const files = [...readSampleFiles('two-datacenters'), { path: 'more.cql', text: 'CREATE KEYSPACE WITH;' }]
  const { summary } = buildPlanPage(requirePlan('change-mtu', { to: '1380' }, createClusterState(files)))
  expect(summary).toEqual([{ kind: 'unknown', text: expect.stringContaining('could not be verified') }])
})
