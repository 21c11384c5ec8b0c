/** Property: the findings and verdicts about a network depend neither on its folders nor on its private keys. */
import { expect, test } from 'vitest'
import { buildResilienceReport } from '../../../server/src/core/reports/resilience/resilience-report.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createSeededRandom, type SeededRandom } from '../../model-check/seeded-random.ts'
import {
  analyzeFiles,
  applyFirstFix,
  createNetwork,
  type Host,
  layouts,
  listNetworkFindings,
  mistakes,
  shapes,
  writeNetwork,
} from '../../support/gateway-networks.ts'
import { shareOfRuns, sparse } from '../../support/test-size.ts'

const firstSeed = Number(process.env.SEED ?? 1) * 1000
const layoutNames = Object.keys(layouts) as (keyof typeof layouts)[]

function summarize(snapshot: Snapshot) {
  const result = buildResilienceReport(snapshot, {})
  if (!result.ok) throw new Error(result.error)
  return {
    meshes: snapshot.meshes.length,
    findings: listNetworkFindings(snapshot).map(({ severity, rule, headline }) => `${severity} ${rule}: ${headline}`),
    rows: result.value.report.clusters[0]!.scorecard.map(({ failure, result }) => `${failure} ${result}`),
  }
}

function makeMistake(random: SeededRandom, hosts: readonly Host[]): { readonly host: Host; readonly name: string } {
  for (;;) {
    const host = random.oneOf(hosts.filter(({ peers }) => peers))
    const [name, apply] = random.oneOf(Object.entries(mistakes))
    if (apply(host, random.oneOf([...host.peers!.keys()]))) return { host, name }
  }
}

test.each(Array.from({ length: shareOfRuns(48, sparse) }, (_, index) => firstSeed + index))('network %i', seed => {
  const random = createSeededRandom(seed)
  const options = {
    shape: shapes[seed % shapes.length]!,
    siteCount: random.between(2, 4),
    style: random.oneOf(['subnet', 'hosts', 'wide'] as const),
  }
  const hosts = createNetwork(options)
  const healthy = summarize(analyzeFiles(writeNetwork(hosts, random.oneOf(layoutNames), random.isTrue(0.5))))
  expect(healthy).toMatchObject({
    meshes: 1,
    findings: [],
    rows: expect.arrayContaining([expect.stringMatching(/^gateway (?:ok|fails)/)]),
  })

  const { host, name } = makeMistake(random, hosts)
  const label = `${JSON.stringify(options)}, ${name} on ${host.name}`
  const files = writeNetwork(hosts)
  const snapshot = analyzeFiles(files)
  const findings = listNetworkFindings(snapshot)
  expect(
    findings.map(({ span }) => span.file.path),
    label,
  ).toEqual([layouts.site(host)[1]])
  expect(summarize(analyzeFiles(applyFirstFix(files, findings[0]!))), label).toEqual(healthy)
  const broken = summarize(snapshot)
  for (const layout of layoutNames) {
    const hasKeys = layout !== 'site' && random.isTrue(0.5)
    expect(
      summarize(analyzeFiles(writeNetwork(hosts, layout, hasKeys))),
      `${label}, ${layout}, keys: ${hasKeys}`,
    ).toEqual(broken)
  }
})
