/** Words the shared assessment of a statement: what it asks of the cluster, and which failures it tolerates. */

import { noFailure } from '../../analysis/network/reachability.ts'
import { type ConsistencyLevel, listAllowedLevels } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { runToCompletion } from '../../control-flow/task.ts'
import { formatBold, renderMarkdownText } from '../../format/escape.ts'
import { joinSentences } from '../../format/message-template.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { isSingleNodeWithoutGoal } from '../../model/cluster/single-node.ts'
import { toRequestOperation } from '../../model/keyspace/query-operation.ts'
import { describeNeeds } from '../../reports/keyspace/explain-quorum.ts'
import { formatCause, renderLevelNeeds } from '../../reports/keyspace/level-tables.ts'
import { replaceRequests } from '../../reports/keyspace/weakest-failure.ts'
import { listExpectedRequests } from '../../simulation/requests/expected-requests.ts'
import {
  type ExpectedRequest,
  getDefaultCommitLevel,
  hasDefaultCommitLevel,
} from '../../simulation/requests/workload-requests.ts'
import { buildScenario } from '../../simulation/scenario/scenario.ts'
import {
  type AssessedCluster,
  assessRequests,
  prepareAssessment,
  type RequestResult,
} from '../../simulation/verdict/assess-failure.ts'
import { computeScorecard, type Scorecard } from '../../simulation/verdict/scorecard.ts'
import { countAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import {
  describeScorecard,
  explainScorecardLine,
  type ScorecardLine,
  summarizeFailures,
  summarizeSurvivals,
} from '../../simulation/wording/scorecard-messages.ts'
import { getVerdictStatus } from '../../simulation/wording/summary-lines.ts'
import { formatAssumptions } from '../../simulation/wording/verdict-assumptions.ts'
import { selectWorstResults } from '../../simulation/wording/verdict-messages.ts'
import type { QueryClass, QueryReach } from '../../validation/cql/query/classify-query.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { LayeredHover } from '../editor-types.ts'
import { createKeyspaceCommand } from '../keyspace-command.ts'

export interface DescribedStatement {
  readonly queryClass: QueryClass
  readonly keyspace: Keyspace | undefined
  /** The levels that are set for this statement. Without them, those of the keyspace's clients apply. */
  readonly level?: ConsistencyLevel | undefined
  readonly serialLevel?: ConsistencyLevel | undefined
  /** The expected requests that stand for the statement, if its client is known. */
  readonly requests?: readonly ExpectedRequest[] | undefined
}

const readSummaries: Readonly<Record<QueryReach, string>> = {
  partition: '**Reads one partition.**',
  partitions: '**Reads several partitions.** It fails if any of them is unavailable.',
  index: '**Searches an index.** It names no partition, so it may need replicas in every token range.',
  scan: '**Scans the whole table.** It may need replicas in every token range.',
}

function summarizeClass({ reach, writeKind }: QueryClass): string {
  if (!writeKind)
    return reach
      ? readSummaries[reach]
      : '**Reads rows.** The files do not fully define its table, so it may read more than one partition.'
  const target = reach === 'partition' ? ' in one partition' : ' in several partitions'
  const scope = reach ? target : ''
  const summaries = {
    plain: `**Plain write${scope}.**`,
    counter: `**Counter update${scope}.** A retry after a timeout can count twice.`,
    'logged-batch': `**Logged batch${scope}.** ${reach ? 'It' : 'If it spans partitions, it'} is first stored in the batch log.`,
    transaction: '**Lightweight transaction in one partition.**',
  }
  return summaries[writeKind]
}

export function describeStatement(snapshot: Snapshot, statement: DescribedStatement): Omit<LayeredHover, 'span'> {
  const { queryClass, keyspace } = statement
  const isTransaction = queryClass.writeKind === 'transaction'
  const stated = isTransaction ? listSerialLevels(statement) : [statement.level ?? []].flat()
  const levels = isTransaction && stated.length === 0 ? (['SERIAL'] as const) : stated
  const summary = summarizeClass(queryClass)
  const isDefault = isTransaction && !statement.serialLevel && levels.join() === 'SERIAL'
  // A finding about that level says the same.
  const origin = isDefault && { background: 'cqlsh and the drivers use SERIAL unless you set another serial level.' }
  const rejected = levels.find(level => !listAllowedLevels(toRequestOperation(queryClass)).includes(level))
  if (rejected) return { markdown: `${summary}\n\nCassandra does not support ${rejected} for this statement.` }
  if (!keyspace) return { markdown: summary, ...origin }
  const { cluster } = keyspace
  if (!cluster || isSingleNodeWithoutGoal(cluster)) {
    const [level = 'LOCAL_QUORUM'] = levels
    const needs = renderLevelNeeds(keyspace, level)
    const assumption = needs !== '' && levels.length === 0 && 'The level is assumed.'
    return { markdown: joinSentences(summary, needs, assumption), ...origin }
  }
  const place = snapshot.clusters.length > 1 && `This is for cluster ${formatBold(cluster.name)}.`
  const [needs, ...rest] = renderAssessment(prepareStatement(snapshot, cluster, statement, levels))
  return {
    markdown: [joinSentences(summary, needs, place), ...rest].filter(Boolean).join('\n\n'),
    ...origin,
    explainsQuorum: true,
    links: [{ title: 'Simulate failure…', command: createKeyspaceCommand('simulate', keyspace) }],
  }
}

/** Lists the serial levels that the files set for a transaction. */
function listSerialLevels({ serialLevel, requests, keyspace }: DescribedStatement): readonly ConsistencyLevel[] {
  if (serialLevel) return [serialLevel]
  if (!keyspace?.cluster) return []
  const expected = requests ?? listExpectedRequests(keyspace.cluster, { keyspaces: [keyspace.name] }).requests
  return unique(expected.flatMap(({ operation, level }) => (operation === 'lwt' ? level : [])))
}

function prepareStatement(
  snapshot: Snapshot,
  cluster: Cluster,
  statement: DescribedStatement,
  levels: readonly ConsistencyLevel[],
): AssessedCluster {
  const { queryClass, keyspace, level } = statement
  const operation = toRequestOperation(queryClass)
  const selection = { keyspaces: [keyspace!.name], operations: [operation], ...(levels.length > 0 && { levels }) }
  const subject = prepareAssessment(buildScenario(cluster, { keyspaces: selection.keyspaces }), selection, snapshot)
  // A transaction commits at the ordinary level.
  const commit = operation === 'lwt' && level && listAllowedLevels('write').includes(level) && { commitLevel: level }
  const requests = statement.requests ?? subject.expected.requests.map(request => ({ ...request, ...commit }))
  return replaceRequests(subject, requests)
}

/** Returns the paragraphs about the replicas, and about the failures with their assumptions. */
function renderAssessment(subject: AssessedCluster): readonly string[] {
  const scorecard = runToCompletion(computeScorecard(subject))
  const { faultWarnings, now, lines, warning, assumptions, lineDoubts, notes } = describeScorecard(subject, scorecard)
  const results = scorecard.current.results.filter(({ source }) => source !== 'login')
  const commits = unique(results.flatMap(request => (hasDefaultCommitLevel(request) ? [] : request.commitLevel!)))
  const needs = joinSentences(
    ...explainRequests(subject, results),
    commits.length > 0 && `It commits at ${commits.join(' or ')}.`,
  )

  const failsNow = now?.result === 'fails'
  const verdicts = [...(now ? [renderLine(now)] : []), ...(failsNow ? [] : renderRows(subject, scorecard, lines))]
  const caveats = joinSentences(
    warning,
    formatAssumptions(assumptions),
    ...(failsNow ? lineDoubts : []),
    ...notes,
    countAssumedNodes(subject.scenario.cluster),
  )
  const failures = [
    ...faultWarnings.map(says => `**WARN** ${renderMarkdownText(says)}`),
    ...verdicts,
    renderMarkdownText(caveats),
  ]
    .filter(Boolean)
    .join('  \n')
  return [renderMarkdownText(needs || 'Its replicas are unknown.'), failures]
}

const renderLine = (line: ScorecardLine): string =>
  `**${getVerdictStatus(line)}** ${renderMarkdownText(explainScorecardLine(line))}`

/** A hover is cut off at the bottom, so failures come first. They need no numbers, which stand above them. */
function renderRows(
  subject: AssessedCluster,
  scorecard: Scorecard,
  lines: readonly ScorecardLine[],
): readonly string[] {
  const failing = scorecard.rows.filter(row => getVerdictStatus(row) === 'FAIL')
  const byCause = groupBy(failing, ({ assessment }) => selectWorstResults(assessment)[0]?.unmet?.dependency.kind)

  return [
    ...[...byCause].map(([cause, rows]) => `**FAIL** ${summarizeFailures(subject, rows)}${formatCause({ cause })}.`),
    ...lines.filter(line => line.result !== 'ok' && getVerdictStatus(line) !== 'FAIL').map(renderLine),
    ...summarizeSurvivals(subject, scorecard).map(sentence => `**OK** ${sentence}`),
  ]
}

function explainRequests(subject: AssessedCluster, results: readonly RequestResult[]): readonly string[] {
  // An outcome has the counts of its tightest phase, which may be the commit of a transaction.
  const phases = results.map(request => ({ ...request, ...getDefaultCommitLevel(request.operation, request.level) }))
  const healthy = assessRequests(subject, { basis: subject.scenario, failure: noFailure }, phases)
  if (!healthy[0]) return []
  const { replication } = healthy[0]
  const named = replication.kind === 'simple' ? [] : replication.rfByDatacenter.keys()
  const quorum = {
    replication,
    datacenters: unique([...subject.scenario.cluster.datacenters.map(({ name }) => name), ...named]),
  }
  return [...groupBy(healthy, ({ level }) => level)].flatMap(([level, group]) => {
    const required = group.flatMap(({ outcome }) =>
      outcome.required.flatMap(({ datacenter, needed, batchlog, full }) => {
        const rf = datacenter === null ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
        return batchlog || full ? [] : { datacenter, needed, rf }
      }),
    )
    return describeNeeds(level, required, quorum)
  })
}
