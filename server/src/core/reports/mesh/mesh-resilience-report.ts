/** The result of `foretell resilience` for a standalone mesh: the hosts and tunnels that other hosts depend on. */

import { msg } from '../../format/message-template.ts'
import { formatList } from '../../format/text-format.ts'
import { isPeerOnly, type StandaloneMesh } from '../../model/mesh/standalone-meshes.ts'
import { listHostPairs } from '../../simulation/mesh/mesh-contacts.ts'
import { listSinglePointsOfFailure, type SinglePointOfFailure } from '../../simulation/mesh/mesh-failure.ts'
import { summaryLineStatuses } from '../../simulation/wording/summary-lines.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { buildReportListBlock, type ReportBlock } from '../document.ts'
import { type FaultsField, reportMeshFaults } from '../failure/reported-faults.ts'
import { buildMeshStatusLines } from './mesh-failure-report.ts'
import {
  describeCoveredAddresses,
  describeExistingGaps,
  formatHosts,
  listMeshAssumptions,
  type MeshSummaryLine,
  toSummaryLines,
} from './mesh-summary.ts'

export interface MeshResilience extends FaultsField {
  readonly mesh: string
  /** The summary lines, sorted by status. */
  readonly says: readonly MeshSummaryLine[]
  /** The worst come first. A tunnel that only its own two hosts use is not listed. */
  readonly singlePointsOfFailure: readonly {
    /** The target for `simulate --lose`: `host:hub`, `tunnel:a/hub`. */
    readonly target: string
    /** The number of pairs of hosts that stay up and lose contact. */
    readonly separatedPairs: number
    /** The hosts that are left without a tunnel. */
    readonly isolated: readonly string[]
  }[]
  readonly assuming: readonly string[]
}

export function buildMeshResilience(mesh: StandaloneMesh, snapshot: Snapshot): MeshResilience {
  const pairs = listHostPairs(mesh)
  const points = listSinglePointsOfFailure(mesh)
  const hostLines = points.flatMap(describeCriticalHost)
  const lines: MeshSummaryLine[] = [...toSummaryLines(describeExistingGaps(pairs), snapshot.coverage), ...hostLines]
  if (hostLines.length === 0 && pairs.some(({ contact }) => contact.kind === 'connected')) {
    const hasUnknownPairs =
      mesh.hosts.filter(isPeerOnly).length > 1 ||
      pairs.some(({ contact }) => contact.kind === 'unknown' || contact.kind === 'lans-only')
    lines.push(
      hasUnknownPairs
        ? { status: 'UNKNOWN', says: 'No single point of failure was found, but some routes are not in these files.' }
        : { status: 'OK', says: `No single host failure separates other hosts. ${describeCoveredAddresses(mesh)}` },
    )
  }
  return {
    mesh: mesh.name,
    ...reportMeshFaults(mesh, snapshot),
    says: summaryLineStatuses.flatMap(status => lines.filter(line => line.status === status)),
    singlePointsOfFailure: points.map(({ target, pairs, isolatedHosts }) => ({
      target: typeof target === 'string' ? `tunnel:${target}` : `host:${target.name}`,
      separatedPairs: pairs.length,
      isolated: isolatedHosts.map(({ name }) => name),
    })),
    assuming: listMeshAssumptions(mesh),
  }
}

function describeCriticalHost({ target, pairs, isolatedHosts }: SinglePointOfFailure): readonly MeshSummaryLine[] {
  if (typeof target === 'string') return []
  const effect =
    isolatedHosts.length > 0
      ? `${formatHosts(isolatedHosts)} will lose contact with every other host`
      : msg`${pairs.length} [pair|pairs] of other hosts will lose contact`
  return [{ status: 'WARN', says: `Host ${target.name} is a single point of failure. If it fails, ${effect}.` }]
}

const maxRows = 10

export function buildMeshResilienceBlocks(report: MeshResilience, verbose: boolean): readonly ReportBlock[] {
  const points = report.singlePointsOfFailure
  const shown = verbose ? points : points.slice(0, maxRows)
  const table: ReportBlock = {
    kind: 'table',
    heading: 'Failures that affect other hosts',
    columns: ['Failure', 'Pairs that lose contact', 'Hosts without a tunnel'],
    rows: shown.map(({ target, separatedPairs, isolated }) => [
      target.replace(':', ' '),
      String(separatedPairs),
      formatList(isolated, 6),
    ]),
    notes: shown.length < points.length ? [`${points.length - shown.length} more. Use \`--verbose\` to see all.`] : [],
  }
  return [
    { kind: 'title', text: `WireGuard mesh ${report.mesh}: single points of failure` },
    ...buildMeshStatusLines(report, verbose),
    ...(shown.length > 0 ? [table] : []),
    { kind: 'footnote', text: 'WireGuard does not fail over, so a failed tunnel separates all hosts that use it.' },
    ...buildReportListBlock('Assumptions', report.assuming),
  ]
}
