/**
 * The human-readable report of `simulate`: the results with failures first, followed by the tables, recovery advice,
 * timeline and assumptions.
 */

import { formatDuration } from '../format/duration.ts'
import { formatEstimate } from '../format/estimate.ts'
import { msg } from '../format/message-template.ts'
import { formatList, pluralize } from '../format/text-format.ts'
import { buildReportListBlock, buildStatusLinesBlock, noClusterText, type ReportBlock } from './document.ts'
import type { ClusterFailureReport, FailureReport, FailureTextReportData } from './failure-report.ts'
import { buildMeshFailureBlocks } from './mesh/mesh-failure-report.ts'
import { buildOutageGateBlocks } from './outage-gate.ts'
import { buildOutcomeTables } from './outcome-tables.ts'
import { describeCluster, describeMissingFacts, sortLargestClusterFirst } from './scenario-lines.ts'
import { buildReportFootnote } from './table-selection.ts'

/** Limits that keep a cluster with dozens of keyspaces on about one screen. `--verbose` lifts them. */
const maxLinesPerStatus = 6
const maxTables = 3

export function buildFailureDocument(
  { report, pages }: { readonly report: FailureReport; readonly pages: readonly FailureTextReportData[] },
  verbose: boolean,
): readonly ReportBlock[] {
  const gate = report.gate ? buildOutageGateBlocks(report.gate) : []
  if (pages.length + report.meshes.length === 0) return [{ kind: 'footnote', text: noClusterText }, ...gate]
  return [
    ...sortLargestClusterFirst(pages).flatMap(page =>
      buildClusterBlocks(report.clusters[pages.indexOf(page)]!, page, verbose),
    ),
    ...report.meshes.flatMap(mesh => buildMeshFailureBlocks(mesh, verbose)),
    ...gate,
  ]
}

function buildClusterBlocks(
  failure: ClusterFailureReport,
  page: FailureTextReportData,
  verbose: boolean,
): readonly ReportBlock[] {
  const lines = failure.says.map(({ status, says }) => ({ status, text: says }))
  const tables = buildOutcomeTables(page, verbose)
  const shown = verbose ? tables : tables.slice(0, maxTables)
  const hidden = tables.length > shown.length ? ` and ${pluralize(tables.length - shown.length, 'more table')}` : ''
  const hasLevelInUse = shown.some(table => table.hasLevelInUse)
  return [
    { kind: 'title', text: `${describeCluster(page.scenario.cluster)}: ${describeOutage(failure, page)}` },
    ...buildStatusLinesBlock(lines, verbose ? Number.POSITIVE_INFINITY : maxLinesPerStatus),
    ...shown.map(({ block }) => block),
    ...buildReportFootnote(
      page.scenario,
      hasLevelInUse,
      verbose || shown.length === 0 ? undefined : `all levels${hidden}`,
    ),
    ...buildReportListBlock('What to do', page.advice),
    ...buildReportListBlock('Load and recovery time', page.costNotes),
    ...buildTimeline(page.timeline),
    ...buildReportListBlock(
      'Assumptions',
      failure.assuming.filter(text => !page.scenario.notices.includes(text)),
    ),
    ...buildReportListBlock('Not known', describeMissingFacts(failure.unknown)),
  ]
}

const targetNouns: Readonly<Record<string, string>> = {
  node: 'node',
  rack: 'rack',
  dc: 'datacenter',
  tunnel: 'tunnel',
  gateway: 'gateway',
}

/** Describes the failure for the title: `datacenter amsterdam is down for 6 h (db1, db2, db3)`. */
function describeOutage({ lost, snapshot }: ClusterFailureReport, page: FailureTextReportData): string {
  const down = (snapshot?.down ?? []).filter(name => !page.targets.includes(`node:${name}`))
  if (page.targets.length > 0) {
    const nodes = lost.nodes.filter(name => !down.includes(name))
    if (down.length === 0) return describeTargets(lost, page)
    return msg`${describeTargets({ ...lost, nodes }, page)}, and ${down} [is|are] already down`
  }
  if (down.length > 0) return msg`[node|nodes] ${down} [is|are] down now`
  const { assumedUp = [], ignored = [], isPartial = false } = page.scenario.snapshot ?? {}
  return assumedUp.length + ignored.length > 0 || isPartial ? 'all nodes are assumed to be up' : 'all nodes are up'
}

function describeTargets(lost: ClusterFailureReport['lost'], { targets, forSeconds }: FailureTextReportData): string {
  const parts = Object.entries(targetNouns).flatMap(([kind, noun]) => {
    const names = targets.filter(target => target.startsWith(`${kind}:`)).map(target => target.slice(kind.length + 1))
    return names.length > 0 ? `${noun}${names.length > 1 ? 's' : ''} ${formatList(names, 6)}` : []
  })
  const duration = forSeconds === undefined ? '' : ` for ${formatDuration(forSeconds * 1000, 'rounded')}`
  const omitsNodeList = lost.nodes.length === 0 || targets.every(target => target.startsWith('node:'))
  const nodes = lost.nodes.length > 4 ? pluralize(lost.nodes.length, 'node') : lost.nodes.join(', ')
  return `${formatList(parts, 5)} ${targets.length === 1 ? 'is' : 'are'} down${duration}${omitsNodeList ? '' : ` (${nodes})`}`
}

function buildTimeline(timeline: ClusterFailureReport['timeline']): readonly ReportBlock[] {
  // Hint expiry has no effect once coordinators have stopped storing hints.
  const lastStored = Math.max(0, ...timeline.filter(({ event }) => event === 'hints-stop').map(({ after }) => after))
  const rows = timeline
    .filter(({ event, after }) => event !== 'hints-expire' || after < lastStored)
    .map(({ event, after, text }) => [formatEventTime(event, after), text])
  return rows.length > 0
    ? [{ kind: 'table', heading: 'Timeline', columns: ['After', 'Event'], hideHeader: true, rows }]
    : []
}

function formatEventTime(event: ClusterFailureReport['timeline'][number]['event'], after: number): string {
  if (event === 'hints-full') return formatEstimate({ value: after, unit: 's', relation: 'about' })
  if (event === 'hints-delivered') return formatEstimate({ value: after, unit: 's', relation: 'atLeast' })
  return formatDuration(Math.round(after) * 1000, 'rounded')
}
