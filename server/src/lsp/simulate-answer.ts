/** Answers to the requests about failures: what can be lost, what a loss does, how the workspace stands. */

import { failureMarkdown } from '../core/features/reports/failure-markdown.ts'
import { failureBesideBase } from '../core/features/reports/failure-on-base.ts'
import { failureInSlices } from '../core/features/reports/failure-report.ts'
import { keyspaceMarkdown } from '../core/features/reports/keyspace-hover.ts'
import { losableThingsOf } from '../core/features/reports/losable-things.ts'
import { outageAdvice } from '../core/features/reports/outage-advice.ts'
import { resilienceMarkdown } from '../core/features/reports/resilience-markdown.ts'
import type { Slices } from '../core/text/in-slices.ts'
import { configurationPaths, type Snapshot } from '../core/workspace/snapshot.ts'
import type { LosableThingAnswer, SimulateAnswer, SimulateParams, Status } from './custom-requests.ts'
import type { Session } from './session.ts'

export function losableThings(snapshot: Snapshot): LosableThingAnswer[] {
  return losableThingsOf(snapshot).map(({ span: _, ...thing }) => thing)
}

/** A page for people and the stable JSON. With nothing lost, a keyspace's page alone. */
export function* simulate(snapshot: Snapshot, params: SimulateParams, base?: Session['base']): Slices<SimulateAnswer> {
  const { lose, cluster, keyspace } = params
  if (lose.length === 0 && keyspace !== undefined) {
    const found = snapshot.keyspaces.find(
      each => each.name === keyspace && (cluster === undefined || each.cluster?.name === cluster),
    )
    if (found) {
      const breaks = found.cluster ? resilienceMarkdown(snapshot, found.name, found.cluster.name) : ''
      return {
        markdown: [`# What ${found.name} survives`, keyspaceMarkdown(found), breaks].filter(Boolean).join('\n\n'),
      }
    }
  }
  const answer = yield* failureInSlices(snapshot, params)
  if (answer.problem !== undefined) return { problem: answer.problem, markdown: '' }
  const markdown = failureMarkdown(answer.report, answer.pages, lose)
  const { report } = answer
  if (cluster === undefined) return { markdown, report }
  const advice = outageAdvice(snapshot, cluster, lose)
  const [own] = report.clusters
  if (!base || !own) return { markdown, report, advice }
  const { failure, says } = yield* failureBesideBase(
    { name: base.name, snapshot: base.workspace.snapshot() },
    snapshot,
    own,
    lose,
  )
  return { markdown, report: { ...report, clusters: [failure] }, advice, compared: says }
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
