/**
 * What is to say of an edit: findings that are new with it and those that it mends, and what rules about changes say of
 * running clusters. Findings are matched after nodes are: a renamed folder changes nothing.
 */

import { memoize } from '../cache/memo.ts'
import { type Comparison, compareModels } from '../changes/comparison.ts'
import { findMovedFiles } from '../changes/moved-files.ts'
import type { Finding } from '../findings/finding.ts'
import { subtractFindings } from '../findings/known-findings.ts'
import { mergeClusterFindings } from '../findings/schema-findings.ts'
import { createEntityResolver, type NameProvider } from '../findings/thing-names.ts'
import type { MeshHost } from '../model/mesh/mesh.ts'
import { getNodeFilePaths } from '../model/node/node.ts'
import { checkChange, checkTemplateEdit } from './ask-rules.ts'
import { finalizeChangeFindings } from './conclude.ts'
import type { Snapshot } from './snapshot.ts'

export interface RevisionComparison {
  readonly comparison: Comparison
  /** Findings of the state that were not there before, and those of the change; by place. */
  readonly added: readonly Finding[]
  readonly fixed: readonly Finding[]
}

/** `today` is `YYYY-MM-DD`: suppressions expire by it. */
export function compareRevisions(before: Snapshot, after: Snapshot, today: string | undefined): RevisionComparison {
  const comparison = compareModels(before, after)
  const resolver = createEntityResolver(after)
  const previous = {
    findings: before.findings,
    resolver: createEntityResolver(before, mapToCurrentNames(comparison, before, after)),
  }
  const current = { findings: after.findings, resolver }
  const addedNodePaths = new Set(
    comparison.clusters.flatMap(cluster => cluster.added.flatMap(node => [...getNodeFilePaths(node)])),
  )
  const stateFindings = subtractFindings(previous, current, ({ span }) => addedNodePaths.has(span.file.path))
  const findingsByCluster = comparison.clusters.map(change => [change.after, checkChange(change)] as const)
  const changeFindings = [
    ...mergeClusterFindings(findingsByCluster, after.reportingClusters),
    ...comparison.templates.flatMap(checkTemplateEdit),
  ]
  const files = [...after.parsed.values()]
  const { configs } = after
  return {
    comparison,
    added: finalizeChangeFindings(changeFindings, stateFindings, { files, configs, names: resolver, today }),
    fixed: subtractFindings(current, previous),
  }
}

/** What things of the revision before are called now. */
function mapToCurrentNames(comparison: Comparison, before: Snapshot, after: Snapshot): NameProvider {
  const nodeNames = new Map(
    comparison.clusters.flatMap(change => change.nodes.map(pair => [pair.before, pair.after.name])),
  )
  const clusterNames = new Map(comparison.clusters.map(change => [change.before, change.after.name]))
  const movedPaths = findMovedFiles(comparison, before.parsed, after.parsed)
  const path = (oldPath: string) => movedPaths.get(oldPath) ?? oldPath
  const hostNames = new Map(
    after.meshes.flatMap(mesh => mesh.interfaces.map(({ file, host }) => [file.file.path, host.name] as const)),
  )
  return {
    cluster: cluster => clusterNames.get(cluster) ?? cluster.name,
    node: node => nodeNames.get(node) ?? node.name,
    host: memoize((host: MeshHost) => hostNames.get(path(host.interfaces[0]?.file.file.path ?? '')) ?? host.name),
    path,
  }
}
