/** For random applications, the lens, the hover and the scorecard name the same weakest point, and a click shows it. */
import { expect, test } from 'vitest'
import { getHover } from '../../server/src/core/editor/hover.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience/resilience-report.ts'
import { losesOnlyOwnDatacenter } from '../../server/src/core/simulation/verdict/lost-datacenters.ts'
import { formatFailureTarget } from '../../server/src/core/simulation/wording/unit-names.ts'
import { selectWorstResults } from '../../server/src/core/simulation/wording/verdict-messages.ts'
import { findKeyspaceLens } from '../support/keyspace-lens.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'
import { buildReferenceModel, type FailedUnit } from './model-failure.ts'
import { createSnapshot } from './query-foretell.ts'
import { generateApplication, renderApplication, succeedsInModel } from './random-application.ts'
import { generateClusterState, renderClusterState } from './random-state.ts'
import type { SpecFile } from './render-files.ts'

const seeds = Array.from(
  { length: shareOfRuns(180, sparse) },
  (_, index) => Number(process.env.SEED ?? 1) * 1000 + index,
)

function compareSurfaces(files: readonly SpecFile[]): void {
  const snapshot = createSnapshot(files)
  const { title, span, command } = findKeyspaceLens(snapshot, 'shop')!
  const hover = getHover(snapshot, span.file.path, span.start + 1, { known: 'model' })!.markdown.replaceAll('\\', '')
  const { current, rows } = unwrap(buildResilienceReport(snapshot, { keyspace: 'shop' })).pages[0]!.scorecard
  const weakest = rows.find(row => row.result === 'fails' && !row.trafficMovesTo)
  const named = /(?:fails with one (?:more )?|fails without (?:one )?|fails if a )(\w+)/.exec(title)?.[1]
  expect(/fails .*(?:now|all nodes up)/.test(title), title).toBe(current.result === 'fails')
  if (current.result === 'fails') return
  expect(named, title).toBe(weakest?.kind)
  if (!weakest) return
  expect(/Without (?:one )?(\w+)/.exec(hover)?.[1], hover).toBe(named)
  if (weakest.assessment.result !== 'fails') return
  const { lose } = command!.arguments[0] as { lose: readonly string[] }
  expect(hover).toContain(`Without ${named} ${lose[0]!.split(':')[1]},`)
  expect(hover).toContain('**fails**')
  expect(unwrap(buildFailureReport(snapshot, { lose, keyspace: 'shop' })).report.clusters[0]!.result).not.toBe('ok')
  // A datacenter whose loss also breaks clients elsewhere may stand for one that only takes its own clients along.
  if (!selectWorstResults(weakest.assessment).every(losesOnlyOwnDatacenter))
    expect(lose).toEqual([formatFailureTarget(weakest.unit!)])
}

test.each(seeds)('with all nodes up, for seed %i', seed =>
  compareSurfaces(renderApplication(generateApplication(seed))),
)

test.each(seeds)('while nodes are down, join or leave, for seed %i', seed =>
  compareSurfaces(renderClusterState(generateClusterState(seed))),
)

test.each(seeds)('brute force confirms the number of nodes in the lens, for seed %i', seed => {
  const drawn = generateApplication(seed)
  const roles = drawn.roles === 'unknown' ? 'none' : drawn.roles
  const application = { ...drawn, roles, cluster: { ...drawn.cluster, interfaces: [] } }
  const { title } = findKeyspaceLens(createSnapshot(renderApplication(application)), 'shop')!
  const count = Number(/tolerates (?:at least )?(\d+)/.exec(title)?.[1] ?? -1)
  const model = buildReferenceModel(application.cluster)
  const subsets: FailedUnit[][] = [[]]
  for (const name of model.units.node) subsets.push(...subsets.map(set => set.concat({ unit: 'node', name })))
  const fatal = subsets.filter(down => down.length <= count && !succeedsInModel(application, model, down, 2))
  expect(fatal, title).toEqual([])
})
