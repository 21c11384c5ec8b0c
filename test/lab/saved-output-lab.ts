/**
 * Tests predictions from saved nodetool output. While one node is down, it saves the output and simulates the failure
 * of a second node from that text alone. Once the second node is down too, it reads and writes every token range.
 */

import { listAllowedLevels } from '../../server/src/core/analysis/requests/consistency-level.ts'
import type { ComparedOutcome } from '../../server/src/core/reports/failure/failure-report.ts'
import { runCli } from '../scenarios/cases/run-cli.ts'
import { waitUntil, writeFiles } from './cassandra-node.ts'
import { type FailureCluster, keyspaces, nodes, rangeKeys, topology } from './failure-cluster.ts'
import type { Connection, WireLevel } from './native-protocol.ts'
import { type Comparison, measureWithRetries, simulate, toVerdict } from './predictions.ts'

/** The options of `simulate` that narrow `--fail-on-outage`. */
interface GateScope {
  readonly keyspace?: string
  readonly datacenter?: string
}

interface SnapshotPrediction {
  readonly outcomes: readonly ComparedOutcome[]
  readonly gates: readonly (GateScope & { readonly status: number })[]
}

interface LabRequest {
  readonly keyspace: string
  readonly datacenter: string
  readonly operation: 'read' | 'write'
  readonly level: WireLevel
}

const requests: readonly LabRequest[] = topology.datacenters.flatMap(datacenter =>
  keyspaces.flatMap(({ name: keyspace }) =>
    (['read', 'write'] as const).flatMap(operation =>
      listAllowedLevels(operation).map(level => ({ keyspace, datacenter, operation, level: level as WireLevel })),
    ),
  ),
)

const gateScopes: readonly GateScope[] = [undefined, ...keyspaces.map(({ name }) => name)].flatMap(keyspace =>
  [undefined, ...topology.datacenters].map(datacenter => ({
    ...(keyspace && { keyspace }),
    ...(datacenter && { datacenter }),
  })),
)

/** Allows for rounding in the JSON. The smallest token range is much larger. */
const shareTolerance = 1e-5

/** Saves the output in `folder`, and predicts the failure of the node named `nextName`. */
export async function predictFromSnapshot(
  cluster: FailureCluster,
  folder: string,
  nextName: string,
): Promise<SnapshotPrediction> {
  const text = await waitUntil('nodetool shows only the killed nodes as down', () => captureSnapshot(cluster))
  writeFiles(folder, { 'cluster.txt': text })
  const args = ['cluster.txt', '--lose', `node:${nodes.find(({ name }) => name === nextName)!.address}`]
  const { outcomes } = await simulate(folder, args)
  const gates = []
  for (const scope of gateScopes) {
    // The output does not show that authentication is disabled.
    const { status } = await runCli(folder, ['simulate', ...args, '--no-auth', ...formatGateOptions(scope)])
    gates.push({ ...scope, status })
  }
  return { outcomes, gates }
}

const formatGateOptions = ({ keyspace, datacenter }: GateScope) => [
  '--fail-on-outage',
  ...(keyspace ? ['--keyspace', keyspace] : []),
  ...(datacenter ? ['--client-dc', datacenter] : []),
]

/** Returns undefined if the output shows a live node as down, which can happen briefly on a busy machine. */
async function captureSnapshot(cluster: FailureCluster): Promise<string | undefined> {
  const text = (await Promise.all(['status', 'describecluster', 'ring'].map(cluster.runNodetool))).join('')
  const downLines = text.split('\n').filter(line => /^DN | Down |UNREACHABLE/.test(line))
  const isAccurate = nodes.every(
    node => downLines.some(line => line.includes(node.address)) === cluster.killed.includes(node),
  )
  return isAccurate ? text : undefined
}

/** Compares the verdict and the available share of each request, and the exit status of each gate. */
export async function checkSnapshotPrediction(
  cluster: FailureCluster,
  { outcomes, gates }: SnapshotPrediction,
): Promise<{ readonly outcomes: Comparison; readonly gates: Comparison }> {
  const mismatches: string[] = []
  const failing: LabRequest[] = []
  for (const request of requests) {
    const { keyspace, datacenter, operation, level } = request
    const predicted = outcomes.find(
      outcome =>
        outcome.keyspace === keyspace &&
        outcome.clientDatacenter === datacenter &&
        outcome.operation === operation &&
        outcome.level === level,
    )
    const predictedShare = (predicted?.ring.basis === 'exact' ? predicted.ring.fraction : null) ?? Number.NaN
    const { verdict, share } = await measureWithRetries(
      () => measureAvailability(cluster.getCoordinator(datacenter), request),
      measured => !(measured.share < predictedShare - shareTolerance),
    )
    if (verdict !== 'survives') failing.push(request)
    if (verdict === predicted?.verdict && Math.abs(share - predictedShare) < shareTolerance) continue
    const results = `real ${verdict} (${share}), predicted ${predicted?.verdict} (${predictedShare})`
    mismatches.push(`${datacenter} ${keyspace} ${operation} ${level}: ${results}`)
  }
  const gateMismatches = gates.flatMap(({ status, ...scope }) => {
    const hasOutage = failing.some(
      ({ keyspace, datacenter, level }) =>
        level === 'LOCAL_QUORUM' &&
        (scope.keyspace ?? keyspace) === keyspace &&
        (scope.datacenter ? scope.datacenter === datacenter : mayHaveClients(keyspace, datacenter)),
    )
    if (status === (hasOutage ? 1 : 0)) return []
    const options = formatGateOptions(scope).join(' ')
    return `${options}: exit status ${status}, but requests ${hasOutage ? 'fail' : 'succeed'}`
  })
  return {
    outcomes: { total: requests.length, mismatches },
    gates: { total: gates.length, mismatches: gateMismatches },
  }
}

/** Unless `--client-dc` says otherwise, Foretell expects no clients in a datacenter that a keyspace leaves out. */
function mayHaveClients(keyspace: string, datacenter: string): boolean {
  const { replication } = keyspaces.find(({ name }) => name === keyspace)!
  return replication.kind === 'simple' || replication.rfByDatacenter.has(datacenter)
}

async function measureAvailability(connection: Connection, { keyspace, operation, level }: LabRequest) {
  const successes: boolean[] = []
  for (const { key } of rangeKeys) {
    const cql =
      operation === 'read'
        ? `SELECT v FROM ${keyspace}.t WHERE id = ${key}`
        : `INSERT INTO ${keyspace}.t (id, v) VALUES (${key}, 1)`
    successes.push((await connection.query(cql, level)).kind === 'ok')
  }
  const share = rangeKeys.reduce((sum, range, index) => sum + (successes[index] ? range.share : 0), 0)
  return { verdict: toVerdict(successes), share }
}
