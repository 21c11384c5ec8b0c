/** Following the first help again and again comes to an end, weakens nothing, never turns back, and buys no spare node. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { runToCompletion } from '../../../server/src/core/control-flow/task.ts'
import { buildScenario } from '../../../server/src/core/simulation/scenario/scenario.ts'
import { prepareAssessment } from '../../../server/src/core/simulation/verdict/assess-failure.ts'
import { computeScorecard } from '../../../server/src/core/simulation/verdict/scorecard.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { applyRemedy, type ClusterSpec, listWorkloads, threeRacks } from '../../unit/remedies/cluster-spec.ts'
import { drawnCluster, listHelps, load } from './drawn-clusters.ts'

function inspect(spec: ClusterSpec) {
  const snapshot = load(spec)
  const { rows } = runToCompletion(
    computeScorecard(prepareAssessment(buildScenario(snapshot.clusters[0]!), {}, snapshot)),
  )
  const listKinds = (result: string) => rows.flatMap(row => (row.result === result ? row.kind : []))
  return {
    help: listHelps(spec, snapshot).find(({ severity }) => severity !== 'info'),
    survived: listKinds('ok'),
    fatal: listKinds('fails'),
    rules: snapshot.findings.map(({ rule }) => rule),
  }
}

/** How many nodes of a datacenter may be down for its quorum. */
function countSpare({ nodes, replication }: ClusterSpec, name: string): number {
  const rf = Object(replication)[name] ?? 0
  return Math.min(rf, nodes[name]?.length ?? 0) - Math.floor(rf / 2) - 1
}

/** The usual design has three nodes in a datacenter, in three racks of the same size. */
function countUsualNodes(racks: readonly string[] = []): number {
  const sizes = [...new Set(racks)].map(name => racks.filter(rack => rack === name).length)
  const missingRacks = sizes.length === 2 ? Math.max(...sizes) : 0
  return Math.max(3, racks.length + missingRacks)
}

function followHelps(start: ClusterSpec): readonly ClusterSpec[] {
  const [states, texts] = [[start], [] as string[]]
  for (let current = inspect(start); current.help; ) {
    const [before, { change, text }] = [states.at(-1)!, current.help]
    const after = applyRemedy(before, change)
    const next = inspect(after)
    texts.push(text)
    expect(states, texts.join('\n')).not.toContainEqual(after)
    expect(states.push(after), texts.join('\n')).toBeLessThanOrEqual(10)

    for (const [name, racks] of Object.entries(after.nodes))
      expect(racks.length, texts.join('\n')).toBeLessThanOrEqual(
        name in start.nodes ? countUsualNodes(start.nodes[name]) : 0,
      )

    expect(
      next.fatal.filter(kind => current.survived.includes(kind)),
      texts.join('\n'),
    ).toEqual([])
    for (const name of Object.keys(Object(before.replication)))
      expect(countSpare(after, name), texts.join('\n')).toBeGreaterThanOrEqual(countSpare(before, name))
    current = next
  }

  // No factor goes both down and up, and no level returns.
  for (const name of Object.keys(start.nodes)) {
    const rfs = states.flatMap(({ replication }) => Object(replication)[name] ?? [])
    const directions = rfs.slice(1).map((rf, index) => Math.sign(rf - rfs[index]))
    expect(directions.includes(1) && directions.includes(-1), texts.join('\n')).toBe(false)
  }
  for (const index of listWorkloads(start).keys())
    for (const kind of ['read', 'write'] as const) {
      const levels = states
        .map(spec => listWorkloads(spec)[index]![kind])
        .filter((level, i, all) => level !== all[i - 1])
      expect(new Set(levels).size, texts.join('\n')).toBe(levels.length)
    }
  return states
}

test('no step lowers what the cluster tolerates, buys a needless node, or is undone later', {
  timeout: 600_000,
}, () => {
  const property = fc.property(drawnCluster, spec => {
    followHelps(spec)
  })
  fc.assert(property, {
    numRuns: Number(process.env.RUNS ?? shareOfRuns(40)),
    endOnFailure: true,
    includeErrorInReport: true,
  })
})

test('RF 3 on two nodes ends with a third node', () => {
  const [, end, further] = followHelps({ nodes: { dc1: ['r1', 'r2'] }, replication: { dc1: 3 } })
  expect([end!.nodes, end!.replication, further]).toEqual([{ dc1: threeRacks }, { dc1: 3 }, undefined])
})

test('the first node of a datacenter gets racks like those of the others', () => {
  const end = followHelps({ nodes: { dc1: threeRacks, dc2: ['r1'] }, replication: { dc1: 3, dc2: 3 } }).at(-1)!
  expect(end.nodes.dc2).toEqual(threeRacks)
  expect(inspect(end).rules.filter(rule => rule.startsWith('topology/'))).toEqual([])
})

test('SimpleStrategy with RF 1 becomes a right map in one step', () => {
  const [, end, further] = followHelps({ nodes: { dc1: threeRacks, dc2: threeRacks }, replication: 1 })
  expect([end!.replication, further]).toEqual([{ dc1: 3, dc2: 3 }, undefined])
})

test('RF 5 on three nodes is lowered, which loses no copy', () => {
  const [, end] = followHelps({ nodes: { dc1: threeRacks }, replication: { dc1: 5 } })
  expect([end!.nodes, end!.replication]).toEqual([{ dc1: threeRacks }, { dc1: 3 }])
})
