/**
 * Tests that the table in a keyspace's hover agrees with the simulator. Where it shows success, every such failure must
 * be tolerated. Where it shows failure, at least one must not be.
 */

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { renderKeyspaceDetails } from '../../../server/src/core/reports/keyspace/level-tables.ts'
import { listFailureTargets } from '../../../server/src/core/reports/scenarios/failure-target-list.ts'
import { getClusterAnalysisInput } from '../../../server/src/core/simulation/scenario/cluster-projection.ts'
import { parseFailure } from '../../../server/src/core/simulation/scenario/failure-targets.ts'
import { computeSingleFailureTolerance } from '../../../server/src/core/simulation/tolerance/keyspace-survival.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'
import { createGatewayMesh } from '../../model-check/random-mesh.ts'
import { renderClusterFiles } from '../../model-check/render-files.ts'
import { findKeyspaceLens } from '../../support/keyspace-lens.ts'
import { shareOfRuns } from '../../support/test-size.ts'
import { unwrap } from '../../support/unwrap.ts'
import { simulateFailure } from '../analysis/constructors.ts'

interface Layout {
  /** The number of nodes in each rack of each datacenter. */
  readonly datacenters: readonly (readonly number[])[]
  /** The RF of each datacenter, or one number for SimpleStrategy. */
  readonly factors: readonly number[] | number
}

function createSnapshot({ datacenters, factors }: Layout): Snapshot {
  const set: { path: string; text: string }[] = []
  datacenters.forEach((racks, d) => {
    let n = 0
    racks.forEach((nodes, r) => {
      for (let i = 0; i < nodes; i++) {
        const folder = `dc${d}/n${d}-${n++}`
        set.push({
          path: `${folder}/cassandra.yaml`,
          text: `cluster_name: p\nnum_tokens: 4\nendpoint_snitch: GossipingPropertyFileSnitch\nlisten_address: 10.${d}.0.${n}\nseed_provider:\n  - class_name: org.apache.cassandra.locator.SimpleSeedProvider\n    parameters:\n      - seeds: "10.0.0.1"\n`,
        })
        set.push({ path: `${folder}/cassandra-rackdc.properties`, text: `dc=dc${d}\nrack=r${r}\n` })
      }
    })
  })
  const replication =
    typeof factors === 'number'
      ? `{'class': 'SimpleStrategy', 'replication_factor': ${factors}}`
      : `{'class': 'NetworkTopologyStrategy', ${factors.map((factor, d) => `'dc${d}': ${factor}`).join(', ')}}`
  set.push({ path: 'schema.cql', text: `CREATE KEYSPACE k WITH replication = ${replication};\n` })
  const workspace = createWorkspace()
  workspace.apply({ set })
  return workspace.snapshot()
}

const racks = fc.array(fc.integer({ min: 1, max: 2 }), { minLength: 1, maxLength: 3 })
const layouts: fc.Arbitrary<Layout> = fc
  .array(racks, { minLength: 1, maxLength: 3 })
  .chain(datacenters =>
    fc
      .oneof(
        fc.array(fc.integer({ min: 1, max: 4 }), { minLength: datacenters.length, maxLength: datacenters.length }),
        fc.integer({ min: 1, max: 3 }),
      )
      .map(factors => ({ datacenters, factors })),
  )

test('the hover table agrees with the simulator', () => {
  fc.assert(
    fc.property(layouts, layout => {
      const snapshot = createSnapshot(layout)
      const keyspace = snapshot.keyspaces[0]!
      const survival = unwrap(computeSingleFailureTolerance(keyspace))
      const targets = listFailureTargets(snapshot)
      const getRacks = (name: string) =>
        snapshot.clusters[0]!.datacenters.find(datacenter => datacenter.name === name)?.racks ?? []
      const units = {
        node: targets.filter(target => target.kind === 'node').map(target => [target.id]),
        rack: snapshot.clusters[0]!.datacenters.flatMap(({ name }) =>
          getRacks(name).map(rack => [`rack:${name}/${rack.name}`]),
        ),
        datacenter: targets.filter(target => target.kind === 'datacenter').map(target => [target.id]),
      }
      const outcomes = new Map(
        Object.values(units)
          .flat()
          .map(lose => [lose[0]!, simulateReads(snapshot, lose)]),
      )
      for (const row of survival.levels) {
        const clients =
          row.clientDatacenter === null
            ? snapshot.clusters[0]!.datacenters.map(datacenter => datacenter.name as string)
            : [row.clientDatacenter]
        for (const kind of ['node', 'rack', 'datacenter'] as const) {
          const cell = row.judge(kind)?.verdict
          if (cell !== 'survives' && cell !== 'fails') continue
          for (const client of clients) {
            // The table is about replicas. It does not cover a client datacenter with no coordinator left, which fails
            // anyway.
            const ids = units[kind].map(([id]) => id!).filter(id => id !== `dc:${client}`)
            const verdicts = ids.map(id =>
              leavesCoordinator(snapshot, client, id)
                ? outcomes.get(id)!.find(outcome => outcome.level === row.level && outcome.clientDatacenter === client)!
                    .verdict
                : 'no coordinator',
            )
            if (verdicts.includes('unknown')) continue
            const message = `${JSON.stringify(layout)} ${row.level} from ${client} without a ${kind}: ${cell}, ${verdicts}`
            if (cell === 'survives')
              expect(
                verdicts.filter(verdict => verdict === 'fails' || verdict === 'partial'),
                message,
              ).toEqual([])
            else if (row.clientDatacenter !== null)
              expect(
                verdicts.some(verdict => verdict !== 'survives'),
                message,
              ).toBe(true)
          }
        }
      }
    }),
    { numRuns: shareOfRuns(12), seed: 7 },
  )
})

function simulateReads(snapshot: Snapshot, lose: readonly string[]) {
  const projection = getClusterAnalysisInput(snapshot.clusters[0]!)
  const { failure } = parseFailure(lose, projection).named
  return simulateFailure(projection.simulated, projection.keyspaces, failure, { operations: ['read'] }).outcomes
}

function leavesCoordinator(snapshot: Snapshot, client: string, id: string): boolean {
  const datacenter = snapshot.clusters[0]!.datacenters.find(candidate => candidate.name === client)!
  if (id === `dc:${client}`) return false
  if (id.startsWith(`rack:${client}/`)) return datacenter.racks.length > 1
  return !(id.startsWith('node:') && datacenter.nodes.length === 1 && id === `node:${datacenter.nodes[0]!.name}`)
}

test('the code lens summarizes the worst result of all datacenters in one line', () => {
  const getLens = (layout: Layout) => findKeyspaceLens(createSnapshot(layout))?.title
  expect(
    getLens({
      datacenters: [
        [1, 1, 1],
        [1, 1, 1],
      ],
      factors: [3, 3],
    }),
  ).toBe('LOCAL_QUORUM tolerates 1 node down, or a lost rack')
  expect(
    getLens({
      datacenters: [
        [1, 1, 1],
        [2, 1],
      ],
      factors: [3, 3],
    }),
  ).toBe('LOCAL_QUORUM fails without rack dc1/r0')
  expect(getLens({ datacenters: [[1, 1, 1]], factors: [2] })).toBe('LOCAL_QUORUM fails with one node down')
  expect(getLens({ datacenters: [[1], [1, 1]], factors: [3, 2] })).toBe(
    'LOCAL_QUORUM fails in dc0 even with all nodes up',
  )
})

test('the hover table covers the gateways between datacenters', () => {
  const nodes = ['d1n1', 'd1n2', 'd2n1', 'd2n2'].map((name, i) => ({
    name,
    datacenter: `dc${name[1]}`,
    rack: `r${name[3]}`,
    address: `10.${name[1]}.0.1${name[3]}`,
    tokens: [BigInt(i) * 1000n],
  }))
  const workspace = createWorkspace()
  workspace.apply({
    set: renderClusterFiles({
      version: '5.0',
      partitioner: 'Murmur3Partitioner',
      paxos: 'v1',
      tokensKnown: true,
      nodes,
      keyspaces: [{ name: 'k', strategy: 'NetworkTopologyStrategy', options: { dc1: '2', dc2: '2' } }],
      interfaces: createGatewayMesh(nodes),
      workloads: [],
      assertions: [],
    }),
  })
  const table = renderKeyspaceDetails(workspace.snapshot().keyspaces[0]!)
  // Three of four replicas must respond, and a gateway failure leaves two on each side.
  expect(table).toContain('| QUORUM | 3 of 4 | node, rack | remote DC, gateway |')
  expect(table).toContain('| LOCAL_ONE | 1 of 2 | node, rack, remote DC | – |')
})
