/** Promises: how they are read, with places, and that their verdicts are the simulator's. */
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type LossUnit, lossOf } from '../../server/src/core/analysis/network/reachability.ts'
import type { ConsistencyLevel } from '../../server/src/core/analysis/requests/consistency-level.ts'
import { judgeAssertion } from '../../server/src/core/assertions/promise-kept.ts'
import { parseAssertion } from '../../server/src/core/model/project-config/assertion.ts'
import { projectCluster } from '../../server/src/core/simulation/cluster-projection.ts'
import { simulateLoss } from '../../server/src/core/simulation/simulated-loss.ts'
import { located, spanOf, textAt } from '../../server/src/core/source/span.ts'
import { snapshotOf } from '../check.ts'
import { parseFixture } from '../fixture.ts'

const read = (text: string) => {
  const file = { path: 'foretell.yaml', text: `- "${text}"` }
  return parseAssertion(located(text, spanOf(file, 2, file.text.length)))
}

describe('reading', () => {
  test('keyspace, level, datacenters, any number', () => {
    const made = read('shop LOCAL_QUORUM from dc1, dc2 survives any 2 racks')
    expect(made).toMatchObject({
      kind: 'survives',
      level: 'LOCAL_QUORUM',
      loss: { any: [{ number: 2, unit: 'rack' }], named: [] },
    })
    expect(made.kind === 'survives' && [made.keyspace!, ...made.from].map(({ span }) => textAt(span))).toEqual([
      'shop',
      'dc1',
      'dc2',
    ])
  })
  test('what is left out', () => {
    expect(read('shop survives any 1 datacenter')).toMatchObject({
      from: [],
      loss: { any: [{ number: 1, unit: 'datacenter' }] },
    })
    expect(read('every keyspace survives any node')).toMatchObject({
      keyspace: undefined,
      loss: { any: [{ number: 1, unit: 'node' }] },
    })
    expect(read('shop writes at each_quorum survives the loss of datacenter dc2')).toMatchObject({
      operation: 'write',
      level: 'EACH_QUORUM',
      loss: { any: [], named: [{ unit: 'datacenter', name: { value: 'dc2' } }] },
    })
  })
  test('several named things, and names that are keywords', () => {
    expect(read('shop survives nodes db1 and db2')).toMatchObject({
      loss: { named: [{ name: { value: 'db1' } }, { unit: 'node', name: { value: 'db2' } }] },
    })
    expect(read('node node reaches datacenter dc')).toMatchObject({
      from: { kind: 'one', unit: 'node', name: { value: 'node' } },
      to: { name: { value: 'dc' } },
    })
  })
  test('who reaches whom', () => {
    expect(read('every datacenter reaches every other without any 1 gateway')).toMatchObject({
      kind: 'reaches',
      from: { kind: 'every', unit: 'datacenter' },
      to: { kind: 'every', unit: 'datacenter' },
      loss: { any: [{ number: 1, unit: 'gateway' }] },
    })
    expect(read('db1 reaches every other node')).toMatchObject({
      from: { kind: 'one', unit: undefined },
      to: { kind: 'every', unit: 'node' },
      loss: { any: [], named: [] },
    })
  })
  test('several kinds at once, operations and durations', () => {
    expect(read('shop lwt survives any 1 rack and any 1 gateway for 6h')).toMatchObject({
      operation: 'lwt',
      loss: {
        any: [
          { number: 1, unit: 'rack' },
          { number: 1, unit: 'gateway' },
        ],
      },
      forSeconds: 21_600,
    })
    expect(read('shop batches survive any 2 nodes and rack dc1/r1')).toMatchObject({
      operation: 'batch',
      loss: { any: [{ number: 2, unit: 'node' }], named: [{ unit: 'rack', name: { value: 'dc1/r1' } }] },
    })
  })
  test.each([
    ['shop LOCAL_QUORM survives any 1 rack', 'LOCAL_QUORM', 'LOCAL_QUORUM'],
    ['shop form dc1 survives any 1 rack', 'form', 'from'],
    ['shop survives any 1 rak', 'rak', 'rack'],
    ['shop survives any 1 rack and gatway gw1', 'gatway', 'gateway'],
    ['shop survivs any 1 rack', 'survivs', 'survives'],
    ['evry keyspace survives any 1 rack', 'evry', 'every'],
    ['every datacenter reachs every other', 'reachs', 'reaches'],
    ['every datacenter reaches every othr', 'othr', 'other'],
    ['datacentr dc1 reaches dc2', 'datacentr', 'datacenter'],
    ['LOCAL_QUORUM from dc1 survives any 1 rack', 'LOCAL_QUORUM', 'every keyspace LOCAL_QUORUM'],
    ['shop lwt LOCAL_QUORUM survives any 1 rack', 'LOCAL_QUORUM', 'LOCAL_SERIAL'],
  ])('%s: the word that is meant', (text, at, instead) => {
    const made = read(text)
    expect(made.kind === 'unreadable' && [textAt(made.at), made.instead]).toEqual([at, instead])
  })
  test.each([
    ['shop', 'survives'],
    ['shop serves any 1 node', 'survives'],
    ['shop survives', 'any 1'],
    ['shop survives any 0 nodes', 'any 1 rack'],
    ['shop survives any 1 planet', 'any 1 rack'],
    ['shop survives any 1 node today', 'nothing more'],
    ['shop from survives any 1 node', 'name of a datacenter'],
    ['every rack reaches every other', 'every datacenter'],
    ['', 'keyspace'],
  ])('%s', (text, expected) => {
    const made = read(text)
    expect(made.kind).toBe('unreadable')
    expect(made.kind === 'unreadable' && made.expected).toContain(expected)
  })
  test('never throws', () => {
    const words = fc.constantFrom(
      'shop',
      'every',
      'keyspace',
      'survives',
      'any',
      '1',
      'node',
      'reaches',
      'from',
      'other',
      'and',
      ',',
      '"',
      'LOCAL_QUORUM',
      'without',
      'datacenter',
    )
    fc.assert(
      fc.property(fc.array(words, { maxLength: 9 }), list => void read(list.join(' '))),
      { numRuns: 500, seed: 3 },
    )
    fc.assert(
      fc.property(fc.string(), text => void read(text)),
      { numRuns: 300, seed: 4 },
    )
  })
})

/** Six nodes with tokens, two datacenters; racks and factors as drawn. */
function cluster(racks: readonly number[], factors: readonly [number, number], tokens: readonly number[], more = '') {
  const files = racks.map((rack, i) => {
    const datacenter = i < 3 ? 1 : 2
    return `#- dc${datacenter}/db${i + 1}/cassandra.yaml
cluster_name: prod
num_tokens: 1
initial_token: ${tokens[i]}
listen_address: 10.20.${datacenter}.${11 + (i % 3)}
endpoint_snitch: GossipingPropertyFileSnitch
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "10.20.1.11,10.20.2.11"
#- dc${datacenter}/db${i + 1}/cassandra-rackdc.properties
dc=dc${datacenter}
rack=r${rack}
`
  })
  const schema = `#- schema.cql\nCREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${factors[0]}, 'dc2': ${factors[1]}};\n`
  return snapshotOf(parseFixture(`${files.join('')}${schema}${more}`)).clusters[0]!
}

function choices<T>(list: readonly T[], number: number): readonly (readonly T[])[] {
  if (number === 0) return [[]]
  return list.flatMap((first, i) => choices(list.slice(i + 1), number - 1).map(rest => [first, ...rest]))
}

test('any so many nodes or racks: the verdict is that of the simulator for every choice', () => {
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 6, maxLength: 6 }),
      fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 })),
      fc.uniqueArray(fc.integer({ min: -1e9, max: 1e9 }), { minLength: 6, maxLength: 6 }),
      fc.constantFrom<ConsistencyLevel>('LOCAL_QUORUM', 'QUORUM', 'ONE', 'EACH_QUORUM', 'ALL'),
      fc.constantFrom('node', 'rack'),
      fc.integer({ min: 1, max: 2 }),
      (racks, factors, tokens, level, unit, number) => {
        const made = cluster(racks, factors, tokens)
        const { shape, view, keyspaces } = projectCluster(made)
        const things: LossUnit[] =
          unit === 'node'
            ? shape.nodes.map(({ name }) => ({ kind: 'node', name }))
            : shape.racks.map(({ datacenter, name }) => ({
                kind: 'rack',
                datacenter: shape.datacenters[datacenter]!,
                rack: name,
              }))
        const losses = choices(things, number).map(lost => lossOf(shape, undefined, lost).loss)
        const survives = losses.every(loss => {
          const [outcome] = simulateLoss(view, keyspaces, loss, {
            operations: ['read'],
            levels: [level],
            clientDatacenters: ['dc1'],
          }).outcomes
          return outcome!.verdict === 'survives'
        })
        const assertion = read(`shop reads at ${level} from dc1 survives any ${number} ${unit}`)
        const verdict = assertion.kind === 'unreadable' ? undefined : judgeAssertion(made, assertion)
        expect(verdict?.kind).toBe(survives ? 'holds' : 'failed')
      },
    ),
    { numRuns: 120, seed: 5 },
  )
})

test('with a failover: clients of a datacenter that is wholly lost are served there', () => {
  const failover = '#- foretell.yaml\nworkloads:\n  - { keyspace: shop, clients: [dc1], failover: [dc2] }\n'
  fc.assert(
    fc.property(
      fc.array(fc.integer({ min: 1, max: 2 }), { minLength: 6, maxLength: 6 }),
      fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 })),
      fc.uniqueArray(fc.integer({ min: -1e9, max: 1e9 }), { minLength: 6, maxLength: 6 }),
      fc.constantFrom<ConsistencyLevel>('LOCAL_QUORUM', 'LOCAL_ONE', 'ONE'),
      fc.constantFrom('any 1 datacenter', 'any 1 rack', 'any 2 racks', 'any 1 rack and any 1 node'),
      (racks, factors, tokens, level, loss) => {
        const made = cluster(racks, factors, tokens, failover)
        const { shape, view, keyspaces } = projectCluster(made)
        const units: Record<string, LossUnit[]> = {
          node: shape.nodes.map(({ name }) => ({ kind: 'node', name })),
          rack: shape.racks.map(({ datacenter, name }) => ({
            kind: 'rack',
            datacenter: shape.datacenters[datacenter]!,
            rack: name,
          })),
          datacenter: shape.datacenters.map(name => ({ kind: 'datacenter', name })),
        }
        const upTo = (list: readonly LossUnit[], most: number) =>
          Array.from({ length: most + 1 }, (_, number) => choices(list, number)).flat()
        const chosen = [...loss.matchAll(/any (\d) ([a-z]+?)s?\b/g)].reduce<readonly (readonly LossUnit[])[]>(
          (sets, [, number, unit]) =>
            sets.flatMap(set => upTo(units[unit!]!, Number(number)).map(more => [...set, ...more])),
          [[]],
        )
        const survives = chosen.every(set => {
          const lost = lossOf(shape, undefined, set).loss
          const isGone = shape.nodesOfDatacenter[0]!.every(node => lost.hosts.has(node))
          const [outcome] = simulateLoss(view, keyspaces, lost, {
            operations: ['read'],
            levels: [level],
            clientDatacenters: [isGone ? 'dc2' : 'dc1'],
          }).outcomes
          return outcome!.verdict === 'survives'
        })
        const promise = read(`shop reads at ${level} survives ${loss}`)
        const verdict = promise.kind === 'unreadable' ? undefined : judgeAssertion(made, promise)
        expect(verdict?.kind).toBe(survives ? 'holds' : 'failed')
      },
    ),
    { numRuns: 60, seed: 6 },
  )
})
