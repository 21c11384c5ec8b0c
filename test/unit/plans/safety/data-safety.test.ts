/**
 * A property test of data safety. On random clusters, every procedure either declines with a reason or gives a plan that
 * passes the data-safety check, and the check fails once a repair or rebuild that is needed is taken out.
 *
 * `SEED=2 CLUSTERS=300 npx vitest run test/unit/plans/safety/data-safety.test.ts` draws other clusters, and more of them.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { allProcedures } from '../../../../server/src/core/plans/all-procedures.ts'
import type { Plan } from '../../../../server/src/core/plans/generate-plan.ts'
import type { PlanClusterState, PlanRequest } from '../../../../server/src/core/plans/procedure.ts'
import { checkDataSafety } from '../../../../server/src/core/plans/safety/data-safety.ts'
import { shareOfRuns } from '../../../support/test-size.ts'
import { requestPlan } from '../plan-fixtures.ts'
import { procedureCases } from '../procedures/procedure-cases.ts'
import { buildCluster, type ClusterSketch } from './cluster-sketch.ts'

const versions = ['3.11', '4.0', '4.1', '5.0', '6.0']
const count = (max: number, min = 1) => fc.integer({ min, max })

function drawReplication(nodes: readonly number[]): fc.Arbitrary<number | readonly number[]> {
  const perDatacenter = fc.tuple(...nodes.map(size => count(size, 0))).filter(factors => factors.some(Boolean))
  return fc.oneof({ weight: 3, arbitrary: perDatacenter }, { weight: 1, arbitrary: count(Math.min(3, nodes[0]!)) })
}

const levels = fc.constantFrom('ONE', 'LOCAL_ONE', 'LOCAL_QUORUM', 'QUORUM', 'EACH_QUORUM', 'ALL')

/** Keyspace `shop` has the default workload, so that the test can tell by itself which repairs it needs. */
const sketches = fc.array(count(4), { minLength: 1, maxLength: 3 }).chain(nodes =>
  fc
    .record({
      shop: drawReplication(nodes),
      events: drawReplication(nodes),
      auth: fc.option(fc.oneof(fc.constant(1), fc.tuple(...nodes.map(size => count(size))))),
      read: levels,
      write: levels,
      racks: count(3),
      hasAuthentication: fc.boolean(),
    })
    .map(({ shop, events, auth, read, write, ...rest }): ClusterSketch => {
      const client = typeof events === 'number' ? 1 : events.findLastIndex(Boolean) + 1
      return {
        nodes,
        keyspaces: { shop, events, ...(auth === null ? {} : { system_auth: auth }) },
        workloads: [`{keyspace: events, read: ${read}, write: ${write}, clients: [dc${client}]}`],
        ...rest,
      }
    }),
)

/** Lists requests for a procedure. Those that move no data get the request of their case in procedure-cases.ts. */
function listRequests(name: string, { nodes, version = '' }: ClusterSketch): readonly Partial<PlanRequest>[] {
  const last = `dc${nodes.length}`
  const hosts = [1, 2].map(n => ({ name: `n${n}`, address: `10.20.9.${n}`, rack: 'r1' }))
  const changeRf = (keyspace: string, to: number) => ({ keyspace, datacenter: 'dc1', to: String(to) })
  const requests: Record<string, readonly Partial<PlanRequest>[]> = {
    'add-datacenter': [{ datacenter: 'dc9', hosts, keyspace: 'shop,events' }],
    'remove-datacenter': [{ datacenter: last }, { datacenter: 'dc1', isDead: true }],
    'switch-clients': [{ datacenter: last, to: 'dc1' }],
    'add-node': [{ datacenter: 'dc1', hosts: hosts.slice(1) }],
    'replace-node': [{ node: 'a1', ...(nodes.length % 2 === 0 ? { to: '10.20.1.99' } : {}) }],
    decommission: [{ node: 'a1' }],
    'remove-node': [{ node: 'a1' }],
    'change-factor': ['shop', 'events', 'system_auth'].flatMap(name => [changeRf(name, 1), changeRf(name, nodes[0]!)]),
    'change-strategy': [{}],
    upgrade: [{ to: versions[versions.indexOf(version) + 1] ?? version }],
    'change-address': [{ node: 'a1', to: '10.20.1.99' }],
    'change-seeds': [{ to: `10.20.1.${nodes[0]}` }],
  }
  return requests[name] ?? [procedureCases.find(testCase => testCase.name === name)!.request]
}

/** Returns the kind of operation without which the plan is unsafe for keyspace `shop`, where that is plain to see. */
function findNeededOperation(name: string, request: Partial<PlanRequest>, { keyspaces, nodes }: ClusterSketch) {
  const shop = keyspaces.shop!
  if (name === 'add-datacenter') return 'rebuild'
  if (typeof shop === 'number')
    return name === 'change-strategy' && nodes.length > 1 && shop < nodes[0]! ? 'repair' : undefined
  const [first = 0] = shop
  if (name === 'remove-datacenter' && !request.isDead && shop.at(-1))
    return shop.filter(Boolean).length === 1 ? 'rebuild' : 'repair'
  if (name === 'change-factor' && request.keyspace === 'shop' && first === 0) return 'rebuild'
  if (name === 'change-factor' && request.keyspace === 'shop')
    return Number(request.to) > first || first >= 3 ? 'repair' : undefined
  if (name === 'replace-node' && first === 3) return 'repair'
  return name === 'remove-node' && first === 3 && nodes[0] === 4 ? 'repair' : undefined
}

function listRisksWithout(kind: string, start: PlanClusterState, { steps }: Plan) {
  const reduced = steps.map(step => ({ ...step, actions: step.actions.filter(({ data }) => data?.kind !== kind) }))
  return checkDataSafety(start, reduced).flat()
}

const drawn = fc
  .sample(sketches, { numRuns: Number(process.env.CLUSTERS ?? shareOfRuns(5)), seed: Number(process.env.SEED ?? 1) })
  .map((sketch, index): ClusterSketch => ({ ...sketch, version: versions[index % versions.length]! }))

test.each(drawn)('every plan is safe or declined: %j', sketch => {
  const start = buildCluster(sketch)
  for (const { name } of allProcedures)
    for (const request of listRequests(name, sketch)) {
      const label = `${name} ${JSON.stringify(request)} on ${JSON.stringify(sketch)}`
      const plan = requestPlan(name, request, start)
      if (!plan.ok) {
        expect(plan.error, label).toMatch(/^\S+ \S+ \S+/)
        continue
      }
      const risks = plan.value.steps.flatMap(({ title, result }) => result.dataRisks.map(risk => `${title}: ${risk}`))
      expect(risks, label).toEqual([])
      const needed = findNeededOperation(name, request, sketch)
      if (needed) expect(listRisksWithout(needed, start, plan.value), `without ${needed}: ${label}`).not.toEqual([])
    }
})
