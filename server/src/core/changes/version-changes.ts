/** Finds the nodes whose Cassandra version differs between two revisions, and the span that states the new version. */

import { compareSeries } from '../catalog/cassandra-version.ts'
import type { VersionSeries } from '../catalog/versions/version-series.ts'
import { addToGroup } from '../collections/group-by.ts'
import type { Cluster } from '../model/cluster/cluster.ts'
import type { Node } from '../model/node/node.ts'
import type { ProjectConfig } from '../project-config/project-config.ts'
import { createSpan, type Span } from '../source/span.ts'
import type { BeforeAfter } from './match-by-keys.ts'

export interface VersionChange {
  readonly before: VersionSeries
  readonly after: VersionSeries
  readonly isDowngrade: boolean
  readonly nodes: readonly BeforeAfter<Node>[]
  readonly span: Span
}

interface ClusterNodes {
  readonly after: Cluster
  readonly nodes: readonly BeforeAfter<Node>[]
}

/**
 * Lists one change for each pair of old and new version series. Nodes whose version is only inferred in either revision
 * are skipped.
 */
export function listVersionChanges({ after: cluster, nodes }: ClusterNodes): readonly VersionChange[] {
  const groups = new Map<string, BeforeAfter<Node>[]>()
  for (const pair of nodes) {
    const [oldVersion, newVersion] = [pair.before.version, pair.after.version]
    if (!oldVersion.stated || !newVersion.stated || oldVersion.series === newVersion.series) continue
    const key = `${oldVersion.series} ${newVersion.series}`
    addToGroup(groups, key, pair)
  }
  return [...groups.values()].map(pairs => {
    const [{ before, after }] = pairs as [BeforeAfter<Node>]
    return {
      before: before.version.series,
      after: after.version.series,
      isDowngrade: compareSeries(after.version.series, before.version.series) < 0,
      nodes: pairs,
      span: getVersionSpan(cluster, after),
    }
  })
}

/** Returns the image tag, resource field or line of foretell.yaml that states the version, or else the node's span. */
export function getVersionSpan({ config }: Cluster, node: Node): Span {
  if (node.deployed?.version && !node.config.version) return node.deployed.version.span
  const nodeSpan = node.config.version ? node.config.span : undefined
  return nodeSpan ?? (config.own?.version ? config.own.span : findConfiguredVersionSpan(config)) ?? node.span
}

export function findConfiguredVersionSpan({ file }: ProjectConfig): Span | undefined {
  const match = file && /^cassandra[ \t]*:[ \t]*\S+/m.exec(file.text)
  return file && match ? createSpan(file, match.index, match.index + match[0].length) : undefined
}
