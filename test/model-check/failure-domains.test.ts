/** On random clusters, a link fails like its tunnels, and a zone like its nodes. */
import { expect, test } from 'vitest'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { shareOfRuns } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'
import { type ClusterSpec, listDatacenters } from './cluster-spec.ts'
import { buildReferenceModel } from './model-failure.ts'
import { createSnapshot, queryResilience } from './query-foretell.ts'
import { generateClusterSpec } from './random-cluster.ts'
import { renderClusterFiles } from './render-files.ts'
import { createSeededRandom } from './seeded-random.ts'

const cases = Array.from({ length: Number(process.env.COUNT ?? shareOfRuns(24)) }, (_, seed) => ({
  seed,
  cluster: generateClusterSpec(seed),
})).filter(({ cluster }) => listDatacenters(cluster).length > 1 && cluster.nodes.every(({ state }) => !state))

function simulate(snapshot: Snapshot, lose: readonly string[]) {
  const { result, outcomes } = unwrap(buildFailureReport(snapshot, { lose })).report.clusters[0]!
  return { result, outcomes: outcomes.map(({ because: _, assuming: __, ...outcome }) => outcome) }
}

const hasAllFiles = ({ nodes, interfaces }: ClusterSpec) =>
  nodes.every(({ name }) => interfaces.some(({ host }) => host === name))

test.each(cases.filter(({ cluster }) => hasAllFiles(cluster)))('a link equals its tunnels for seed $seed', spec => {
  const { cluster, seed } = spec
  const snapshot = createSnapshot(renderClusterFiles(cluster))
  const getSite = (host: string) =>
    cluster.nodes.find(({ name }) => name === host)?.datacenter ?? host.slice('gw-'.length)
  const [a, ...others] = listDatacenters(cluster)
  const b = createSeededRandom(seed).oneOf(others)
  const model = buildReferenceModel(cluster)
  const listTunnels = (to: readonly string[]) =>
    model.units.tunnel.flatMap(name => {
      const sites = name.split('/').map(getSite)
      return sites.includes(a!) && sites.some(site => to.includes(site)) ? `tunnel:${name}` : []
    })
  expect(simulate(snapshot, [`link:${b}/${a}`])).toEqual(simulate(snapshot, listTunnels([b])))
  if (others.length > 1) expect(simulate(snapshot, [`link:${a}`])).toEqual(simulate(snapshot, listTunnels(others)))
})

test.each(cases.slice(0, cases.length / 2))('a zone equals its nodes for seed $seed', ({ cluster, seed }) => {
  const random = createSeededRandom(seed)
  const zones = cluster.nodes.map(({ name }) => ({ name, zone: random.oneOf(['a', 'b', 'c']) }))
  const config = `nodes:\n${zones.map(({ name, zone }) => `  ${name}: { zone: ${zone} }\n`).join('')}`
  const snapshot = createSnapshot(
    renderClusterFiles(cluster).map(file =>
      file.path === 'foretell.yaml' ? { ...file, text: file.text + config } : file,
    ),
  )
  const results = [...new Set(zones.map(({ zone }) => zone))].map(zone => {
    const simulation = simulate(snapshot, [`zone:${zone}`])
    const nodes = zones.flatMap(node => (node.zone === zone ? `node:${node.name}` : []))
    expect(simulation).toEqual(simulate(snapshot, nodes))
    return simulation.result
  })
  const result = ['fails', 'unknown', 'ok'].find(worst => results.some(other => other === worst))
  expect(queryResilience(snapshot)).toMatchObject({
    scorecard: expect.arrayContaining([expect.objectContaining({ failure: 'zone', result })]),
  })
})
