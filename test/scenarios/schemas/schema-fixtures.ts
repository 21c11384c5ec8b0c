/** Shared fixtures and summaries for the tests of schema discovery. */

import { expandOccurrences } from '../../../server/src/core/findings/finding.ts'
import { buildNodesReport } from '../../../server/src/core/reports/nodes/nodes-report.ts'
import { severityByEffect } from '../../../server/src/core/rules/rule.ts'
import type { Snapshot } from '../../../server/src/core/workspace/snapshot.ts'
import { createWorkspace } from '../../../server/src/core/workspace/workspace.ts'

export type Files = Readonly<Record<string, string>>

/** Returns a Compose file for one cluster with all nodes in one datacenter. */
export function createComposeCluster(name: string, nodeCount: number, datacenter = 'north'): string {
  const services = Array.from(
    { length: nodeCount },
    (_, i) => `  ${name}${i + 1}:
    image: cassandra:4.1
    environment:
      CASSANDRA_CLUSTER_NAME: ${name}
      CASSANDRA_SEEDS: ${nodeCount > 1 ? `${name}1,${name}2` : `${name}1`}
      CASSANDRA_DC: ${datacenter}
      CASSANDRA_ENDPOINT_SNITCH: GossipingPropertyFileSnitch
`,
  )
  return `services:\n${services.join('')}`
}

export const simpleStrategy = (factor: number): string => `{'class': 'SimpleStrategy', 'replication_factor': ${factor}}`
export const networkTopology = (datacenter: string, factor = 3): string =>
  `{'class': 'NetworkTopologyStrategy', '${datacenter}': ${factor}}`
export const createKeyspace = (replication: string, name = 'shop'): string =>
  `CREATE KEYSPACE IF NOT EXISTS ${name} WITH replication = ${replication};`

export function analyze(files: Files): Snapshot {
  const workspace = createWorkspace({ today: '2026-06-01' })
  workspace.apply({ set: Object.entries(files).map(([path, text]) => ({ path, text })) })
  return workspace.snapshot()
}

/** Analyzes the files together with a cluster of three nodes in datacenter `north`. */
export function analyzeWithCluster(files: Files): Snapshot {
  return analyze({ 'compose.yaml': createComposeCluster('main', 3), ...files })
}

/** Describes each keyspace of each cluster as `cluster/name option=value …`, with `?` for unknown values. */
export function describeKeyspaces(snapshot: Snapshot): readonly string[] {
  const hideUnknown = (text: string) => text.replaceAll(/\$\{\w+\}/g, '?')
  return buildNodesReport(snapshot, snapshot.clusters, []).clusters.flatMap(({ cluster, keyspaces }) =>
    keyspaces.map(({ name, replication }) => {
      const { class: strategy, ...options } = replication as Record<string, unknown>
      const factors = Object.entries(options).map(
        ([key, value]) => `${key.replace('replication_factor', 'rf')}=${typeof value === 'object' ? '?' : value}`,
      )
      return hideUnknown(`${cluster}/${name} ${factors.join(' ') || strategy || 'unknown'}`)
    }),
  )
}

/** Lists errors and warnings as `rule path`, once for each location. */
/** Lists the errors and warnings, including those that are only infos because the clusters here are labs. */
export function listProblems(snapshot: Snapshot): readonly string[] {
  return snapshot.findings
    .flatMap(expandOccurrences)
    .filter(({ effect }) => ['error', 'warning'].includes(severityByEffect[effect]))
    .map(({ rule, span }) => `${rule} ${span.file.path}`)
}

export function listSkippedFiles(snapshot: Snapshot): readonly string[] {
  return snapshot.omitted.skipped.map(({ file, why }) => `${file}: ${why}`)
}
