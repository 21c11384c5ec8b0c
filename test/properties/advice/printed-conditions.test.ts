/** The printed text alone is safe to follow, by someone who never runs the plan. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { findFailureRemedies } from '../../../server/src/core/remedies/failure-remedies.ts'
import { formatStep } from '../../../server/src/core/reports/document.ts'
import { listScorecardSteps } from '../../../server/src/core/reports/failure/next-steps.ts'
import { createOffer } from '../../../server/src/core/reports/what-if/offered-remedies.ts'
import { buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { computeScorecard } from '../../../server/src/core/simulation/verdict/scorecard.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { type ClusterSpec, threeRacks } from '../../unit/remedies/cluster-spec.ts'
import { type Advice, drawnCluster, listHelps, load } from './drawn-clusters.ts'
import { carryOut, conditionPatterns } from './literal-operator.ts'

/** Lists what `check`, the scorecard and the panel say about changes of the replication. */
function listPrinted(spec: ClusterSpec, hasNodeFiles: boolean): readonly Advice[] {
  const snapshot = load(spec, hasNodeFiles)
  const subject = prepareAssessment(buildScenario(snapshot.clusters[0]!), {}, snapshot)
  const scorecard = runToCompletion(computeScorecard(subject))

  const ofRows = scorecard.rows.flatMap(row => {
    const remedies =
      row.result === 'fails' ? (findFailureRemedies(subject, row.assessment, row.kind)[0]?.remedies ?? []) : []
    const [step] = listScorecardSteps(subject, { ...scorecard, rows: [row] }, false)
    const inPanel = remedies.map(remedy => {
      const { shown, fullTitle } = createOffer([remedy])
      return { text: `${fullTitle}. ${shown.condition ?? ''}`, change: remedy.change }
    })
    return remedies[0] && !row.trafficMovesTo
      ? [{ text: formatStep(step!), change: remedies[0].change }, ...inPanel]
      : []
  })
  return [...listHelps(spec, snapshot), ...ofRows].filter(({ change }) => change.replication)
}

const local = { read: 'LOCAL_QUORUM', write: 'LOCAL_QUORUM', clients: ['dc1'] }
const oneDatacenter = { dc1: threeRacks }

/** For each kind of condition, a cluster that needs it, and whether the files show its nodes. */
const examples: Record<keyof typeof conditionPatterns, [ClusterSpec, boolean]> = {
  nodes: [{ nodes: { dc1: ['r1'] }, replication: { dc1: 1 }, workload: local }, false],
  repairFirst: [
    {
      nodes: { dc1: threeRacks, dc2: threeRacks },
      replication: 3,
      workload: { ...local, read: 'QUORUM', write: 'QUORUM' },
    },
    true,
  ],
  stepsOfOne: [{ nodes: oneDatacenter, replication: { dc1: 1 }, workload: local }, true],
  oneDatacenter: [
    {
      nodes: { dc1: threeRacks, dc2: threeRacks, dc3: threeRacks },
      replication: { dc1: 2, dc2: 2, dc3: 2 },
      workload: { ...local, clients: ['dc1', 'dc2', 'dc3'] },
      moreWorkloads: [{ read: 'QUORUM', write: 'QUORUM', clients: ['dc1'] }],
    },
    true,
  ],
  repairAfter: [{ nodes: oneDatacenter, replication: { dc1: 1 }, workload: local }, true],
  rebuild: [{ nodes: { dc1: threeRacks, dc2: threeRacks }, replication: { dc1: 3 }, workload: local }, true],
  clientsOff: [{ nodes: { dc1: threeRacks, dc2: threeRacks }, replication: { dc1: 3 }, workload: local }, true],
  switchedReads: [{ nodes: oneDatacenter, replication: { dc1: 1 }, workload: { ...local, read: 'ONE' } }, true],
  assumedReads: [{ nodes: oneDatacenter, replication: { dc1: 2 } }, true],
}

test('no allowed read misses a write that it was sure to see, and no request becomes unavailable', {
  timeout: 600_000,
}, () => {
  const property = fc.property(drawnCluster, fc.constantFrom(true, true, false), (spec, hasNodeFiles) => {
    // Without node files, only a map names the datacenters.
    fc.pre(hasNodeFiles || typeof spec.replication !== 'number')
    for (const advice of listPrinted(spec, hasNodeFiles)) expect(carryOut(spec, advice), advice.text).toEqual([])
  })
  const listed = Object.values(examples)
  fc.assert(property, {
    examples: listed,
    numRuns: listed.length + Number(process.env.RUNS ?? shareOfRuns(60)),
    endOnFailure: true,
    includeErrorInReport: true,
  })
})

test.each(Object.entries(examples))('without the condition %s, something goes wrong', (kind, [spec, hasNodeFiles]) => {
  const pattern = conditionPatterns[kind as keyof typeof conditionPatterns]
  const printed = listPrinted(spec, hasNodeFiles).filter(({ text }) => pattern.test(text))
  expect(printed).not.toEqual([])
  expect(printed.flatMap(advice => carryOut(spec, { ...advice, text: advice.text.replace(pattern, '') }))).not.toEqual(
    [],
  )
})
