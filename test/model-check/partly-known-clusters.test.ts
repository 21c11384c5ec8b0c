/**
 * Draws clusters with racks and uneven datacenters, and removes files until they are open. What is left must never
 * contradict the whole cluster, and must decide whatever the schema alone decides.
 */
import { expect, test } from 'vitest'
import { needsAssumedNodes } from '../../server/src/core/model/cluster/complete-cluster.ts'
import { buildFailureReport } from '../../server/src/core/reports/failure/failure-report.ts'
import { buildResilienceReport } from '../../server/src/core/reports/resilience/resilience-report.ts'
import type { SourceFile } from '../../server/src/core/source/source-file.ts'
import type { Snapshot } from '../../server/src/core/workspace/snapshot.ts'
import { shareOfRuns, sparse } from '../support/test-size.ts'
import { unwrap } from '../support/unwrap.ts'
import { createSnapshot } from './query-foretell.ts'
import { createSeededRandom } from './seeded-random.ts'

const seeds = Array.from(
  { length: shareOfRuns(60, sparse) },
  (_, index) => Number(process.env.SEED ?? 1) * 1000 + index,
)

interface Host {
  readonly name: string
  readonly site: string
  readonly rack: string
  readonly address: string
}

function writeHost({ name, site, rack, address }: Host, seedList: string): readonly SourceFile[] {
  const yaml = `cluster_name: fair
num_tokens: 16
listen_address: ${address}
endpoint_snitch: GossipingPropertyFileSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "${seedList}"
`
  return [
    { path: `${name}/cassandra.yaml`, text: yaml },
    { path: `${name}/cassandra-rackdc.properties`, text: `dc=${site}\nrack=${rack}\n` },
  ]
}

function draw(seed: number): { whole: Snapshot; part: Snapshot; alone: Snapshot; kept: readonly Host[] } {
  const random = createSeededRandom(seed)
  const sites = ['oslo', 'bergen', 'tromso'].slice(0, random.between(1, 3)).map((site, index) => {
    const racks = random.between(1, 3)
    return Array.from(
      { length: random.between(index === 0 ? 3 : 1, 6) },
      (_, i): Host => ({
        name: `${site}${i + 1}`,
        site,
        rack: `r${i % racks}`,
        address: `10.${index}.0.${11 * (i + 1)}`,
      }),
    )
  })
  const keyspaces = ['tickets', 'stalls'].slice(0, random.between(1, 2))
  const drawMap = (): string =>
    sites.map(hosts => `'${hosts[0]!.site}': ${Math.min(hosts.length, random.oneOf([2, 3, 3, 3, 5]))}`).join(', ')
  const level = random.oneOf(['', 'ONE', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM'])
  const workloads = keyspaces.map(
    name => `  - { keyspace: ${name}, read: LOCAL_ONE, write: ${level}, clients: [${random.oneOf(sites)[0]!.site}] }\n`,
  )
  const schema = [
    {
      path: 'schema.cql',
      text: keyspaces
        .map(name => `CREATE KEYSPACE ${name} WITH replication = {'class': 'NetworkTopologyStrategy', ${drawMap()}};\n`)
        .join(''),
    },
    ...(level ? [{ path: 'foretell.yaml', text: `workloads:\n${workloads.join('')}` }] : []),
  ]
  const seedList = sites.flatMap(hosts => hosts.slice(0, 2).map(({ address }) => address)).join()
  const load = (hosts: readonly Host[], filesPerHost = 2): Snapshot =>
    createSnapshot([...schema, ...hosts.flatMap(host => writeHost(host, seedList).slice(0, filesPerHost))])
  const kept = sites.flat()
  const size = random.between(1, kept.length - 1)
  while (kept.length > size || !needsAssumedNodes(load(kept).clusters[0]!))
    kept.splice(random.between(0, kept.length - 1), 1)
  return { whole: load(sites.flat()), part: load(kept, random.oneOf([1, 2, 2, 2])), alone: load([]), kept }
}

const readScorecard = (snapshot: Snapshot): ReadonlyMap<string, string> =>
  new Map(
    unwrap(buildResilienceReport(snapshot, {})).report.clusters[0]!.scorecard.map(({ failure, result }) => [
      failure,
      result,
    ]),
  )

/** Returns undefined if the workspace lacks a target. */
function lose(snapshot: Snapshot, targets: readonly string[]): string | undefined {
  const result = buildFailureReport(snapshot, { lose: targets, operation: ['read', 'write'] })
  return result.ok ? result.value.report.clusters[0]!.result : undefined
}

const isDecided = (result: string | undefined): boolean => result === 'ok' || result === 'fails'

test.each(seeds)('a part of the cluster agrees with the whole and with its schema for seed %i', seed => {
  const { whole, part, alone, kept } = draw(seed)
  const compare = (label: string, [ofPart, ofWhole, ofSchema]: readonly (string | undefined)[]): void => {
    if (isDecided(ofPart) && isDecided(ofWhole)) expect(ofPart, label).toBe(ofWhole)
    if (isDecided(ofSchema)) expect(ofPart, `${label}, as for the schema`).toBe(ofSchema)
  }
  const scorecards = [part, whole, alone].map(readScorecard)
  for (const kind of scorecards[1]!.keys())
    compare(
      kind,
      scorecards.map(rows => rows.get(kind)),
    )
  const nodes = kept.slice(0, 4).map(({ name }) => `node:${name}`)
  const singles = [...nodes, 'dc:oslo', 'dc:bergen', 'link:bergen/oslo', `rack:${kept[0]!.site}/${kept[0]!.rack}`]
  const pairs = singles.slice(1).map(other => [nodes[0]!, other])
  for (const targets of [...singles.map(target => [target]), ...pairs])
    compare(
      targets.join(),
      [part, whole, alone].map(snapshot => lose(snapshot, targets)),
    )
  expect(unwrap(buildFailureReport(part, { lose: [], allUp: true, failOnOutage: true })).report.gate!.passed).toBe(
    false,
  )
})
