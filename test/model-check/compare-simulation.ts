/** `foretell simulate` against the model: verdicts, shares of the ring, what is required, who can coordinate. */
import type { querySimulation } from './ask-product.ts'
import type { ClusterSpec, KeyspaceSpec, Operation, Request } from './described-cluster.ts'
import type { Difference } from './difference.ts'
import {
  computeOutcome,
  countSpareReplicas,
  type FailedUnit,
  type ModelOutcome,
  type ReferenceModel,
  resolveFailure,
} from './model-failure.ts'
import { createRequestContext, listRequests, listRequirements } from './model-requests.ts'

type Outcomes = Exclude<ReturnType<typeof querySimulation>, string>
export type ReportedOutcome = Outcomes[number]

/** The cluster as it is; or, where the files do not say the tokens, as it may be: several rings drawn by chance. */
export interface ComparisonContext {
  readonly cluster: ClusterSpec
  readonly models: readonly ReferenceModel[]
}

export const formatRequest = ({ operation, level, commitLevel, clientDatacenter }: Request): string =>
  `${operation} ${level}${commitLevel ? `+${commitLevel}` : ''} from ${clientDatacenter}`

export function compareSimulation(
  { cluster, models }: ComparisonContext,
  outcomes: ReturnType<typeof querySimulation>,
  operation: Operation,
  failedUnits: readonly FailedUnit[],
): readonly Difference[] {
  const failureText = failedUnits.map(({ unit, name }) => `${unit} ${name}`).join(', ') || 'nothing'
  if (typeof outcomes === 'string')
    return [
      {
        kind: `simulate ${failedUnits.map(({ unit }) => unit).join('+')}: refused`,
        detail: `${failureText}: ${outcomes}`,
      },
    ]
  const differences: Difference[] = []
  for (const keyspace of cluster.keyspaces)
    for (const datacenter of models[0]!.units.datacenter)
      for (const request of listRequests(operation, datacenter)) {
        if (isUnsupported(keyspace, request)) continue
        const subject = `${formatRequest(request)} of ${keyspace.name} without ${failureText}`
        const outcome = outcomes.find(candidate => isOutcomeForRequest(candidate, keyspace, request))
        if (!outcome) {
          differences.push({ kind: `simulate ${operation}: no outcome`, detail: subject })
          continue
        }
        if (outcome.verdict === 'unknown' && hasEmptyReplicas(cluster, keyspace)) continue
        const expectations = models.map(model =>
          computeOutcome(model, keyspace, request, resolveFailure(model, failedUnits)),
        )
        const mismatch = cluster.tokensKnown
          ? compareWithTokens(outcome, expectations[0]!)
          : (compareWithoutTokens(outcome, expectations) ?? checkByteOrderedFraction(outcome, cluster))
        if (mismatch)
          differences.push({
            kind: `simulate ${operation}: ${mismatch.kind}`,
            detail: `${subject}: ${mismatch.detail}`,
          })
        if (contradictsItself(outcome))
          differences.push({
            kind: `simulate ${operation}: reason contradicts verdict`,
            detail: `${subject}: ${formatReported(outcome)}`,
          })
        const requirementMismatch = findRequirementMismatch(
          outcome,
          { cluster, models },
          { keyspace, request, failedUnits },
        )
        if (requirementMismatch)
          differences.push({ kind: `simulate ${operation}: required`, detail: `${subject}: ${requirementMismatch}` })
      }
  return differences
}

/** A request that fails must be short of a coordinator or of replicas, and one that succeeds must not. */
const contradictsItself = ({ verdict, required, because }: ReportedOutcome) =>
  verdict !== 'unknown' &&
  !because.startsWith('no node is up') &&
  required.some(({ needed, alive }) => alive < needed) === (verdict === 'survives')

/** Transactions on transient replicas are refused, so that there is nothing to foretell. */
const isUnsupported = (keyspace: KeyspaceSpec, { operation, level }: Request) =>
  Object.values(keyspace.options).some(text => text.includes('/')) &&
  (operation === 'lwt' || operation === 'counter' || operation === 'batch' || level.endsWith('SERIAL'))

/** SimpleStrategy puts copies of some keys into a datacenter that is joining: what reads find is not told. */
export const hasEmptyReplicas = ({ joiningDatacenter }: ClusterSpec, { strategy }: KeyspaceSpec): boolean =>
  joiningDatacenter !== undefined && strategy === 'SimpleStrategy'

export const isOutcomeForRequest = (outcome: ReportedOutcome, keyspace: KeyspaceSpec, request: Request) =>
  outcome.keyspace === keyspace.name &&
  outcome.level === request.level &&
  outcome.commitLevel === request.commitLevel &&
  outcome.clientDatacenter === request.clientDatacenter

const formatReported = ({ verdict, ring, dependsOnCoordinator, because }: ReportedOutcome) =>
  `told ${verdict} ${ring.fraction} (${ring.basis}${dependsOnCoordinator ? ', depends' : ''}; ${because})`
const formatExpected = ({ verdict, fraction, dependsOnCoordinator, isNondeterministic }: ModelOutcome) =>
  `${verdict} ${fraction}${dependsOnCoordinator ? ', depends' : ''}${isNondeterministic ? ', left to chance' : ''}`

function compareWithTokens(outcome: ReportedOutcome, expected: ModelOutcome): Difference | undefined {
  const detail = `${formatReported(outcome)}, model ${formatExpected(expected)}`
  if (expected.isNondeterministic)
    return outcome.verdict === 'unknown' ? undefined : { kind: `told ${outcome.verdict}, is left to chance`, detail }
  if (outcome.verdict !== expected.verdict) return { kind: `told ${outcome.verdict}, is ${expected.verdict}`, detail }
  if (Math.abs((outcome.ring.fraction ?? -1) - expected.fraction) > 1e-9) return { kind: 'fraction', detail }
  if (outcome.dependsOnCoordinator !== expected.dependsOnCoordinator)
    return { kind: `told dependsOnCoordinator ${outcome.dependsOnCoordinator}`, detail }
  return undefined
}

/** How much lies between two tokens of bytes depends on the keys, which nobody knows. */
const checkByteOrderedFraction = (outcome: ReportedOutcome, { partitioner }: ClusterSpec): Difference | undefined =>
  partitioner === 'ByteOrderedPartitioner' && outcome.verdict === 'partial' && outcome.ring.fraction !== null
    ? { kind: 'a share of a ring of bytes', detail: formatReported(outcome) }
    : undefined

/** What is said without tokens must hold for each ring that may be. */
function compareWithoutTokens(outcome: ReportedOutcome, expectations: readonly ModelOutcome[]): Difference | undefined {
  const { verdict, ring } = outcome
  const findCounterexample = (holds: (expected: ModelOutcome) => boolean) =>
    expectations.find(expected => !holds(expected))
  const counterexample =
    verdict === 'unknown' || verdict === 'partial'
      ? undefined
      : findCounterexample(expected => expected.verdict === verdict && !expected.isNondeterministic)
  if (counterexample)
    return {
      kind: `unknown tokens: told ${verdict}, may be ${counterexample.verdict}`,
      detail: `${formatReported(outcome)}, model ${formatExpected(counterexample)}`,
    }
  if (verdict === 'partial' && expectations.every(expected => expected.verdict !== 'partial'))
    return {
      kind: 'unknown tokens: told partial, never is',
      detail: `${formatReported(outcome)}, model ${formatExpected(expectations[0]!)}`,
    }
  if (ring.basis === 'bounds') {
    const outside = findCounterexample(
      ({ fraction }) => fraction > (ring.lower ?? 0) - 1e-9 && fraction < (ring.upper ?? 1) + 1e-9,
    )
    if (outside)
      return { kind: 'unknown tokens: bounds', detail: `${formatReported(outcome)}, model ${formatExpected(outside)}` }
  }
  const dependent = expectations.find(expected => expected.dependsOnCoordinator)
  if (!outcome.dependsOnCoordinator && dependent && verdict !== 'unknown')
    return {
      kind: 'unknown tokens: told dependsOnCoordinator false',
      detail: `${formatReported(outcome)}, model ${formatExpected(dependent)}`,
    }
  return undefined
}

interface SimulationQuery {
  readonly keyspace: KeyspaceSpec
  readonly request: Request
  readonly failedUnits: readonly FailedUnit[]
}

/** What the level needs, by datacenter; and, with known tokens, how many more than that answer in the worst range. */
function findRequirementMismatch(
  { required, verdict }: ReportedOutcome,
  { cluster, models }: ComparisonContext,
  { keyspace, request, failedUnits }: SimulationQuery,
): string | undefined {
  if ((request.operation !== 'read' && request.operation !== 'write') || request.level.endsWith('SERIAL'))
    return undefined
  const spare = countSpareReplicas(models[0]!, keyspace, request, resolveFailure(models[0]!, failedUnits))
  if (spare === undefined) return undefined
  const formatRequirements = (items: readonly { datacenter: string | null; needed: number }[]) =>
    items
      .map(({ datacenter, needed }) => `${needed}${datacenter === null ? '' : ` in ${datacenter}`}`)
      .sort()
      .join(', ')
  const requirements = listRequirements(createRequestContext(cluster, keyspace, request), request.level)
  // That one copy must be a full one is told beside.
  const replicaCounts = required.filter(({ full }) => !full)
  // A read that is answered by empty copies names their datacenter.
  if (cluster.joiningDatacenter && request.operation === 'read') return undefined
  if (verdict !== 'unknown' && formatRequirements(replicaCounts) !== formatRequirements(requirements))
    return `told ${formatRequirements(replicaCounts)}, model ${formatRequirements(requirements)}`
  // Where a full copy is missing, that range is shown, and others may have fewer alive.
  if (!cluster.tokensKnown || replicaCounts.length < required.length) return undefined
  const reportedSpare = Math.min(...replicaCounts.map(({ needed, alive }) => alive - needed))
  return reportedSpare === spare ? undefined : `told ${JSON.stringify(required)}, model spares ${spare}`
}
