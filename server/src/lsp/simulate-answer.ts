/** Answers to the requests about failures: what can be lost, what a loss does, how the workspace stands. */

import type { Slices } from '../core/control-flow/in-slices.ts'
import { markdownWords } from '../core/format/names-as-data.ts'
import type { Keyspace } from '../core/model/cluster/cluster.ts'
import { renderMarkdown } from '../core/reports/document.ts'
import { buildFailureDocument } from '../core/reports/failure-document.ts'
import { failureBesideBase } from '../core/reports/failure-on-base.ts'
import { failureInSlices } from '../core/reports/failure-report.ts'
import { keyspaceMarkdown } from '../core/reports/keyspace-hover.ts'
import { losableThingsOf } from '../core/reports/losable-things.ts'
import { outageAdvice } from '../core/reports/outage-advice.ts'
import { buildRestartDocument, buildTables } from '../core/reports/resilience-document.ts'
import { resilienceReport } from '../core/reports/resilience-report.ts'
import { configurationPaths, type Snapshot } from '../core/workspace/snapshot.ts'
import type { LosableThingAnswer, SimulateAnswer, SimulateParams, Status } from './custom-requests.ts'
import type { Session } from './session.ts'

export function losableThings(snapshot: Snapshot): LosableThingAnswer[] {
  return losableThingsOf(snapshot).map(({ span: _, ...thing }) => thing)
}

/** A page for people and the stable JSON. For a keyspace without a failure, the page of that keyspace. */
export function* simulate(snapshot: Snapshot, params: SimulateParams, base?: Session['base']): Slices<SimulateAnswer> {
  const { lose, cluster, keyspace, replication } = params
  const found =
    lose.length === 0 &&
    replication === undefined &&
    snapshot.keyspaces.find(each => each.name === keyspace && (cluster === undefined || each.cluster?.name === cluster))
  if (found) return { markdown: keyspacePage(snapshot, found) }
  const result = yield* failureInSlices(snapshot, params)
  if (!result.ok) return { problem: result.error, markdown: '' }
  const answer = result.value
  const markdown = renderMarkdown(buildFailureDocument(answer, false))
  const { report, pages } = answer
  const [own] = report.clusters
  if (cluster === undefined || !own) return { markdown, report }
  const advice = outageAdvice(pages[0]!)
  if (!base) return { markdown, report, advice }
  const { failure, says } = yield* failureBesideBase(
    { name: base.name, snapshot: base.workspace.snapshot() },
    snapshot,
    own,
    params,
  )
  return { markdown, report: { ...report, clusters: [failure] }, advice, compared: says }
}

function keyspacePage(snapshot: Snapshot, keyspace: Keyspace): string {
  const request = { keyspace: keyspace.name, cluster: keyspace.cluster?.name }
  const result = keyspace.cluster && resilienceReport(snapshot, request)
  const page = result?.ok ? result.value.pages[0] : undefined
  const title = { kind: 'title', text: 'Failures tolerated in the worst case' } as const
  const tables = page && page.rows.length > 0 ? renderMarkdown([title, ...buildTables(page, true)]) : ''
  return [`# Keyspace ${markdownWords(keyspace.name)}`, keyspaceMarkdown(keyspace), tables].filter(Boolean).join('\n\n')
}

export function restartPlanMarkdown({ clusters }: Snapshot): string {
  return `# Rolling restart\n\n${renderMarkdown(buildRestartDocument(clusters))}`
}

export function statusOf(snapshot: Snapshot): Status {
  const counts = { error: 0, warning: 0, info: 0, hint: 0 }
  for (const finding of snapshot.findings) counts[finding.severity]++
  const releases = new Set(snapshot.clusters.map(({ release }) => `${release.line}${release.stated ? '' : '?'}`))
  return {
    clusters: snapshot.clusters.length,
    datacenters: snapshot.clusters.reduce((sum, cluster) => sum + cluster.datacenters.length, 0),
    nodes: snapshot.nodes.length,
    keyspaces: snapshot.keyspaces.length,
    files: configurationPaths(snapshot).length,
    errors: counts.error,
    warnings: counts.warning,
    infos: counts.info + counts.hint,
    releases: [...releases].sort(),
  }
}
