/** `foretell simulate` against the model: verdicts, shares of the ring, what is required, who can coordinate. */
import type { simulated } from './ask-product.ts'
import type { DescribedCluster, DescribedKeyspace, Operation, Request } from './described-cluster.ts'
import type { Difference } from './difference.ts'
import { goneWith, type Lost, type ModelledCluster, type ModelOutcome, outcomeOf, spareOf } from './model-failure.ts'
import { asked, conditionsOf, requestsOf } from './model-requests.ts'

type Outcomes = Exclude<ReturnType<typeof simulated>, string>
export type ToldOutcome = Outcomes[number]

/** The cluster as it is; or, where the files do not say the tokens, as it may be: several rings drawn by chance. */
export interface Question {
  readonly cluster: DescribedCluster
  readonly models: readonly ModelledCluster[]
}

export const requestText = ({ operation, level, commitLevel, clientDatacenter }: Request): string =>
  `${operation} ${level}${commitLevel ? `+${commitLevel}` : ''} from ${clientDatacenter}`

export function compareSimulation(
  { cluster, models }: Question,
  told: ReturnType<typeof simulated>,
  operation: Operation,
  losses: readonly Lost[],
): readonly Difference[] {
  const lostText = losses.map(({ unit, name }) => `${unit} ${name}`).join(', ') || 'nothing'
  if (typeof told === 'string')
    return [{ kind: `simulate ${losses.map(({ unit }) => unit).join('+')}: refused`, detail: `${lostText}: ${told}` }]
  const found: Difference[] = []
  for (const keyspace of cluster.keyspaces)
    for (const datacenter of models[0]!.units.datacenter)
      for (const request of requestsOf(operation, datacenter)) {
        if (isOutside(keyspace, request)) continue
        const about = `${requestText(request)} of ${keyspace.name} without ${lostText}`
        const outcome = told.find(each => isAbout(each, keyspace, request))
        if (!outcome) {
          found.push({ kind: `simulate ${operation}: no outcome`, detail: about })
          continue
        }
        if (outcome.verdict === 'unknown' && hasEmptyCopies(cluster, keyspace)) continue
        const truths = models.map(model => outcomeOf(model, keyspace, request, goneWith(model, losses)))
        const wrong = cluster.tokensWritten
          ? differsExactly(outcome, truths[0]!)
          : (contradicted(outcome, truths) ?? measuresBytes(outcome, cluster))
        if (wrong) found.push({ kind: `simulate ${operation}: ${wrong.kind}`, detail: `${about}: ${wrong.detail}` })
        if (contradictsItself(outcome))
          found.push({
            kind: `simulate ${operation}: reason contradicts verdict`,
            detail: `${about}: ${shown(outcome)}`,
          })
        const needs = requirementDiffers(outcome, { cluster, models }, { keyspace, request, losses })
        if (needs) found.push({ kind: `simulate ${operation}: required`, detail: `${about}: ${needs}` })
      }
  return found
}

/** A request that fails must be short of a coordinator or of replicas, and one that succeeds must not. */
const contradictsItself = ({ verdict, required, because }: ToldOutcome) =>
  verdict !== 'unknown' &&
  !because.startsWith('no node is up') &&
  required.some(({ needed, alive }) => alive < needed) === (verdict === 'survives')

/** Transactions on transient replicas are refused, so that there is nothing to foretell. */
const isOutside = (keyspace: DescribedKeyspace, { operation, level }: Request) =>
  Object.values(keyspace.options).some(text => text.includes('/')) &&
  (operation === 'lwt' || operation === 'counter' || operation === 'batch' || level.endsWith('SERIAL'))

/** SimpleStrategy puts copies of some keys into a datacenter that is joining: what reads find is not told. */
export const hasEmptyCopies = ({ joiningDatacenter }: DescribedCluster, { strategy }: DescribedKeyspace): boolean =>
  joiningDatacenter !== undefined && strategy === 'SimpleStrategy'

export const isAbout = (outcome: ToldOutcome, keyspace: DescribedKeyspace, request: Request) =>
  outcome.keyspace === keyspace.name &&
  outcome.level === request.level &&
  outcome.commitLevel === request.commitLevel &&
  outcome.clientDatacenter === request.clientDatacenter

const shown = ({ verdict, ring, dependsOnCoordinator, because }: ToldOutcome) =>
  `told ${verdict} ${ring.fraction} (${ring.basis}${dependsOnCoordinator ? ', depends' : ''}; ${because})`
const truthShown = ({ verdict, fraction, dependsOnCoordinator, isLeftToChance }: ModelOutcome) =>
  `${verdict} ${fraction}${dependsOnCoordinator ? ', depends' : ''}${isLeftToChance ? ', left to chance' : ''}`

function differsExactly(outcome: ToldOutcome, truth: ModelOutcome): Difference | undefined {
  const detail = `${shown(outcome)}, model ${truthShown(truth)}`
  if (truth.isLeftToChance)
    return outcome.verdict === 'unknown' ? undefined : { kind: `told ${outcome.verdict}, is left to chance`, detail }
  if (outcome.verdict !== truth.verdict) return { kind: `told ${outcome.verdict}, is ${truth.verdict}`, detail }
  if (Math.abs((outcome.ring.fraction ?? -1) - truth.fraction) > 1e-9) return { kind: 'fraction', detail }
  if (outcome.dependsOnCoordinator !== truth.dependsOnCoordinator)
    return { kind: `told dependsOnCoordinator ${outcome.dependsOnCoordinator}`, detail }
  return undefined
}

/** How much lies between two tokens of bytes depends on the keys, which nobody knows. */
const measuresBytes = (outcome: ToldOutcome, { partitioner }: DescribedCluster): Difference | undefined =>
  partitioner === 'ByteOrderedPartitioner' && outcome.verdict === 'partial' && outcome.ring.fraction !== null
    ? { kind: 'a share of a ring of bytes', detail: shown(outcome) }
    : undefined

/** What is said without tokens must hold for each ring that may be. */
function contradicted(outcome: ToldOutcome, truths: readonly ModelOutcome[]): Difference | undefined {
  const { verdict, ring } = outcome
  const against = (holds: (truth: ModelOutcome) => boolean) => truths.find(truth => !holds(truth))
  const counter =
    verdict === 'unknown' || verdict === 'partial'
      ? undefined
      : against(each => each.verdict === verdict && !each.isLeftToChance)
  if (counter)
    return {
      kind: `unknown tokens: told ${verdict}, may be ${counter.verdict}`,
      detail: `${shown(outcome)}, model ${truthShown(counter)}`,
    }
  if (verdict === 'partial' && truths.every(each => each.verdict !== 'partial'))
    return {
      kind: 'unknown tokens: told partial, never is',
      detail: `${shown(outcome)}, model ${truthShown(truths[0]!)}`,
    }
  if (ring.basis === 'bounds') {
    const outside = against(
      ({ fraction }) => fraction > (ring.lower ?? 0) - 1e-9 && fraction < (ring.upper ?? 1) + 1e-9,
    )
    if (outside) return { kind: 'unknown tokens: bounds', detail: `${shown(outcome)}, model ${truthShown(outside)}` }
  }
  const depends = truths.find(each => each.dependsOnCoordinator)
  if (!outcome.dependsOnCoordinator && depends && verdict !== 'unknown')
    return {
      kind: 'unknown tokens: told dependsOnCoordinator false',
      detail: `${shown(outcome)}, model ${truthShown(depends)}`,
    }
  return undefined
}

interface Asked {
  readonly keyspace: DescribedKeyspace
  readonly request: Request
  readonly losses: readonly Lost[]
}

/** What the level needs, by datacenter; and, with known tokens, how many more than that answer in the worst range. */
function requirementDiffers(
  { required, verdict }: ToldOutcome,
  { cluster, models }: Question,
  { keyspace, request, losses }: Asked,
): string | undefined {
  if ((request.operation !== 'read' && request.operation !== 'write') || request.level.endsWith('SERIAL'))
    return undefined
  const spare = spareOf(models[0]!, keyspace, request, goneWith(models[0]!, losses))
  if (spare === undefined) return undefined
  const named = (of: readonly { datacenter: string | null; needed: number }[]) =>
    of
      .map(({ datacenter, needed }) => `${needed}${datacenter === null ? '' : ` in ${datacenter}`}`)
      .sort()
      .join(', ')
  const conditions = conditionsOf(asked(cluster, keyspace, request), request.level)
  // That one copy must be a full one is told beside.
  const copies = required.filter(({ full }) => !full)
  // A read that is answered by empty copies names their datacenter.
  if (cluster.joiningDatacenter && request.operation === 'read') return undefined
  if (verdict !== 'unknown' && named(copies) !== named(conditions))
    return `told ${named(copies)}, model ${named(conditions)}`
  // Where a full copy is missing, that range is shown, and others may have fewer alive.
  if (!cluster.tokensWritten || copies.length < required.length) return undefined
  const told = Math.min(...copies.map(({ needed, alive }) => alive - needed))
  return told === spare ? undefined : `told ${JSON.stringify(required)}, model spares ${spare}`
}
