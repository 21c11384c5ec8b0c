/**
 * Filters findings in schema files that are never executed, and removes duplicates in schema files that several
 * clusters share.
 */

import { addToGroup } from '../../collections/group-by.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { isRendered, resolveOrigin } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import type { RawFinding } from '../finding.ts'
import { noFixes } from '../revise-finding.ts'

/**
 * Drops the rejections and the fixes in a schema record. A record is never executed, so Cassandra rejects nothing in
 * it, and editing it changes nothing.
 */
export function filterUnexecutedSchemas(
  findings: readonly RawFinding[],
  files: readonly ParsedFile[],
): readonly RawFinding[] {
  const records = new Set(files.flatMap(parsed => (parsed.kind === 'cql' && parsed.isSchemaDump ? parsed.file : [])))
  const outputs = new Set(files.flatMap(parsed => (parsed.kind === 'saved-output' ? parsed.file : [])))
  const isInOutput = (span: Span) => outputs.size > 0 && outputs.has(resolveOrigin(span).file)
  return findings.flatMap(finding => {
    const { rule, effect, span } = finding
    const isRecord = records.has(span.file) || (isRendered(span.file) && isInOutput(span))
    if (!isRecord || rule === 'syntax/merge-conflict') return finding
    const isAboutExecution = effect === 'refuses' || rule === 'migration/refused-after-upgrade'
    return isAboutExecution ? [] : { ...finding, fixes: noFixes }
  })
}

/**
 * Merges the findings of all clusters. In a schema that several clusters share, only the findings of its reporting
 * clusters are kept, and each only once.
 */
export function mergeClusterFindings(
  findingsByCluster: readonly (readonly [Cluster, readonly RawFinding[]])[],
  reportingClusters: ReadonlyMap<SourceFile, readonly Cluster[]>,
): readonly RawFinding[] {
  const merged: RawFinding[] = []
  const shared = new Map<string, { readonly rank: number; readonly finding: RawFinding }[]>()
  for (const [cluster, findings] of findingsByCluster)
    for (const finding of findings) {
      if (isAboutBorrowedKeyspace(finding, cluster, reportingClusters)) continue
      const { file, start } = finding.span
      const rank = reportingClusters.get(file)?.indexOf(cluster)
      if (rank === undefined) merged.push(finding)
      else if (rank >= 0) addToGroup(shared, `${finding.rule} ${start} ${file.path}`, { rank, finding })
    }
  for (const repeats of shared.values()) {
    const best = repeats.reduce((min, { rank }) => Math.min(min, rank), Number.POSITIVE_INFINITY)
    for (const { rank, finding } of repeats) if (rank === best) merged.push(finding)
  }
  return merged
}

/** The assertions and workloads of foretell.yaml are not meant for a single node that shares the real schema. */
function isAboutBorrowedKeyspace(
  { entities, relatedEntities }: RawFinding,
  cluster: Cluster,
  reportingClusters: ReadonlyMap<SourceFile, readonly Cluster[]>,
): boolean {
  if (cluster.nodes.length > 1) return false
  return [...entities, ...relatedEntities].some(entity => {
    const keyspace = entity.kind === 'use' || entity.kind === 'table' ? entity.keyspace : entity
    return keyspace.kind === 'keyspace' && reportingClusters.get(keyspace.statement.file)?.includes(cluster) === false
  })
}
