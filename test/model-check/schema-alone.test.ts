/**
 * Draws clusters, and removes their node files. An OK or a FAIL of the schema alone must never contradict the answer
 * for the real nodes, however many there are.
 */
import { expect, test } from 'vitest'
import { completeCluster } from '../../server/src/core/model/cluster/complete-cluster.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience/resilience-report.ts'
import { getOutcomeKey } from '../../server/src/core/simulation/assessment/simulated-failure.ts'
import { getCutSize } from '../../server/src/core/simulation/tolerance/tolerance-rows.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'
import { createSnapshot } from './query-foretell.ts'
import { generateApplication, renderApplication } from './random-application.ts'

const seeds = Array.from(
  { length: shareOfRuns(80, sparse) },
  (_, index) => Number(process.env.SEED ?? 1) * 1000 + index,
)

/** A healthy cluster has no broken tunnel, and its logins work. Every other one has a second, weaker keyspace. */
function draw(seed: number) {
  const drawn = generateApplication(seed)
  const [shop] = drawn.cluster.keyspaces
  const options = Object.fromEntries(
    Object.entries(shop!.options).map(([site, rf]) => [site, `${Math.max(1, Number(rf) - 1)}`]),
  )
  const keyspaces = [shop!, ...(seed % 2 === 0 ? [{ ...shop!, name: 'carts', options }] : [])]
  const cluster = { ...drawn.cluster, keyspaces, interfaces: [] }
  const all = renderApplication({ ...drawn, cluster, roles: 'none', hasZones: false })
  // Without the workload, the default requests apply.
  const files = all.filter(({ path }) => path !== 'foretell.yaml' || seed % 3 > 0)
  const real = createSnapshot(files)
  const assumed = createSnapshot(files.filter(({ path }) => !path.startsWith('hosts/')))
  return { real, assumed, sites: Object.keys(options) }
}

/** Names the same failure in either workspace: `east/1` is the second node of that datacenter. */
function toTargets(snapshot: Snapshot, failure: readonly string[]): readonly (string | undefined)[] {
  const { datacenters } = completeCluster(snapshot.clusters[0]!)
  return failure.map(part => {
    if (part.includes(':')) return part
    const [site, index] = part.split('/')
    const node = datacenters.find(({ name }) => name === site)?.nodes[Number(index)]
    return node && `node:${node.name}`
  })
}

function listFailures(sites: readonly string[]): readonly (readonly string[])[] {
  const nodes = sites.flatMap(site => [0, 1].map(index => `${site}/${index}`))
  const units = [...nodes, ...sites.map(site => `dc:${site}`), ...(sites.length > 1 ? ['link:east/west'] : [])]
  const pairs = units.flatMap((a, index) => units.slice(index + 1).map(b => [a, b]))
  return [[], ...units.map(unit => [unit]), ...pairs, ['east/0', 'east/1', 'east/2']]
}

const toVerdict = { survives: 'ok', partial: 'fails', fails: 'fails', unknown: 'unknown' } as const

function expectNoContradiction(assumed: string, real: string, label: string): void {
  if (assumed !== 'unknown' && real !== 'unknown') expect(assumed, label).toBe(real)
}

// The first two have a single node in a datacenter, which must not be taken for its only coordinator.
test.each([1010, 1099, ...seeds.filter(seed => seed !== 1010)])(
  'simulate on a schema alone agrees with the real cluster for seed %i',
  seed => {
    const { real, assumed, sites } = draw(seed)
    for (const failure of listFailures(sites)) {
      const targets = [assumed, real].map(snapshot => toTargets(snapshot, failure))
      if (targets.flat().includes(undefined)) continue
      const [sketch, cluster] = [assumed, real].map(
        (snapshot, index) =>
          unwrap(
            buildFailureReport(snapshot, {
              lose: targets[index] as string[],
              allUp: true,
              failOnOutage: true,
              operation: ['read', 'write'],
            }),
          ).report,
      )
      expect(sketch!.gate!.passed).toBe(false)
      const [own, other] = [sketch!.clusters[0]!, cluster!.clusters[0]!]
      expectNoContradiction(own.result, other.result, `${failure}: ${own.headline} ${other.headline}`)
      const outcomes = new Map(other.outcomes.map(outcome => [getOutcomeKey(outcome), outcome]))
      for (const outcome of own.outcomes) {
        const { verdict } = outcomes.get(getOutcomeKey(outcome))!
        const label = `${failure}: ${getOutcomeKey(outcome)}`
        expectNoContradiction(toVerdict[outcome.verdict], toVerdict[verdict], label)
        if (outcome.verdict === 'fails') expect(verdict, label).toBe('fails')
        expect([0, 1, null], label).toContain(outcome.ring.fraction)
      }
    }
  },
)

test.each(seeds)('resilience on a schema alone agrees with the real cluster for seed %i', seed => {
  const { real, assumed } = draw(seed)
  const [own, other] = [assumed, real].map(snapshot => unwrap(buildResilienceReport(snapshot, {})).report.clusters[0]!)
  expect(own!.scorecard.map(({ failure }) => failure)).not.toContain('rack')
  for (const { failure, result } of own!.scorecard)
    expectNoContradiction(result, other!.scorecard.find(row => row.failure === failure)!.result, failure)
  const rows = new Map(other!.rows.map(row => [getOutcomeKey(row), row.smallestFatal.nodes]))
  for (const row of own!.rows) {
    const { size, basis } = rows.get(getOutcomeKey(row))!
    if (size !== null && basis === 'exact' && row.smallestFatal.nodes.size !== null)
      expect(getCutSize(row.smallestFatal.nodes), getOutcomeKey(row)).toBeLessThanOrEqual(size)
  }
})

test('the schema alone decides most single failures', () => {
  const results = seeds.flatMap(
    seed => unwrap(buildResilienceReport(draw(seed).assumed, {})).report.clusters[0]!.scorecard,
  )
  expect(results.filter(({ result }) => result !== 'unknown').length).toBeGreaterThan(results.length * 0.7)
})
