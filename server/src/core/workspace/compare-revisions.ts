/**
 * What is to say of an edit: findings that are new with it and those that it mends, and what rules about changes say of
 * running clusters. Findings are matched after nodes are: a renamed folder changes nothing.
 */

import { memo } from '../cache/memo.ts'
import { type Comparison, compareModels } from '../changes/comparison.ts'
import { movedFiles } from '../changes/moved-files.ts'
import type { Finding } from '../findings/finding.ts'
import { findingsMissingIn } from '../findings/known-findings.ts'
import { mergeClusterFindings } from '../findings/schema-findings.ts'
import { type CalledNames, namesOfModel } from '../findings/thing-names.ts'
import type { MeshHost } from '../model/mesh/mesh.ts'
import { pathsOfNode } from '../model/node/node.ts'
import { checkChange, checkTemplateEdit } from './ask-rules.ts'
import { concludeChanges } from './conclude.ts'
import type { Snapshot } from './snapshot.ts'

export interface RevisionsCompared {
  readonly comparison: Comparison
  /** Findings of the state that were not there before, and those of the change; by place. */
  readonly added: readonly Finding[]
  readonly fixed: readonly Finding[]
}

/** `today` is `YYYY-MM-DD`: suppressions expire by it. */
export function compareRevisions(before: Snapshot, after: Snapshot, today: string | undefined): RevisionsCompared {
  const comparison = compareModels(before, after)
  const names = namesOfModel(after)
  const was = { findings: before.findings, names: namesOfModel(before, presentNames(comparison, before, after)) }
  const is = { findings: after.findings, names }
  const joined = new Set(comparison.clusters.flatMap(cluster => cluster.added.flatMap(node => [...pathsOfNode(node)])))
  const ofState = findingsMissingIn(was, is, ({ span }) => joined.has(span.file.path))
  const findingsByCluster = comparison.clusters.map(change => [change.after, checkChange(change)] as const)
  const ofChange = [
    ...mergeClusterFindings(findingsByCluster, after.reportingClusters),
    ...comparison.templates.flatMap(checkTemplateEdit),
  ]
  const files = [...after.parsed.values()]
  const { declared } = after
  return {
    comparison,
    added: concludeChanges(ofChange, ofState, { files, declared, names, today }),
    fixed: findingsMissingIn(is, was),
  }
}

/** What things of the revision before are called now. */
function presentNames(comparison: Comparison, before: Snapshot, after: Snapshot): CalledNames {
  const nodes = new Map(comparison.clusters.flatMap(one => one.nodes.map(pair => [pair.before, pair.after.name])))
  const clusters = new Map(comparison.clusters.map(one => [one.before, one.after.name]))
  const moved = movedFiles(comparison, before.parsed, after.parsed)
  const path = (was: string) => moved.get(was) ?? was
  const hosts = new Map(
    after.meshes.flatMap(mesh => mesh.ends.map(({ file, host }) => [file.file.path, host.name] as const)),
  )
  return {
    cluster: cluster => clusters.get(cluster) ?? cluster.name,
    node: node => nodes.get(node) ?? node.name,
    host: memo((host: MeshHost) => hosts.get(path(host.ends[0]?.file.file.path ?? '')) ?? host.name),
    path,
  }
}
