/** Tests the law for interrupted streams by the structure of plans: on every procedure, and on every deployment. */
import { describe, expect, test } from 'vitest'
import { isManagedByOperator } from '../../../../server/src/core/plans/deployed/platform.ts'
import type { Plan } from '../../../../server/src/core/plans/plan.ts'
import type { PlanStepAction } from '../../../../server/src/core/plans/procedure.ts'
import { parsePlanRequest } from '../../../../server/src/core/plans/requests/plan-request.ts'
import { checkDataSafety } from '../../../../server/src/core/plans/safety/data-safety.ts'
import { isStreaming } from '../../../../server/src/core/plans/safety/step-actions.ts'
import { unwrap } from '../../../support/unwrap.ts'
import { cassOperator } from '../../changes/workspaces.ts'
import { deployedSamples } from '../deployed/deployed-cases.ts'
import { createClusterState, loadTwoDatacenters, readSampleFiles, requirePlan } from '../plan-fixtures.ts'
import { parseFixtureFiles, planText } from '../plan-text.ts'
import { procedureCases } from '../procedures/procedure-cases.ts'
import { buildCluster } from './cluster-sketch.ts'
import { expectSafeStreams, streamingRequests } from './stream-law.ts'

const keyspaces = { shop: [3, 2], events: [0, 2], system_auth: [3, 2] }
const createCluster = (version: string) => buildCluster({ nodes: [4, 2], keyspaces, version })
const createPlan = (version: string, name: string, options: string): Plan =>
  requirePlan(name, unwrap(parsePlanRequest(options)), createCluster(version))

describe.each(['3.11', '4.1', '5.0', '6.0'])('on %s', version => {
  test.each(streamingRequests)('%s %s survives an interruption', (name, options) => {
    const plan = createPlan(version, name, options)
    expect(plan.steps.some(({ actions }) => actions.some(isStreaming))).toBe(true)
    expectSafeStreams(plan)
  })
})

test.each(procedureCases)(
  'every stream and restart of $name has a Retry',
  ({ name, request, version, createStart }) => {
    expectSafeStreams(requirePlan(name, request, createStart?.() ?? loadTwoDatacenters(version)))
  },
)

describe.each(deployedSamples)('in $sample', ({ sample, options, declined }) => {
  const names = [...new Set(streamingRequests.map(([name]) => name))].filter(name => !declined[name])

  test.each(names)('%s survives an interruption', name => {
    const state = createClusterState(readSampleFiles(sample))
    const plan = requirePlan(name, unwrap(parsePlanRequest(options[name]!)), state)
    expectSafeStreams(plan)

    // The operator decommissions by itself, once the edit is applied.
    if (!isManagedByOperator(state.cluster) || !['decommission', 'remove-datacenter'].includes(name)) return
    const { actions } = plan.steps.find(({ pendingEdits }) => pendingEdits.some(({ kind }) => kind === 'remove'))!
    const applied = actions.findIndex(({ verify }) => verify?.includes('"has restarted"'))
    expect(actions[applied - 1]!.data).toEqual({ kind: 'forget-ranges', record: 'sent' })
  })
})

type Weakening = (action: PlanStepAction) => PlanStepAction | []

const withoutRetryData: Weakening = action => ({ ...action, retryData: [] })

test.each<[string, string, Weakening]>([
  ['decommission', 'A decommission skips', action => (action.purpose === 'forget-ranges' ? [] : action)],
  ['decommission', 'If you retry it: A decommission skips', withoutRetryData],
  ['add-node', 'If you retry it: A join silently skips', withoutRetryData],
  ['add-datacenter', 'If you retry it: A rebuild silently skips', withoutRetryData],
  ['remove-node', 'does not say how to go on', ({ retry: _, ...action }) => action],
  [
    'add-node',
    'The cleanup can delete writes',
    action =>
      action.data?.kind === 'bootstrap' ? { ...action, data: { ...action.data, areLogsChecked: false } } : action,
  ],
  [
    'decommission',
    'A node that is still in the ring',
    action => ({ ...action, undo: [{ kind: 'do', instruction: '', data: { kind: 'start-empty', nodes: ['a4'] } }] }),
  ],
])('without its safeguard, %s is reported: %s', (name, risk, weaken) => {
  const { start, steps } = createPlan('4.1', ...streamingRequests.find(([other]) => other === name)!)
  const weakened = steps.map(step => ({ ...step, actions: step.actions.flatMap(weaken) }))
  expect(checkDataSafety(start, weakened).join()).toContain(risk)
})

test('the texts of a join stand once for several nodes', () => {
  const text = planText(createCluster('4.1'), 'add-node', '--dc dc1 --new n1=10.20.1.8,r1 --new n2=10.20.1.9,r1')
  for (const part of ['zgrep', 'stop it as the undo', 'is still joining, stop it', 'transferred_ranges_v2'])
    expect(text.split(part), part).toHaveLength(2)
})

test.each([
  ['4.1', 1, true],
  ['4.1', 3, false],
  ['6.0', 1, false],
])('on %s at RF %i, a join warns that no repair helps: %s', (version, rf, warns) => {
  const state = buildCluster({ nodes: [3], keyspaces: { shop: [rf] }, version })
  expect(planText(state, 'add-node', '--new n1=10.20.1.9,r1').includes('cannot restore rows at RF 1')).toBe(warns)
})

test('at RF 1, an operator neither cleans up by itself nor scales down without a backup', () => {
  const state = createClusterState(parseFixtureFiles(cassOperator.replace(/'dc1': \d/, "'dc1': 1")))
  expect(planText(state, 'add-node', '--new a')).toMatch(
    /add the annotation \S+no-cleanup.* Edit .*Apply the edited.*FatClient.*passed its Verify.*"cleanup".*Remove the annotation/s,
  )
  const node = state.cluster.nodes.at(-1)!.name
  expect(planText(state, 'decommission', `--node ${node}`)).toMatch(
    /Take a backup.*TRUNCATE.* Edit .*Apply the edited/s,
  )
})

test.each([
  ['5.0', false],
  ['6.0', true],
])('on %s, the removal of a dead datacenter depends on the metadata service: %s', (version, depends) => {
  const state = buildCluster({ nodes: [3, 3], keyspaces: { shop: [3, 3] }, version })
  const text = planText(state, 'remove-datacenter', '--dc dc2 --dead')
  expect(/^\? .*majority of the cluster metadata service, which may be gone/m.test(text)).toBe(depends)
  expect(/^✓/m.test(text)).toBe(!depends)
})
