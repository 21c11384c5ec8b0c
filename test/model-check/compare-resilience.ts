/**
 * Compares `foretell resilience`, its restart batches and the hover table with the reference model's exhaustive search.
 */

import type { FailureUnit, KeyspaceSpec, Operation, Request } from './cluster-spec.ts'
import { type ComparisonContext, formatRequest } from './compare-simulation.ts'
import type { Difference } from './difference.ts'
import { computeOutcome, type ReferenceModel, resolveFailure } from './model-failure.ts'
import { listRequests } from './model-requests.ts'
import { hasUnavailableRange, type ModelCutSets, searchMinimalCutSets } from './model-resilience.ts'
import type { queryHoverTable, queryResilience } from './query-foretell.ts'

type ResilienceResult = Exclude<ReturnType<typeof queryResilience>, string>
type ReportedCutSets = ResilienceResult['rows'][number]['smallestFatal']['nodes']

const unitKeys = {
  node: 'nodes',
  rack: 'racks',
  datacenter: 'datacenters',
  tunnel: 'tunnels',
  gateway: 'gateways',
} as const
const units = Object.keys(unitKeys) as FailureUnit[]

const isTransient = (keyspace: KeyspaceSpec) => Object.values(keyspace.options).some(text => text.includes('/'))

/**
 * Compares the minimal cut sets. The exhaustive search is slow, so only one keyspace and one client datacenter per
 * workspace are compared.
 */
export function compareResilience(
  { cluster, models }: ComparisonContext,
  reported: ReturnType<typeof queryResilience>,
  operation: Operation,
): readonly Difference[] {
  if (typeof reported === 'string') return [{ kind: 'resilience: refused', detail: reported }]
  const keyspace = cluster.keyspaces[0]!
  const clientDatacenter = models[0]!.units.datacenter.at(-1)!
  const differences: Difference[] = []
  for (const request of listRequests(operation, clientDatacenter)) {
    if (isTransient(keyspace) && (request.level.endsWith('SERIAL') || operation !== 'read')) continue
    if (isDeclared(cluster, keyspace, request, operation === 'lwt' ? ['LOCAL_SERIAL'] : [])) continue
    const row = reported.rows.find(
      candidate =>
        candidate.keyspace === keyspace.name &&
        candidate.operation === operation &&
        candidate.level === request.level &&
        candidate.commitLevel === request.commitLevel &&
        candidate.clientDatacenter === clientDatacenter,
    )
    const subject = `${formatRequest(request)} of ${keyspace.name}`
    if (!row) {
      differences.push({ kind: `resilience ${operation}: no row`, detail: subject })
      continue
    }
    for (const unit of units) {
      const cutSets = row.smallestFatal[unitKeys[unit]]
      for (const model of cluster.tokensKnown ? models : models.slice(0, 3)) {
        const mismatch = findCutSetMismatch(
          cutSets,
          searchMinimalCutSets(model, keyspace, request, unit),
          cluster.tokensKnown,
        )
        if (!mismatch) continue
        differences.push({
          kind: `resilience ${operation} ${unit}s: ${mismatch}${cluster.tokensKnown ? '' : ' (unknown tokens)'}`,
          detail: `${subject}: told ${JSON.stringify(cutSets)}, model ${formatCutSets(searchMinimalCutSets(model, keyspace, request, unit))}`,
        })
        break
      }
    }
  }
  return differences
}

/** The row of a declared request also counts its clients, which tolerances-agree.test.ts checks. */
const isDeclared = (
  { workloads }: ComparisonContext['cluster'],
  { name }: KeyspaceSpec,
  row: { level: string; clientDatacenter: string | null },
  fallbacks: readonly string[] = [],
) =>
  workloads.some(
    ({ keyspace, level, clients }) =>
      keyspace === name &&
      [level, ...fallbacks].includes(row.level) &&
      clients.includes(row.clientDatacenter ?? clients[0]!),
  )

const formatCutSets = ({ size, sets, lowerBound }: ModelCutSets) =>
  size === undefined
    ? `nothing below ${lowerBound}`
    : `size ${size}, ${sets.length} sets: ${JSON.stringify(sets.slice(0, 10))}`

function findCutSetMismatch(
  cutSets: ReportedCutSets,
  expected: ModelCutSets,
  tokensKnown: boolean,
): string | undefined {
  const atLeast = 'atLeast' in cutSets && typeof cutSets.atLeast === 'number' ? cutSets.atLeast : undefined
  if (cutSets.size === null && cutSets.basis !== 'exact') {
    if (atLeast !== undefined && expected.size !== undefined && expected.size < atLeast)
      return 'told atLeast, less breaks it'
    return undefined
  }
  // A failure of this size breaks some rings, and no smaller failure breaks any.
  if (cutSets.size !== null && cutSets.basis !== 'exact')
    return expected.size !== undefined && expected.size < cutSets.size ? 'less breaks it' : undefined
  if (cutSets.size === null) return expected.size === undefined ? undefined : 'told that nothing breaks it'
  if (expected.size === undefined) return cutSets.size < expected.lowerBound ? 'told a size, none breaks it' : undefined
  if (cutSets.size !== expected.size) return cutSets.size > expected.size ? 'size too large' : 'size too small'
  if (!tokensKnown) return undefined
  if (cutSets.count !== null && cutSets.count !== expected.sets.length) return 'count'
  const getSetKey = (set: readonly string[]) => [...set].sort().join(' ')
  const expectedKeys = new Set(expected.sets.map(getSetKey))
  if (!cutSets.sets.every(set => expectedKeys.has(getSetKey(set)))) return 'a set that breaks nothing'
  // When a cut set consists of many tunnels, Foretell reports only its size, and neither counts nor lists the sets.
  if (cutSets.count === null && cutSets.sets.length === 0) return undefined
  return cutSets.sets.length === Math.min(10, expected.sets.length) ? undefined : 'number of sets shown'
}

/**
 * Lists the consistency levels of the configured workloads. Defaults to LOCAL_QUORUM and QUORUM from every datacenter.
 */
function listLevelsInUse(
  { cluster, units }: ReferenceModel,
  { name }: KeyspaceSpec,
): readonly Pick<Request, 'level' | 'clientDatacenter'>[] {
  const workloads = cluster.workloads.filter(({ keyspace }) => keyspace === name)
  if (workloads.length > 0)
    return workloads.flatMap(({ level, clients }) => clients.map(clientDatacenter => ({ level, clientDatacenter })))
  return units.datacenter.flatMap(clientDatacenter =>
    (['LOCAL_QUORUM', 'QUORUM'] as const).map(level => ({ level, clientDatacenter })),
  )
}

/**
 * Lists the reads and writes that succeed with all nodes up and with any single node down. No restart batch may break
 * them.
 */
function listProtectedRequests(model: ReferenceModel): readonly { keyspace: KeyspaceSpec; request: Request }[] {
  const { cluster, units } = model
  const succeeds = (keyspace: KeyspaceSpec, request: Request, nodes: readonly string[]) =>
    computeOutcome(model, keyspace, request, { hosts: new Set(nodes), tunnels: new Set() }).verdict === 'survives'
  return cluster.keyspaces.flatMap(keyspace =>
    listLevelsInUse(model, keyspace).flatMap(usage => {
      const requests = (['read', 'write'] as const).map(operation => ({ operation, ...usage }))
      const isProtected = [[], ...units.node.map(name => [name])].every(nodes =>
        requests.every(request => succeeds(keyspace, request, nodes)),
      )
      return isProtected ? requests.map(request => ({ keyspace, request })) : []
    }),
  )
}

/**
 * No node may restart while two cannot reach each other. The model knows only the routes between nodes, so a fault of
 * a gateway that they do not need may also stop the restart.
 */
function findMembershipMismatch(
  { cluster, units, getRoute }: ReferenceModel,
  batched: readonly string[],
  faults: readonly unknown[],
): string | undefined {
  const isCut = units.node.some(from => units.node.some(to => from !== to && !getRoute(from, to)))
  if (isCut) return batched.length > 0 ? 'some, although nodes are cut off' : undefined

  const hasGateway = cluster.interfaces.some(({ host }) => !units.node.includes(host))
  if (hasGateway && faults.length > 0 && batched.length === 0) return undefined
  return batched.toSorted().join() === units.node.toSorted().join() ? undefined : 'not every node once'
}

export function compareRestartBatches(
  { cluster, models }: ComparisonContext,
  reported: ReturnType<typeof queryResilience>,
): readonly Difference[] {
  if (typeof reported === 'string') return []
  const batches = reported.restartBatches
  const mismatch = findMembershipMismatch(models[0]!, batches.flat(), reported.faults ?? [])
  if (mismatch) return [{ kind: `restart batches: ${mismatch}`, detail: JSON.stringify(batches) }]

  const tokensNote = cluster.tokensKnown ? '' : ' (unknown tokens)'
  for (const model of models)
    for (const { keyspace, request } of listProtectedRequests(model))
      for (const batch of batches) {
        const failure = { hosts: new Set(batch), tunnels: new Set<string>() }
        const { verdict } = computeOutcome(model, keyspace, request, failure)
        if (verdict !== 'survives')
          return [
            {
              kind: `restart batches: one interrupts what any single node does not${tokensNote}`,
              detail: `${batch.join(' ')}: ${formatRequest(request)} of ${keyspace.name} ${verdict}`,
            },
          ]
      }
  return []
}

/**
 * Compares the hover table, which must show "survives" exactly when any one node, rack or remote datacenter can be
 * down.
 */
export function compareHover(
  { cluster, models }: ComparisonContext,
  reported: ReturnType<typeof queryHoverTable>,
  keyspace: KeyspaceSpec,
): readonly Difference[] {
  if (typeof reported === 'string') return [{ kind: 'hover: no table', detail: `${keyspace.name}: ${reported}` }]
  if (isTransient(keyspace)) return []
  const differences: Difference[] = []
  for (const row of reported.filter(other => !isDeclared(cluster, keyspace, other)))
    for (const unit of units) {
      const judged = row.judge(unit)
      // The model judges the reads of clients that stay in their datacenter.
      const cell = { forwarding: 'survives', failover: 'fails' }[judged?.cause as string] ?? judged?.verdict
      if (cell === 'unknown' || cell === undefined) continue
      const clients = row.clientDatacenter === null ? models[0]!.units.datacenter : [row.clientDatacenter]
      const breaks = (model: ReferenceModel) =>
        clients.some(clientDatacenter =>
          [
            [],
            ...model.units[unit]
              .filter(name => unit !== 'datacenter' || name !== clientDatacenter)
              .map(name => [{ unit, name }]),
          ].some(failedUnits =>
            hasUnavailableRange(
              model,
              keyspace,
              { operation: 'read', level: row.level, clientDatacenter },
              resolveFailure(model, failedUnits),
            ),
          ),
        )
      const isMismatch = cell === 'survives' ? models.some(breaks) : cluster.tokensKnown && !models.some(breaks)
      if (isMismatch)
        differences.push({
          kind: `hover: told ${cell} without 1 ${unit}`,
          detail: `${row.level} of ${keyspace.name} from ${row.clientDatacenter ?? 'anywhere'}`,
        })
    }
  return differences
}
