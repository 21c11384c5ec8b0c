/** Words the shared assessment of a statement: what it asks of the cluster, and which failures it tolerates. */
import { noFailure } from '../../analysis/network/reachability.ts'
import { type ConsistencyLevel, listAllowedLevels } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import { groupBy } from '../../collections/group-by.ts'
import { unique } from '../../collections/lists.ts'
import { runToCompletion } from '../../control-flow/task.ts'
import { escapeMarkdownText, formatBold, renderMarkdownText } from '../../format/escape.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster, Keyspace } from '../../model/cluster/cluster.ts'
import { formatClusterName } from '../../model/cluster/cluster-name.ts'
import { isSingleNodeWithoutGoal } from '../../model/cluster/single-node.ts'
import { toRequestOperation } from '../../model/keyspace/query-operation.ts'
import { describeLevelRequirements } from '../../reports/keyspace-hover.ts'
import { formatNeededReplicas } from '../../reports/level-in-use.ts'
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
import { computeScorecard } from '../../simulation/verdict/scorecard.ts'
import {
  describeScorecard,
  formatScorecardLine,
  listScorecardLines,
} from '../../simulation/wording/scorecard-messages.ts'
import { statusByVerdict } from '../../simulation/wording/summary-lines.ts'
import type { QueryClass, QueryReach } from '../../validation/cql/query/classify-query.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { LayeredHover } from '../editor-types.ts'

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
  const origin = !statement.serialLevel && levels.join() === 'SERIAL' ? ', the default of cqlsh and the drivers' : ''
  const summary =
    summarizeClass(queryClass) + (isTransaction ? ` Its serial level is ${levels.join(' or ')}${origin}.` : '')
  const rejected = levels.find(level => !listAllowedLevels(toRequestOperation(queryClass)).includes(level))
  if (rejected) return { markdown: `${summary}\n\nCassandra does not support ${rejected} for this statement.` }
  if (!keyspace) return { markdown: summary }
  const { cluster, name } = keyspace
  if (!cluster || isSingleNodeWithoutGoal(cluster)) {
    const [level = 'LOCAL_QUORUM'] = levels
    const label = levels.length > 0 ? level : `${level} (assumed)`
    return {
      markdown: [summary, ...describeLevelRequirements(keyspace, level).map(needs => `${label} ${needs}.`)].join(
        '\n\n',
      ),
    }
  }
  const place = `Keyspace ${formatBold(name)}${snapshot.clusters.length > 1 ? ` in cluster ${formatBold(formatClusterName(cluster.name))}` : ''}`
  return {
    markdown: `${summary}\n\n${place}: ${renderAssessment(prepareStatement(snapshot, cluster, statement, levels))}`,
    link: {
      title: 'Simulate failure…',
      command: { name: 'foretell.simulate', arguments: [{ keyspace: name, cluster: cluster.name }] },
    },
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
  const subject = prepareAssessment(buildScenario(cluster), selection, snapshot)
  // A transaction commits at the ordinary level.
  const commit = operation === 'lwt' && level && listAllowedLevels('write').includes(level) && { commitLevel: level }
  const requests = statement.requests ?? subject.expected.requests.map(request => ({ ...request, ...commit }))
  return { ...subject, expected: { ...subject.expected, requests } }
}

function renderAssessment(subject: AssessedCluster): string {
  const scorecard = runToCompletion(computeScorecard(subject))
  const text = describeScorecard(subject, scorecard)
  const { assumptions, notes } = text
  const results = scorecard.current.results.filter(({ source }) => source !== 'login')
  // An outcome has the counts of its tightest phase, which may be the commit of a transaction.
  const phases = results.map(request => ({ ...request, ...getDefaultCommitLevel(request.operation, request.level) }))
  const healthy = assessRequests(subject, { basis: subject.scenario, failure: noFailure }, phases)
  const commits = unique(results.flatMap(request => (hasDefaultCommitLevel(request) ? [] : request.commitLevel!)))
  const math = [...groupBy(healthy, ({ level }) => level)].flatMap(([level, group]) => {
    const alternatives = unique(group.map(describeNeededReplicas)).filter(Boolean)
    return alternatives.length > 0 ? `${level} needs ${alternatives.join(', or ')}.` : []
  })
  if (commits.length > 0) math.push(`It commits at ${commits.join(' or ')}.`)
  const caveats = [
    ...(text.warning ? [text.warning] : []),
    ...(assumptions.length > 0 ? [`Assuming ${formatList(assumptions, assumptions.length)}.`] : []),
    ...notes,
  ]
  return [
    math.join(' ') || 'its replicas are unknown.',
    listScorecardLines(text)
      .map(line => `- **${statusByVerdict[line.result]}** ${renderMarkdownText(formatScorecardLine(line))}`)
      .join('\n'),
    renderMarkdownText(caveats.join(' ')),
  ]
    .filter(Boolean)
    .join('\n\n')
}

function describeNeededReplicas({ outcome, replication, level }: RequestResult): string {
  const clauses = outcome.required.flatMap(({ datacenter, needed, batchlog, full }) => {
    if (batchlog || full) return []
    const rf = datacenter === null ? getTotalRf(replication) : getDatacenterRf(replication, datacenter)
    return `${formatNeededReplicas(level, needed, rf)}${datacenter === null ? '' : ` in ${escapeMarkdownText(datacenter)}`}`
  })
  return unique(clauses).join(' and ')
}
