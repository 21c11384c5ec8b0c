/**
 * For random applications with failover, roles, views and meshes, every surface gives the answer of the scorecard. So
 * it does if the cluster is only partly known, or if nodes are down, joining or leaving.
 */
import { expect, test } from 'vitest'
import { settleAssertion } from '../../server/src/core/assertions/evaluate-assertion.ts'
import type { ResilienceChange } from '../../server/src/core/changes/resilience-changes.ts'
import { runToCompletion } from '../../server/src/core/control-flow/task.ts'
import { completeKeyspace } from '../../server/src/core/model/cluster/complete-cluster.ts'
import { parseAssertion } from '../../server/src/core/project-config/assertion.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience/resilience-report.ts'
import { computeSingleFailureTolerance } from '../../server/src/core/simulation/tolerance/keyspace-survival.ts'
import { getRestartPlan } from '../../server/src/core/simulation/verdict/restart-plan.ts'
import { runClusterRules, runKeyspaceRules } from '../../server/src/core/workspace/checks/check-subjects.ts'
import { findKeyspaceLens, toleratesNode } from '../support/keyspace-lens.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'
import { runCommand } from '../unit/cli/run-command.ts'
import { buildReferenceModel, type FailedUnit } from './model-failure.ts'
import { createSnapshot } from './query-foretell.ts'
import { type Application, generateApplication, renderApplication, succeedsInModel } from './random-application.ts'
import { generateClusterState, listTargets, renderClusterState, succeedsInState } from './random-state.ts'
import type { SpecFile } from './render-files.ts'

const seeds = Array.from(
  { length: shareOfRuns(180, sparse) },
  (_, index) => Number(process.env.SEED ?? 1) * 1000 + index,
)

function load(application: Application, files: readonly SpecFile[] = renderApplication(application)) {
  const snapshot = createSnapshot(files)
  const resilience = unwrap(buildResilienceReport(snapshot, {})).report.clusters[0]!
  const assert = (failure: string) => {
    const assertion = parseAssertion({ value: `shop survives ${failure}`, span: snapshot.nodes[0]!.span })
    if (assertion.kind === 'unreadable') throw new Error(failure)
    const { kind } = settleAssertion(snapshot.clusters[0]!, assertion, snapshot)
    return { holds: 'ok', failed: 'fails', undecidable: 'unknown' }[kind as string]
  }
  return { snapshot, resilience, assert, node: resilience.scorecard[0]!.result }
}

async function run(command: string, revisions: Record<string, Application>) {
  const files = Object.entries(revisions).flatMap(([folder, application]) =>
    renderApplication(application).map(({ path, text }) => [folder + path, text] as const),
  )
  return JSON.parse((await runCommand([...command.split(' '), '--format', 'json'], files)).output)
}

test.each(seeds)('assertions agree with the scorecard and with brute force for seed %i', seed => {
  const application = generateApplication(seed)
  const { cluster, roles, hasView, level } = application
  const { resilience, assert } = load(application)

  // Only a mesh is drawn with mistakes. Beside a fault, an answer may be OK, but no assertion holds.
  const hasFault = resilience.faults !== undefined
  for (const { failure, result } of resilience.scorecard)
    expect(assert(`any 1 ${failure}`), failure).toBe(hasFault && result === 'ok' ? 'unknown' : result)
  if (cluster.interfaces.length > 0) return
  expect(resilience.faults).toBeUndefined()

  const model = buildReferenceModel(cluster)
  const row = resilience.rows.find(
    row => `${row.keyspace} ${row.operation} ${row.level} ${row.clientDatacenter}` === `shop write ${level} east`,
  )!
  for (const unit of ['node', 'rack', 'datacenter'] as const) {
    const units = model.units[unit].map((name): FailedUnit => ({ unit, name }))
    const pairs = units.flatMap((a, index) => units.slice(index).map(b => [a, b]))
    for (const [count, failures] of [
      [1, units.map(one => [one])],
      [2, pairs],
    ] as const) {
      const survives = (partitions: number) =>
        [[], ...failures].every(down => succeedsInModel(application, model, down, partitions))
      const result = assert(`any ${count} ${unit}s`)
      const label = `${count} ${unit}: ${result}`
      if (result === 'ok' || (unit !== 'datacenter' && row.tolerates[`${unit}s`] >= count))
        expect(survives(2), label).toBe(true)
      if (result === 'fails' && cluster.tokensKnown) expect(survives(1), label).toBe(false)
      if (cluster.tokensKnown && !hasView && (roles !== 'unknown' || !survives(1)))
        expect(result, label).not.toBe('unknown')
    }
  }
})

test.each(seeds)('rules, the editor, plans and diff agree with the scorecard for seed %i', async seed => {
  const application = generateApplication(seed)
  const { cluster, roles, level, hasView } = application
  const { snapshot, resilience, node } = load(application)
  const keyspace = snapshot.keyspaces.find(({ name }) => name === 'shop')!
  const { steps } = await run('plan rolling-restart', { '': application })
  const hover = unwrap(computeSingleFailureTolerance(keyspace)).levels.find(
    row => row.level === level && row.clientDatacenter !== 'west',
  )!
  // The others count only remote datacenters.
  for (const { failure, result } of resilience.scorecard.filter(
    row => row.failure !== 'datacenter' && row.result !== 'unknown',
  ))
    expect(hover.judge(failure)?.verdict === 'survives', failure).toBe(result === 'ok')
  const interruptions = getRestartPlan(snapshot.clusters[0]!).interruptedWorkloads
  if (node === 'unknown') return
  const tolerates = node === 'ok'
  expect(toleratesNode(findKeyspaceLens(snapshot, 'shop')?.title)).toBe(tolerates)
  expect(steps[0].after.rows.every((row: { tolerates: { nodes: number } }) => row.tolerates.nodes > 0)).toBe(tolerates)
  if (!tolerates) expect(interruptions).not.toEqual([])
  else if (roles === 'none') expect(interruptions.filter(({ needsFailover }) => !needsFailover)).toEqual([])

  const isReported = runKeyspaceRules(keyspace).some(({ rule }) => rule === 'failure/lost-with-one-node')
  const hasOneCause = roles === 'none' && !hasView && cluster.interfaces.length === 0 && cluster.nodes.length > 1
  if (tolerates || hasOneCause) expect(isReported).toBe(!tolerates)

  const [shop, ...others] = cluster.keyspaces
  const keyspaces = [{ ...shop!, options: { ...shop!.options, east: '1' } }, ...others]
  const edited = { ...application, cluster: { ...cluster, keyspaces } }
  const after = load(edited).node
  if (!tolerates || after === 'unknown') return
  const { resilience: changes } = await run('diff new --base old', { 'old/': application, 'new/': edited })
  const losses = (changes as ResilienceChange[]).filter(
    change => change.isExpected && change.unit === 'nodes' && (change.after ?? 2) < 2,
  )
  expect(losses.length > 0).toBe(after === 'fails')
})

test.each(seeds)('no assertion holds in a partly known cluster, and the surfaces agree, for seed %i', seed => {
  const drawn = generateApplication(seed)
  const application = { ...drawn, cluster: { ...drawn.cluster, interfaces: [] } }
  const files = renderApplication(application).map(({ path, text }) => ({
    path,
    text: text.replace("seeds: '", "seeds: '10.9.9.9,10.9.8.8,"),
  }))
  const { snapshot, resilience, assert, node } = load(application, files)
  const keyspace = completeKeyspace(snapshot.keyspaces.find(({ name }) => name === 'shop')!)
  const hover = unwrap(computeSingleFailureTolerance(keyspace)).levels.find(
    row => row.level === application.level && row.clientDatacenter !== 'west',
  )!
  const lens = findKeyspaceLens(snapshot, 'shop')?.title ?? ''
  const whole = load(application).resilience.scorecard
  for (const { failure, result } of resilience.scorecard) {
    expect(assert(`any 1 ${failure}`), failure).not.toBe('ok')
    if (result === 'ok') expect(whole.find(row => row.failure === failure)!.result, failure).toBe('ok')
    if (failure === 'rack' || failure === 'zone') expect(result, failure).not.toBe('ok')
    if (failure !== 'datacenter' && result !== 'unknown')
      expect(hover.judge(failure)?.verdict === 'survives', failure).toBe(result === 'ok')
  }
  expect(assert('any 1 node')).toBe(node === 'ok' ? 'unknown' : node)
  if (node !== 'unknown') expect(toleratesNode(lens), lens).toBe(node === 'ok')
})

test.each(seeds)('the surfaces agree with brute force while nodes are down, join or leave, for seed %i', seed => {
  const state = generateClusterState(seed)
  const { application, down } = state
  const { cluster, hasView, roles } = application
  const { snapshot, resilience, assert } = load(application, renderClusterState(state))
  const simulate = (lose: readonly string[]) =>
    unwrap(buildFailureReport(snapshot, { lose })).report.clusters[0]!.result
  const isAwaited = cluster.nodes.at(-1)!.datacenter === 'east' || !application.level.startsWith('LOCAL')
  const isStalled = down.includes('joiner') && isAwaited
  const isExact = cluster.tokensKnown && !hasView && roles !== 'unknown' && !isStalled
  const results = new Map<string, string>()
  for (const [target, lost] of listTargets(cluster)) {
    const result = simulate(target ? [target] : [])
    const succeeds = (partitions: number) => succeedsInState(state, [...down, ...lost], partitions)
    results.set(target, result)
    if (result === 'ok') expect(succeeds(2) && !isStalled, target).toBe(true)
    if (result === 'fails' && cluster.tokensKnown) expect(succeeds(1), target).toBe(false)
    if (isExact) expect(result, target).not.toBe('unknown')
  }
  for (const { failure, result } of resilience.scorecard.filter(row => ['node', 'rack'].includes(row.failure))) {
    const singles = [...results].flatMap(([target, single]) => (target.startsWith(`${failure}:`) ? single : []))
    expect(
      singles.every(single => single === 'ok'),
      failure,
    ).toBe(result === 'ok')
  }

  const allUp = unwrap(buildResilienceReport(snapshot, { allUp: true })).report.clusters[0]!
  for (const { failure, result } of allUp.scorecard) expect(assert(`any 1 ${failure}`), failure).toBe(result)

  const plan = getRestartPlan(snapshot.clusters[0]!)
  if (plan.interruptedWorkloads.length === 0 && results.get('') === 'ok')
    for (const batch of plan.batches) expect(simulate(batch.map(name => `node:${name}`)), `${batch}`).toBe('ok')
  const finding = runToCompletion(runClusterRules(snapshot.clusters[0]!)).find(({ rule }) => rule === 'live/nodes-down')
  expect(finding !== undefined).toBe(down.length > 0)
  if (finding?.effect === 'informs' && roles !== 'unknown') expect(plan.criticalNodes).toEqual([])
  if (finding?.effect === 'never-works') expect(results.get('')).toBe('fails')
})
