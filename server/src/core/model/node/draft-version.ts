/** Determines the Cassandra version of a node from the strongest evidence for it. */

import { memoizeWithKey } from '../../cache/memoize.ts'
import { type CassandraVersion, parseImageVersion } from '../../catalog/cassandra-version.ts'
import { allVersionSeries, latestStableSeries } from '../../catalog/versions/version-series.ts'
import type { ProjectConfig } from '../../project-config/project-config.ts'
import type { ParsedCassandraYaml } from '../../syntax/parsed-file.ts'
import { inferVersion } from '../../validation/cassandra-yaml/infer-version.ts'
import { findObservedVersion } from '../observed/observed-nodes.ts'
import type { NodeDraft } from './node-draft.ts'

/** Returns the version that the user has set for a path, if any. It takes precedence over all other evidence. */
export type VersionOverride = (path: string) => CassandraVersion | undefined

export function getPrimaryPath({ yaml, rackdc, wireguard, observed }: NodeDraft): string {
  return (yaml ?? rackdc ?? wireguard[0] ?? observed?.span)?.file.path ?? ''
}

/** `config` is that of the node's cluster. Until the clusters are known, the top level stands in for it. */
export function resolveDraftVersion(
  draft: NodeDraft,
  config: { readonly version?: ProjectConfig['version'] | undefined },
  getOverride: VersionOverride,
): CassandraVersion {
  return (
    getOverride(getPrimaryPath(draft)) ??
    draft.config.version ??
    findImageVersion(draft) ??
    config.version ??
    inferRunningVersion(draft)
  )
}

/** Files that cannot be meant for the running version are being prepared for an upgrade, and keep their own version. */
function inferRunningVersion(draft: NodeDraft): CassandraVersion {
  const [observed, inferred] = [findObservedVersion(draft), inferDraftVersion(draft)]
  return observed && inferred.candidates.includes(observed.series) ? observed : inferred
}

function findImageVersion({ deployed }: NodeDraft): CassandraVersion | undefined {
  return deployed?.version && parseImageVersion(deployed.version.value)
}

const inferYamlVersion = memoizeWithKey(
  (yaml: ParsedCassandraYaml, paths: readonly string[]) => inferVersion(yaml, paths),
  (yaml, paths) => [yaml, paths.join('\n')],
)

/** Infers the version from the draft's files. Returns the same object for the same files. */
function inferDraftVersion({ yaml, jvmOptions }: NodeDraft): CassandraVersion {
  const paths = jvmOptions.map(file => file.file.path)
  return yaml ? inferYamlVersion(yaml, paths) : inferVersion(undefined, paths)
}

/** The version to assume without any evidence: every series is a candidate, and the newest stable one is displayed. */
export const unspecifiedVersion: CassandraVersion = {
  stated: false,
  series: latestStableSeries,
  candidates: allVersionSeries,
}
