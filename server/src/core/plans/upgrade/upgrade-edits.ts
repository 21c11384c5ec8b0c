/** The file edits of an upgrade: the version of each node, and the settings that the new version needs. */

import type { CassandraVersion } from '../../catalog/cassandra-version.ts'
import { getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { findClusterKey } from '../../project-config/cluster-config.ts'
import type { VersionMigration } from '../../refactorings/version-migration.ts'
import {
  findUpgradeMode,
  formatCassandraVersion,
  getLegacySslPortKey,
  isOlderVersion,
  needsLegacySslPort,
} from '../../rules/shared/upgrade-requirements.ts'
import { applyEdits } from '../../source/text-edit.ts'
import { createPlanFileDrafts, draftSettingEdit, writeProjectConfig } from '../edits/file-drafts.ts'
import type { FileTextByPath, PlanClusterState } from '../procedure.ts'

interface TransitionSetting {
  readonly keys: readonly [string, ...string[]]
  readonly value: string
}

/** Lists the settings that a node needs from its first start on the new version until every node is upgraded. */
export function listTransitionSettings(node: Node, { series }: CassandraVersion): readonly TransitionSetting[] {
  const mode = findUpgradeMode(node, series)
  const legacyPort: TransitionSetting = {
    keys: ['server_encryption_options', getLegacySslPortKey(series)],
    value: 'true',
  }
  return [
    ...(mode === undefined ? [] : [{ keys: ['storage_compatibility_mode'] as const, value: mode }]),
    ...(needsLegacySslPort(node, series) ? [legacyPort] : []),
  ]
}

/** Whether the version comes from an image tag, an operator's field or a variable, and not from foretell.yaml. */
const hasDeployedVersion = ({ deployed, config }: Node): boolean =>
  deployed?.version !== undefined && config.version === undefined

/** Upgrades the named nodes that are still old. Fixes are not applied to a template, which old nodes still share. */
export function draftNodeUpgrade(
  state: PlanClusterState,
  names: ReadonlySet<string>,
  target: CassandraVersion,
  getMigration: (() => VersionMigration) | undefined,
): FileTextByPath {
  const drafts = createPlanFileDrafts(state)
  const nodes = state.cluster.nodes.filter(({ name, version }) => names.has(name) && isOlderVersion(version, target))
  const paths = new Set(nodes.flatMap(node => (node.deployed ? [] : [...getNodeFilePaths(node)])))
  // A file that an earlier step has edited already has its fixes.
  const fixes = (paths.size > 0 && getMigration ? getMigration().edits : []).filter(
    ({ span: { file } }) => paths.has(file.path) && drafts.read(file.path) === file.text,
  )
  for (const file of new Set(fixes.map(({ span }) => span.file))) drafts.write(file.path, applyEdits(file, fixes))
  for (const node of nodes) {
    for (const { keys, value } of listTransitionSettings(node, target)) draftSettingEdit(drafts, [node], keys, value)
    writeProjectConfig(drafts, state, ['nodes', node.name, 'cassandra'], `"${formatCassandraVersion(target)}"`)
  }
  return drafts.contents
}

/** Declares the new version for the whole cluster, and for no other. If it has no place, the nodes keep theirs. */
export function draftClusterVersion(state: PlanClusterState, target: CassandraVersion): FileTextByPath {
  const drafts = createPlanFileDrafts(state)
  const { config, nodes } = state.cluster
  const scope = findVersionScope(state)
  if (!scope) return drafts.contents

  for (const node of nodes) writeProjectConfig(drafts, state, ['nodes', node.name, 'cassandra'], undefined)
  if (config.version ? isOlderVersion(config.version, target) : !nodes.every(hasDeployedVersion))
    writeProjectConfig(drafts, state, [...scope, 'cassandra'], `"${formatCassandraVersion(target)}"`)
  return drafts.contents
}

/** Returns undefined if namesakes share an entry, because a new entry would hide its other keys from this cluster. */
function findVersionScope({ snapshot, cluster }: PlanClusterState): readonly string[] | undefined {
  const { name, config, isOnlyCluster } = cluster
  const isAlone = isOnlyCluster && snapshot.clusters.filter(other => other.config.file === config.file).length < 2
  if (isAlone && !config.own?.version) return []

  const key = findClusterKey(config, name) ?? name
  return isAlone || key === name ? ['clusters', key] : undefined
}
