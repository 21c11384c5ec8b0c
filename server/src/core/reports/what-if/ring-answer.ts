/** The token rings of a keyspace in the what-if panel: their unavailable ranges, and the replicas of one range. */

import { findUnavailableRanges } from '../../analysis/failure/affected-ranges.ts'
import type { ReplicaPlacementPart } from '../../analysis/replicas/replica-placement.ts'
import { getPlacementParts } from '../../analysis/replicas/replica-placement.ts'
import { getExampleRing } from '../../analysis/ring/sampled-rings.ts'
import type { RingLayout, TokenRing } from '../../analysis/ring/token-ring.ts'
import { findRingPosition } from '../../analysis/ring/token-ring.ts'
import { keepBest, sumBy } from '../../collections/lists.ts'
import type { Result } from '../../control-flow/result.ts'
import { ok } from '../../control-flow/result.ts'
import { getShownName } from '../../format/message-template.ts'
import { formatPercent } from '../../format/percent.ts'
import { getRingReplication } from '../../model/client/workload.ts'
import type { Table } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import { redactMessage } from '../../source/redact-secrets.ts'
import { getSpanText } from '../../source/span.ts'
import type { FailureTextReportData } from '../failure-report.ts'
import { formatResult } from '../outcome-tables.ts'
import { parseKeyToken } from '../replica-report.ts'
import { pickWorstResult } from './client-answers.ts'
import type { PlacementStep } from './placement-steps.ts'
import { listPlacementSteps } from './placement-steps.ts'
import type { RingQuestion } from './what-if-question.ts'

export interface RingAnswer {
  readonly keyspace: string
  /** The real ranges are unknown. */
  readonly isExample: boolean
  /** The ranges are those of the whole cluster, so all rings have the same. */
  readonly rangeCount: number
  readonly selected: RingSpan & { readonly title: string }
  readonly rings: readonly DrawnRing[]
  /** The tables whose keys can be looked up, with the columns of their partition keys. Empty for an example. */
  readonly tables: readonly KeyedTable[]
  /** The token of the key, or why it has none. */
  readonly keyResult?: string | undefined
}

interface KeyedTable {
  readonly name: string
  readonly columns: readonly { readonly name: string; readonly type: string }[]
}

/** `start` and `share` are fractions of the ring. */
export interface RingSpan {
  readonly position: number
  readonly start: number
  readonly share: number
}

export interface DrawnRing {
  readonly title: string
  readonly caption: string
  readonly arcs: readonly RingArc[]
  readonly steps: readonly PlacementStep[]
}

/** One range, or several in a large ring. `position` is then the first that is unavailable. */
export interface RingArc extends RingSpan {
  readonly unavailable: number
  /** The node of this ring whose token ends the arc. Set only if there are few. */
  readonly owner?: string
  /** Its name for people. */
  readonly shownOwner?: string
}

const maxArcs = 360
const maxLabels = 16

export function buildRingAnswer(page: FailureTextReportData, question: RingQuestion): RingAnswer | undefined {
  const { cluster } = page.subject.scenario
  const keyspace = cluster.keyspaces.find(({ name }) => name === question.keyspace)
  const replication = keyspace && getRingReplication(keyspace)
  const { simulated, topology } = getClusterAnalysisInput(cluster)
  const real = isClusterComplete(cluster) && simulated.ring?.shares ? simulated.ring : undefined
  const ring = real ?? getExampleRing(topology)
  const parts = replication ? getPlacementParts(ring, replication) : []
  if (!replication || parts.length === 0) return undefined
  const drawn = parts.map(part => {
    const site = topology.datacenters[part.datacenter ?? -1]
    const outcome = chooseOutcome(page, keyspace.name, site)
    const isUnavailable =
      outcome && findUnavailableRanges(simulated, { ring, replication, failure: page.failure }, outcome)
    const arcs = listArcs(ring, part, Math.ceil(maxArcs / parts.length), isUnavailable)
    const caption = describeMarks(outcome, isUnavailable && arcs, real !== undefined)
    return { title: site ?? 'All datacenters', caption, arcs }
  })
  const tables = real ? keyspace.tables.flatMap(toKeyedTable) : []
  const token = real && findToken(real, tables, question)
  const rangeCount = ring.owners.length
  const broken = drawn.flatMap(({ arcs }) => arcs).find(({ unavailable }) => unavailable > 0)
  const asked = Math.min(question.position ?? broken?.position ?? 0, rangeCount - 1)
  const position = token?.ok ? findRingPosition(real!, token.value) : asked
  const tokens = real && `: tokens after ${real.tokens.at(position - 1)}, up to ${real.tokens[position]}`
  return {
    keyspace: keyspace.name,
    isExample: !real,
    rangeCount,
    selected: {
      position,
      start: sumBy(ring.shares!.subarray(0, position), Number),
      share: ring.shares![position]!,
      title: `Range ${position + 1} of ${rangeCount}${tokens ?? ''}`,
    },
    rings: drawn.map((entry, index) => ({ ...entry, steps: listPlacementSteps(ring, parts[index]!, position) })),
    tables,
    keyResult: token && (token.ok ? `The key has the token ${token.value}.` : redactMessage(token.error)),
  }
}

type Outcome = FailureTextReportData['outcomes'][number]

/** A ring shows the worst request of its own clients or, without any, that of the others as if it were sent here. */
function chooseOutcome(
  { assessment, outcomes, representatives }: FailureTextReportData,
  keyspace: string,
  site: string | undefined,
): Outcome | undefined {
  const results = assessment.results.filter(result => result.keyspace === keyspace && result.operation !== 'truncate')
  const own = keepBest(results, ({ client }) => client === site)
  const worst = selectWorstResults(assessment).find(result => own.includes(result)) ?? pickWorstResult(own)
  if (!worst || (site ?? worst.outcome.clientDatacenter) === worst.outcome.clientDatacenter) return worst?.outcome
  return outcomes.find(
    other =>
      other.keyspace === representatives.get(keyspace) &&
      other.clientDatacenter === site &&
      other.level === worst.level &&
      other.operation === worst.operation,
  )
}

function describeMarks(outcome: Outcome | undefined, arcs: readonly RingArc[] | undefined, isReal: boolean): string {
  if (!outcome) return 'No request is expected, so no range is marked.'
  const subject = `${outcome.level} from ${outcome.clientDatacenter}`
  const share = sumBy(arcs ?? [], ({ unavailable }) => unavailable)
  if (share === 0 && outcome.verdict === 'survives') return `${subject}: every range has enough replicas.`
  if (!arcs || (isReal && share === 0)) return `${subject}: ${formatResult(outcome).text}. The ranges are not marked.`
  if (isReal) return `${subject}: ${formatPercent(Math.min(1, share))} of the ring is unavailable.`
  return share > 0
    ? `${subject}: the thick ranges are unavailable in this example.`
    : `${subject}: this example loses no range, but the real ring may.`
}

function listArcs(
  { owners, shares, topology }: RingLayout,
  part: ReplicaPlacementPart,
  count: number,
  isUnavailable: ((position: number) => boolean) | undefined,
): readonly RingArc[] {
  const step = Math.ceil(owners.length / count)
  const arcs: RingArc[] = []
  for (let first = 0, start = 0; first < owners.length; first += step) {
    const positions = Array.from({ length: Math.min(step, owners.length - first) }, (_, index) => first + index)
    const lost = isUnavailable ? positions.filter(isUnavailable) : []
    const [share, unavailable] = [positions, lost].map(some => sumBy(some, position => shares![position]!)) as [
      number,
      number,
    ]
    const hasLabel = step === 1 && part.at.length <= maxLabels && part.at.includes(first)
    const owner = topology.nodes[owners[first]!]!
    arcs.push({
      position: lost[0] ?? first,
      start,
      share,
      unavailable,
      ...(hasLabel && { owner: owner.name, shownOwner: getShownName(owner) }),
    })
    start += share
  }
  return arcs
}

function toKeyedTable({ name, statements }: Table): readonly KeyedTable[] {
  const created = statements.find(({ kind }) => kind === 'create-table')
  const columns = (created?.partitionKey ?? []).map(({ text }) => {
    const type = created!.columns.find(column => column.name.text === text)?.type
    return { name: text, type: type ? getSpanText(type).toLowerCase() : '' }
  })
  return columns.length > 0 ? [{ name: name.value, columns }] : []
}

function findToken(
  { partitioner }: TokenRing,
  tables: readonly KeyedTable[],
  { table, key = [] }: RingQuestion,
): Result<bigint> | undefined {
  const columns = tables
    .find(({ name }) => name === table)
    ?.columns.map(({ type }, index) => ({ type, value: key[index] ?? '' }))
  if (!columns || columns.some(({ value }) => value === '')) return undefined
  const tokens = parseKeyToken(columns)
  return tokens.ok ? ok(tokens.value[partitioner === 'random' ? 'random' : 'murmur3']) : tokens
}
