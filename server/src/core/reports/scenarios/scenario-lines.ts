/** The lines of a report that describe its scenario: its cluster, its saved output and its assumptions. */

import { groupBy } from '../../collections/group-by.ts'
import { nameCommand } from '../../format/commands.ts'
import { joinSentences } from '../../format/message-template.ts'
import { bySurface, renderOn, type Surface, text } from '../../format/text.ts'
import { capitalize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getClusterLabel } from '../../model/cluster/cluster.ts'
import { statedClusterName, unnamedClusterName } from '../../model/cluster/cluster-name.ts'
import type { MissingFact } from '../../simulation/scenario/cluster-projection.ts'
import type { Scenario } from '../../simulation/scenario/scenario.ts'
import type { Doubt } from '../../simulation/verdict/doubts.ts'
import { countAssumedNodes } from '../../simulation/wording/assumed-node-messages.ts'
import { hasFinding } from '../../simulation/wording/doubt-messages.ts'
import { describeAssumptions, type VerdictAssumption } from '../../simulation/wording/verdict-assumptions.ts'
import { buildReportListBlock, type ReportBlock } from '../document.ts'
import type { FactBlock, FactRequest } from './fact-request.ts'
import { askForFacts, pointToFacts } from './fact-request.ts'

/**
 * Sorts pages by cluster size, largest first, so that a one-node development cluster does not push the production
 * cluster out of view.
 */
export function sortLargestClusterFirst<T>(pages: readonly T[], getScenario: (page: T) => Scenario): readonly T[] {
  return pages.toSorted((a, b) => getScenario(b).cluster.nodes.length - getScenario(a).cluster.nodes.length)
}

const unnamedTitles = new Map([
  [statedClusterName, 'The cluster in foretell.yaml'],
  [unnamedClusterName, 'The unnamed cluster'],
])

/** Formats a title such as `Cluster orders (Cassandra 5.0)`. */
export function describeCluster(cluster: Cluster): string {
  const { name, version } = cluster
  const title = unnamedTitles.get(name) ?? `Cluster ${getClusterLabel(cluster)}`
  return `${title} (Cassandra ${version.series}${version.stated ? '' : ' assumed'})`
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

/** Builds the paragraph on what a verdict assumes. `replacement` says how to give the real values. */
export function buildVerdictAssumptionBlocks(
  assumptions: readonly VerdictAssumption[],
  replacement: string | false,
): readonly ReportBlock[] {
  const { lead, items, rest } = describeAssumptions(assumptions)
  const closing = joinSentences(replacement, rest)
  if (items.length > 0) return [{ kind: 'enumeration', text: lead, items, closing }]
  return assumptions.length > 0 ? [{ kind: 'paragraph', text: joinSentences(lead, closing) }] : []
}

/** Only a report says this. The panel shows the same doubts, and has the findings beside them. */
export const offerCheck = (doubts: readonly Doubt[], surface: Surface = 'terminal'): string | false =>
  doubts.some(hasFinding) &&
  renderOn(surface, text`${bySurface('Run', 'Open')} ${nameCommand('check')} to see what to change.`)

export const schemaOffer =
  'To simulate your own keyspaces, save the output of `DESCRIBE SCHEMA` in a .cql file here, or add `--replication`.'

const findFactBlock = (answers: readonly AnsweredCluster[]): FactBlock | undefined =>
  askForFacts(answers.flatMap(({ missing, isUnknown }) => (isUnknown ? missing : [])))

/** Only the assumptions of a sole cluster say how to replace them. For several, the footer says it once. */
export function describeReplacement(
  answers: readonly AnsweredCluster[],
  surface: Surface = 'terminal',
): string | false {
  const [first, ...others] = answers
  if (!first || others.length > 0 || findFactBlock(answers)) return false
  if (describeAssumptions(first.assumptions).lead === '') return false
  return pointToFacts([first.missing], hasConfig(answers), surface)
}

const hasConfig = (answers: readonly AnsweredCluster[]): boolean =>
  answers.some(({ scenario }) => scenario.cluster.config.file !== undefined)

/**
 * Builds the end of a report, once for all its clusters: where the nodes come from, further `options`, and the one way
 * to state what is missing.
 */
export function buildFooterBlocks(
  answers: readonly AnsweredCluster[],
  options: readonly (string | false)[],
  hasGate = false,
  surface: Surface = 'terminal',
): readonly ReportBlock[] {
  const block = findFactBlock(answers)

  // The reasons of a gate already say what is assumed.
  const asked = hasGate ? [] : answers
  const counts = asked.flatMap(({ scenario: { cluster }, assumptions }) => {
    const count = !assumptions.some(({ kind }) => kind === 'nodes') && countAssumedNodes(cluster)
    return count && answers.length > 1 ? `In cluster ${cluster.name}, ${count}` : count || []
  })

  const requests = block || describeReplacement(answers) ? [] : asked.map(({ missing }) => missing)
  const text = joinSentences(...counts, pointToFacts(requests, hasConfig(answers), surface), ...options)
  return [
    ...(block ? [{ kind: 'yaml', ...block } as const] : []),
    ...(text === '' ? [] : [{ kind: 'footnote', text } as const]),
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
