/** A trial in the panel answers as the same values in files do, and the ring marks the share that is reported. */
import { expect, test } from 'vitest'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildReplicaReport } from '../../server/src/core/reports/ring/replica-report.ts'
import { buildWhatIfMaps } from '../../server/src/core/reports/what-if/ask-what-if.ts'
import { createSeededRandom, type SeededRandom } from '../model-check/seeded-random.ts'
import { ask, load } from '../support/ask-panel.ts'
import { shareOfRuns } from '../support/test-size.ts'
import { writeTokenCluster } from '../support/token-cluster.ts'
import { unwrap } from '../support/unwrap.ts'

const seeds = Array.from({ length: shareOfRuns(60) }, (_, seed) => seed)
const levels = ['ONE', 'LOCAL_ONE', 'TWO', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ALL'] as const
type Sites = ReturnType<typeof drawSites>
const formatMap = (sites: Sites, isSimple: boolean) =>
  isSimple
    ? `'class': 'SimpleStrategy', 'replication_factor': ${sites[0]!.rf}`
    : `'class': 'NetworkTopologyStrategy', ${sites.map(({ name, rf }) => `'${name}': ${rf}`).join(', ')}`

function drawSites(random: SeededRandom) {
  return ['oslo', 'riga', 'turku'].slice(0, random.oneOf([1, 2, 2, 3])).map(name => ({
    name,
    nodes: random.oneOf([3, 4, 6]),
    racks: random.oneOf([1, 2, 3]),
    rf: random.oneOf([2, 3, 3, 4]),
  }))
}

test.each(seeds)('a trial has the verdict of the same values in files: seed %i', seed => {
  const random = createSeededRandom(seed)
  const [sites, isSimple] = [drawSites(random), seed % 5 === 0]
  const [read, write] = [random.oneOf(levels), random.oneOf(levels)]
  const stated = sites.filter((_, index) => random.isTrue(0.7) || index === 2).map(({ rf: _, ...site }) => site)
  const schema = (some: Sites) => ({
    path: 'schema.cql',
    text: `CREATE KEYSPACE shop WITH replication = {${formatMap(some, isSimple)}};`,
  })
  const datacenters = Object.fromEntries(stated.map(({ name, ...size }) => [name, size]))
  const written = load([
    schema(sites),
    { path: 'foretell.yaml', text: JSON.stringify({ datacenters, workloads: [{ keyspace: 'shop', read, write }] }) },
  ])
  const original = load([schema(sites.slice(0, 2).map(site => ({ ...site, rf: 2 })))])
  const replication = isSimple ? `SimpleStrategy:${sites[0]!.rf}` : sites.map(({ name, rf }) => `${name}:${rf}`).join()
  const values = { sites: stated, keyspaces: [{ name: 'shop', replication, read, write }] }
  const [map] = buildWhatIfMaps(original, { cluster: original.clusters[0]!.name, lose: [], values })
  const targets = map!.sites.flatMap(({ name, racks }) => [
    `dc:${name}`,
    ...racks.flatMap(rack => [
      ...(rack.name ? [`rack:${name}/${rack.name}`] : []),
      ...rack.nodes.map(node => `node:${node.name}`),
    ]),
  ])
  for (const lose of [[random.oneOf(targets)], [random.oneOf(targets), random.oneOf(targets)]])
    expect(ask(original, { lose, values }).result, JSON.stringify([lose, values])).toBe(
      unwrap(buildFailureReport(written, { lose })).report.clusters[0]!.result,
    )
})

test.each(seeds)('the ring has the reported share and replicas: seed %i', seed => {
  const random = createSeededRandom(seed)
  const sites = drawSites(random)
  const drawToken = () => BigInt.asIntN(64, random.bits())
  const length = random.oneOf([1, 4, 64])
  const nodes = sites.flatMap(({ name, nodes, racks }) =>
    Array.from({ length: nodes }, (_, index) => ({
      dc: name,
      rack: `r${index % racks}`,
      tokens: Array.from({ length }, drawToken),
    })),
  )
  const level = random.oneOf(levels)
  const config = { path: 'foretell.yaml', text: `workloads: [{ keyspace: shop, read: ${level}, clients: [oslo] }]` }
  const snapshot = load([...writeTokenCluster(nodes, formatMap(sites, seed % 5 === 0)), config])
  const lose = ['node:db1', `node:db${random.oneOf([...nodes.keys()]) + 1}`]
  const { ranges = [] } = unwrap(buildReplicaReport(snapshot, { keyspace: 'shop' })).clusters[0]!
  const position = random.oneOf([...ranges.keys()])
  const { rings } = ask(snapshot, { lose, ring: { keyspace: 'shop', position } }).ring!
  const { outcomes } = unwrap(buildFailureReport(snapshot, { lose })).report.clusters[0]!
  const reported = outcomes.find(
    other =>
      other.keyspace === 'shop' &&
      other.level === level &&
      other.operation === 'read' &&
      other.clientDatacenter === 'oslo',
  )
  expect(rings[0]!.arcs.reduce((sum, { unavailable }) => sum + unavailable, 0)).toBeCloseTo(
    1 - reported!.ring.fraction!,
    5,
  )
  expect(rings.flatMap(({ arcs }) => arcs).length).toBeLessThanOrEqual(360)
  expect(rings.flatMap(({ steps }) => steps.flatMap(({ replica }) => replica ?? [])).sort()).toEqual(
    ranges[position]!.replicas.toSorted(),
  )
})
