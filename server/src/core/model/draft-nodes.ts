/** Names the drafts of a workspace, and turns them into nodes. An unchanged draft gives the same node again. */

import { memoize } from '../cache/memoize.ts'
import type { CassandraVersion } from '../catalog/cassandra-version.ts'
import { allVersionSeries, latestStableSeries } from '../catalog/versions/version-series.ts'
import type { ModelCaches } from './model-caches.ts'
import { createNode } from './node/create-node.ts'
import { resolveDraftVersion, type VersionOverride } from './node/draft-version.ts'
import { disambiguateNodeNames } from './node/gather-nodes.ts'
import type { Node } from './node/node.ts'
import { listNodeInputs, type NodeDraft } from './node/node-draft.ts'
import { nameUnnamedDrafts } from './node/unnamed-drafts.ts'
import { findUnusedNodeFiles, type UnusedFile } from './node/unused-files.ts'
import type { ProjectPart } from './project-parts.ts'

/** The version to assume without any evidence: every series is a candidate, and the newest stable one is displayed. */
export const unspecifiedVersion: CassandraVersion = {
  stated: false,
  series: latestStableSeries,
  candidates: allVersionSeries,
}

export const serializeVersion = memoize((version: CassandraVersion) => JSON.stringify(version))

export function getOrCreateNode(draft: NodeDraft, version: CassandraVersion, caches: ModelCaches): Node {
  return caches.nodes.getOrCompute(getNodeCacheKey(draft, version), listNodeInputs(draft), () =>
    createNode(draft, version),
  )
}

function getNodeCacheKey(draft: NodeDraft, version: CassandraVersion): string {
  const paths = [draft.yaml, draft.rackdc, draft.observedCluster?.outputs[0]?.span].map(part => part?.file.path)
  return `${draft.name} ${paths.join(' ')} ${serializeVersion(version)}`
}

/** Gives the drafts distinct names and removes unused files, which must not change what a real node is called. */
export function nameDrafts(allParts: readonly ProjectPart[], getOverride: VersionOverride, caches: ModelCaches) {
  const listCounted = ({ drafts }: ProjectPart) => drafts.filter(draft => draft.role === 'node')
  nameUnnamedDrafts(
    allParts.flatMap(part => part.drafts),
    unspecifiedVersion,
  )
  const shortNames = new Map(allParts.flatMap(listCounted).map(draft => [draft, draft.name]))
  disambiguateNodeNames([...shortNames.keys()])
  const unusedFiles: UnusedFile[] = []
  const parts = allParts.map(part => {
    const counted = listCounted(part)
    const nodes = counted.map(draft =>
      getOrCreateNode(draft, resolveDraftVersion(draft, part.config, getOverride), caches),
    )
    const unused = findUnusedNodeFiles(nodes)
    for (const file of unused.values()) unusedFiles.push(file)
    const removed = new Set(counted.filter((_, i) => unused.has(nodes[i]!)))
    return { ...part, drafts: part.drafts.filter(draft => !removed.has(draft)) }
  })
  if (unusedFiles.length > 0) {
    for (const [draft, name] of shortNames) draft.name = name
    disambiguateNodeNames(parts.flatMap(listCounted))
  }
  return { parts, unusedFiles }
}
