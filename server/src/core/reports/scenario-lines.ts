/** The lines of a report that describe its scenario: its cluster, its saved output and its assumptions. */

import { groupBy } from '../collections/group-by.ts'
import { joinSentences } from '../format/message-template.ts'
import { capitalize } from '../format/text-format.ts'
import { type Cluster, isSketch } from '../model/cluster/cluster.ts'
import { formatClusterName } from '../model/cluster/cluster-name.ts'
import type { MissingFact } from '../simulation/scenario/cluster-projection.ts'
import type { Scenario } from '../simulation/scenario/scenario.ts'
import { countAssumedNodes } from '../simulation/wording/assumed-node-messages.ts'
import type { VerdictAssumption } from '../simulation/wording/verdict-assumptions.ts'
import { buildReportListBlock, type ReportBlock } from './document.ts'
import type { FactRequest } from './fact-request.ts'
import { askForFacts, pointToFacts } from './fact-request.ts'

/**
 * Sorts pages by cluster size, largest first, so that a one-node development cluster does not push the production
 * cluster out of view.
 */
export function sortLargestClusterFirst<T>(pages: readonly T[], getScenario: (page: T) => Scenario): readonly T[] {
  return pages.toSorted((a, b) => getScenario(b).cluster.nodes.length - getScenario(a).cluster.nodes.length)
}

/** Formats a title such as `Cluster orders (Cassandra 5.0)`. */
export function describeCluster(cluster: Cluster): string {
  const { name, version } = cluster
  return `Cluster ${isSketch(cluster) ? name : formatClusterName(name)} (Cassandra ${version.series}${version.stated ? '' : ' assumed'})`
}

/** The `snapshot` field of the JSON reports. */
export interface ReportedSavedState {
  readonly files: readonly string[]
  /** The nodes that count as down before any simulated failure. */
  readonly down: readonly string[]
  /** The nodes whose state no output gives. */
  readonly assumedUp: readonly string[]
}

/** Returns the fields of the JSON reports that say where the nodes come from, unless files declare them. */
export function reportNodeSource({ savedState, cluster }: Scenario): {
  readonly snapshot?: ReportedSavedState
  readonly assumedNodes?: true
} {
  if (cluster.hasAssumedNodes) return { assumedNodes: true }
  if (!savedState) return {}
  const { files, down, assumedUp } = savedState
  return { snapshot: { files, down: down.map(({ name }) => name), assumedUp: assumedUp.map(({ name }) => name) } }
}

interface AnsweredCluster {
  readonly scenario: Scenario
  readonly missing: FactRequest
  readonly isUnknown: boolean
  /** Those that the answer has stated. */
  readonly assumptions: readonly VerdictAssumption[]
}

/**
 * Builds the end of a report, once for all its clusters: where the nodes come from, further `options`, and the one way
 * to state what is missing.
 */
export function buildFooterBlocks(
  answers: readonly AnsweredCluster[],
  options: readonly (string | false)[],
  hasGate = false,
): readonly ReportBlock[] {
  const block = askForFacts(answers.flatMap(({ missing, isUnknown }) => (isUnknown ? missing : [])))

  // The reasons of a gate already say what is assumed.
  const asked = hasGate ? [] : answers
  const counts = asked.flatMap(({ scenario: { cluster }, assumptions }) => {
    const count = !assumptions.some(({ kind }) => kind === 'nodes') && countAssumedNodes(cluster)
    return count && answers.length > 1 ? `In cluster ${formatClusterName(cluster.name)}, ${count}` : count || []
  })

  const text = joinSentences(...counts, ...options, !block && pointToFacts(asked.map(({ missing }) => missing)))
  return [
    ...(text === '' ? [] : [{ kind: 'footnote', text } as const]),
    ...(block ? [{ kind: 'yaml', ...block } as const] : []),
  ]
}

/** Builds the lists of what is assumed and what is not known, apart from what the status lines say. */
export function buildAssumptionBlocks(
  assuming: readonly string[],
  facts: readonly MissingFact[],
  { notices }: Scenario,
): readonly ReportBlock[] {
  return [
    ...buildReportListBlock(
      'Assumptions',
      assuming.filter(text => !notices.includes(text)),
    ),
    ...buildReportListBlock('Not known', describeUnknownFacts(facts)),
  ]
}

export function describeUnknownFacts(facts: readonly MissingFact[]): readonly string[] {
  const rest = facts.filter(({ kind }) => kind !== 'nodes' && kind !== 'replication')
  return [...groupBy(rest, ({ kind, fact, why }) => `${kind ?? fact} ${why}`).values()].map(
    ([first, ...others]) =>
      `${capitalize(first!.fact)}${others.length > 0 ? ` and ${others.length} more` : ''}: ${first!.why}.`,
  )
}
