/** Tests that a plan can be undone and tried again, and that its headline covers what it asks of nodes and clients. */
import { expect, test } from 'vitest'
import { describeUndo } from '../../../../server/src/core/plans/output/action-wording.ts'
import type { PlanStepAction } from '../../../../server/src/core/plans/procedure.ts'
import { checkDataSafety } from '../../../../server/src/core/plans/safety/data-safety.ts'
import { hasIrreversibleAction, restoresFiles } from '../../../../server/src/core/plans/safety/step-actions.ts'
import { createClusterState, readSampleFiles, requirePlan } from '../plan-fixtures.ts'
import { planText } from '../plan-text.ts'
import { buildCluster } from './cluster-sketch.ts'

const hosts = [1, 2].map(n => ({ name: `n${n}`, address: `10.20.9.${n}`, rack: 'r1' }))

test.each([
  ['4.1', 'forget-ranges', 'silently skips'],
  ['5.0', 'forget-ranges', 'aborts'],
  ['4.1', 'decommission', 'rejects a replication of `system_auth`'],
])('on %s, the undo of add-datacenter is safe, but not without %s', (version, kind, risk) => {
  const start = buildCluster({ nodes: [3], keyspaces: { shop: [3], system_auth: [3] }, version })
  const { steps } = requirePlan('add-datacenter', { datacenter: 'dc9', hosts }, start)
  expect(checkDataSafety(start, steps).flat()).toEqual([])
  const strip = ({ undo = [], ...action }: PlanStepAction): PlanStepAction => ({
    ...action,
    undo: typeof undo === 'string' || restoresFiles(undo) ? undo : undo.filter(({ data }) => data?.kind !== kind),
  })
  const stripped = steps.map(step => ({ ...step, actions: step.actions.map(strip) }))
  expect(checkDataSafety(start, stripped).join()).toContain(risk)
})

test.each(['4.1', '5.0'])('on %s, a failed bootstrap starts again, and is not resumed', version => {
  const state = buildCluster({ nodes: [3], keyspaces: { shop: [3] }, version })
  const text = planText(state, 'add-node', '--new n1=10.20.1.9,r1')
  expect(text).toMatch(/Retry .* stop it as the undo of this step says, and start again/)
  expect(text).not.toContain('bootstrap resume')
})

test('the headline covers reads that the plan moves to ALL', () => {
  const text = planText(buildCluster({ nodes: [6], keyspaces: { shop: 3 }, racks: 3 }), 'change-strategy')
  expect(text).toMatch(/^✗ Step 2 reduces availability\. .* at ALL .* 0 node failures instead of 1/m)
})

test('a new node that would not start fails the headline', () => {
  const sample = readSampleFiles('two-datacenters').map(({ path, text }) => ({
    path,
    text:
      path.endsWith('cassandra.yaml') && !text.includes('allocate_tokens_for_local')
        ? `${text}allocate_tokens_for_local_replication_factor: 3\n`
        : text,
  }))
  const nodes = [1, 2, 3, 4].map(n => `--new n${n}=10.20.3.${n},r${2 - (n % 2)},198.51.100.7${n}`).join(' ')
  expect(planText(createClusterState(sample), 'add-datacenter', `--dc north ${nodes}`)).toMatch(/^✗ .*step 3/im)
})

test('saved output is enough to replace a node at a new address, and to remove one by its host ID', () => {
  const state = createClusterState(readSampleFiles('running-cluster'))
  expect(planText(state, 'replace-node', '--node 10.1.0.12 --to 10.1.0.32')).toContain('first_boot=10.1.0.12')
  expect(planText(state, 'remove-node', '--node 10.1.0.12')).toMatch(/nodetool removenode [\da-f-]{36}/)
})

test('an upgrade asks for an image tag that it cannot know', () => {
  const text =
    'image: { repository: bitnami/cassandra, tag: 4.1.5-debian-12-r3 }\nreplicaCount: 3\ncluster: { name: a }\n'
  const plan = planText(createClusterState([{ path: 'values.yaml', text }]), 'upgrade', '--to 5.0')
  expect(plan).toMatch(/Fill in \S*TAG/)
  expect(plan).not.toMatch(/5\.0\.\d+-debian/)
})

test('the way back to 4.1 announces its harmless error, and has a command that restores the snapshot', () => {
  const plan = planText(buildCluster({ nodes: [3], keyspaces: { shop: [3] }, version: '4.1' }), 'upgrade', '--to 5.0')
  expect(plan).toContain('"Unknown column compaction_properties" is expected')
  expect(plan).toMatch(/for s in data\/\*\/\*\/snapshots\//)
})

test('the removal of a dead datacenter announces slow statements', () => {
  const state = buildCluster({ nodes: [3, 3], keyspaces: { shop: [3, 3] } })
  expect(planText(state, 'remove-datacenter', '--dc dc2 --dead')).toContain('schema version mismatch')
})

test('checks in cqlsh have the address of a node and a login', () => {
  const state = buildCluster({ nodes: [3], keyspaces: { shop: [3], system_auth: [3] }, hasAuthentication: true })
  const nodes = '--new n1=10.20.9.1,r1 --new n2=10.20.9.2,r1 --new n3=10.20.9.3,r1'
  expect(planText(state, 'add-datacenter', `--dc dc9 ${nodes}`)).toMatch(/cqlsh 10\.20\.\d+\.\d+ -u USER -e /)
})

test.each([
  ['4.0', '4.1', [3, 3], [false, false, true]],
  ['4.0', '4.1', [3, 0], [false, true, true]],
  ['4.0', '4.1', [1, 0], [true, true, true]],
  ['4.1', '5.0', [1, 0], [false, false, false]],
])('from %s to %s at RF %j, these upgrades cannot be undone: %j', (version, to, shop, expected) => {
  const start = buildCluster({ nodes: [3, 3], keyspaces: { shop }, version })
  const upgrades = requirePlan('upgrade', { to }, start).steps.filter(({ title }) => title.startsWith('Upgrade '))
  expect(upgrades.map(({ actions }) => hasIrreversibleAction(actions))).toEqual(expected)

  for (const { actions } of upgrades)
    expect(describeUndo(actions[0]!)).toMatch(/one upgraded node at a time.*only restored nodes had is lost/)
})
