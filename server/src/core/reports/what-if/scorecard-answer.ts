/** The scorecard of the what-if panel: a button for each kind of failure, and the verdict while nothing is down. */

import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import { resolveFailureUnits } from '../../analysis/network/reachability.ts'
import { LruCache } from '../../cache/lru-cache.ts'
import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import type { Task } from '../../control-flow/task.ts'
import type { Finding } from '../../findings/finding.ts'
import { joinSentences, msg } from '../../format/message-template.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Verdict } from '../../simulation/assessment/assess-request.ts'
import { addDownNodes } from '../../simulation/assessment/down-node-impact.ts'
import { getClusterAnalysisInput } from '../../simulation/scenario/cluster-projection.ts'
import { type AssessedCluster, assessFailure, countsForVerdict } from '../../simulation/verdict/assess-failure.ts'
import {
  computeScorecard,
  findWeakestRow,
  type Scorecard,
  type ScorecardRow,
} from '../../simulation/verdict/scorecard.ts'
import { describeScorecard, explainScorecardLine } from '../../simulation/wording/scorecard-messages.ts'
import { getVerdictStatus, type ReportStatus } from '../../simulation/wording/summary-lines.ts'
import { listSurvivalConditions, type SurvivalCondition } from '../../simulation/wording/survival-conditions.ts'
import { formatFailureTarget } from '../../simulation/wording/unit-names.ts'
import { formatAssumptions } from '../../simulation/wording/verdict-assumptions.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { formatStep, type ReportStep } from '../document.ts'
import { assessFaults, type FaultStanding, type UnstartableNodes } from './cluster-faults.ts'
import { describeOutlook, isForecastDue, type Outlook } from './outlook.ts'
import type { WhatIfQuestion } from './what-if-question.ts'

export interface WhatIfScorecard {
  /** The size of the cluster, and the assumptions. */
  readonly summary: string
  /** One for each kind of failure that the cluster has. */
  readonly rows: readonly WhatIfScorecardRow[]
  readonly notes: readonly string[]
  /** The keyspaces that a row breaks, starting with that of the weakest point. */
  readonly weakKeyspaces: readonly string[]
  /** Set if all requests work now, but not after a single failure. */
  readonly weakest?: {
    readonly keyspace: string
    /** Each datacenter whose clients some failure of the weakest kind breaks, and on which keyspaces. */
    readonly datacenters: readonly { readonly name: string; readonly keyspaces: readonly string[] }[]
  }
  /** Takes the place of the rows while faults in the files make requests fail, because every row would fail too. */
  readonly blocked?: string
  /** What works now, and fails once the nodes that will not start again have stopped. */
  readonly endangered?: Omit<UnstartableNodes, 'nodes'>
  /** What the banner takes from the scorecard while nothing is taken down. */
  readonly outlook: Outlook
}

export interface WhatIfScorecardRow {
  readonly kind: FailureKind
  readonly result: Verdict
  readonly status: ReportStatus
  /** Kinds with the same effect share a sentence. */
  readonly says: string
  /** What limits a result that is no failure, such as `if its clients switch` and `if clients switch`. */
  readonly condition?: { readonly long: string; readonly short: string }
  /** The failure that decides the row. Empty if there is none to play, as in an assumed network. */
  readonly target: string
}

/** What the panel knows about a cluster whatever is taken down. */
export interface Standing {
  readonly computed: Scorecard
  readonly scorecard: WhatIfScorecard
  readonly faults: FaultStanding
}

const getRecent = memoize((_: Snapshot) => new LruCache<string, Standing>(4))

/** The scorecard does not depend on what is down, so clicks share it. A canceled task stores nothing. */
export function* getStanding(
  snapshot: Snapshot,
  { cluster, replication, values, trial }: WhatIfQuestion,
  original: Cluster,
  { subject, changeErrors = [] }: Omit<StandingInput, 'computed'>,
): Task<Standing> {
  const recent = getRecent(snapshot)
  const key = JSON.stringify([
    cluster,
    subject.scenario.cluster.name,
    replication,
    values,
    trial,
    changeErrors.map(({ id }) => id),
  ])
  const cached = recent.get(key)
  if (cached) return cached

  const computed = yield* computeScorecard(subject)
  yield* snapshot.check()
  return recent.set(key, buildStanding(snapshot, original, { subject, computed, changeErrors }))
}

interface StandingInput {
  readonly subject: AssessedCluster
  readonly computed: Scorecard
  /** The errors of the comparison with a base revision. */
  readonly changeErrors?: readonly Finding[]
}

/** `original` is the cluster in the files, of which `subject` may be a trial. */
export function buildStanding(
  snapshot: Snapshot,
  original: Cluster,
  { subject, computed, changeErrors = [] }: StandingInput,
  steps: readonly ReportStep[] = [],
): Standing {
  const faults = assessFaults(snapshot, original, { subject, current: computed.current }, changeErrors)
  const scorecard = buildScorecard(subject, computed, steps)
  if (faults.effect === 'fails') {
    const blocked = 'Once requests work again, this row will show which failures they survive.'
    return { computed, faults, scorecard: { ...scorecard, blocked } }
  }
  if (!faults.unstartable) return { computed, faults, scorecard }

  const { nodes, ...endangered } = faults.unstartable
  const rows = scorecard.rows.map((row, index) => warnOfRestart(row, computed.rows[index]!, nodes))
  return { computed, faults, scorecard: { ...scorecard, rows, endangered } }
}

const kindsWithNodes: readonly FailureKind[] = ['node', 'rack', 'zone', 'datacenter']

/** A failure that stops a node which will not start again does not end by itself, so it is no OK. */
function warnOfRestart(row: WhatIfScorecardRow, computed: ScorecardRow, nodes: readonly string[]): WhatIfScorecardRow {
  if (row.status !== 'OK' || !kindsWithNodes.includes(row.kind)) return row
  const condition = describeCondition(computed, true)
  return {
    ...row,
    status: 'WARN',
    says: msg`${row.says} But [node|nodes] ${nodes} will not start again.`,
    ...(condition && { condition }),
    ...(row.kind === 'node' && { target: `node:${nodes[0]}` }),
  }
}

/** The state without any further failure is left out, because the headline of the answer gives it. */
function buildScorecard(subject: AssessedCluster, scorecard: Scorecard, steps: readonly ReportStep[]): WhatIfScorecard {
  const text = describeScorecard(subject, scorecard, 'editor')
  const { size, assumptions, warning, lines, caveat, weakestPoint, notes } = text
  const rows = scorecard.rows.map((row): WhatIfScorecardRow => {
    const condition = describeCondition(row)
    return {
      kind: row.kind,
      result: row.result,
      status: getVerdictStatus(row),
      says: explainScorecardLine(lines.find(({ kinds }) => kinds?.includes(row.kind))!),
      ...(condition && { condition }),
      target: row.unit ? formatFailureTarget(row.unit) : '',
    }
  })

  const broken = scorecard.rows.flatMap(({ assessment }) =>
    [...selectWorstResults(assessment), ...assessment.results].filter(
      request => getVerdictStatus(request) === 'FAIL' && countsForVerdict(request),
    ),
  )
  const weakest = isForecastDue(scorecard) ? locateWeakestPoint(subject, scorecard) : undefined
  return {
    summary: joinSentences(`${size}.`, formatAssumptions(assumptions)),
    rows,
    notes: [
      ...[warning, caveat].flatMap(note => note || []),
      ...(weakestPoint ? [weakestPoint] : []),
      ...steps.map(formatStep),
      ...notes,
    ],
    weakKeyspaces: unique(broken.map(({ keyspace }) => keyspace)),
    ...(weakest && { weakest }),
    outlook: describeOutlook(subject, scorecard, text),
  }
}

function locateWeakestPoint(subject: AssessedCluster, scorecard: Scorecard): WhatIfScorecard['weakest'] {
  const row = findWeakestRow(scorecard)
  const [first] = row ? selectWorstResults(row.assessment) : []
  if (!row || !first) return undefined

  // The row has one example, and another failure of its kind may break other clients.
  const { scenario } = subject
  const { topology, network } = getClusterAnalysisInput(scenario.cluster)
  const broken = row.distinctUnits
    .map(unit => addDownNodes(scenario, resolveFailureUnits(topology, network, [unit]).failure))
    .flatMap(failure => assessFailure(subject, failure).results)
    .filter(request => getVerdictStatus(request) === 'FAIL' && countsForVerdict(request))

  const byClient = groupBy([...selectWorstResults(row.assessment), ...broken], ({ client }) => client)
  const datacenters = [...byClient].map(([name, own]) => ({
    name,
    keyspaces: unique(own.map(({ keyspace }) => keyspace)),
  }))
  return { keyspace: first.keyspace, datacenters }
}

/** With `isAside`, the status has another reason. */
function describeCondition(row: ScorecardRow, isAside = false): WhatIfScorecardRow['condition'] {
  const conditions = listSurvivalConditions(row)
  if (conditions.length === 0) return undefined

  const join = (form: keyof SurvivalCondition): string => conditions.map(forms => forms[form] ?? forms.short).join(', ')
  return isAside ? { long: `(${join('aside')})`, short: join('aside') } : { long: join('long'), short: join('short') }
}
