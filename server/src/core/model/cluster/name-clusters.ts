/** Gives the clusters of a workspace names that tell them apart. */

import type { ProjectConfig } from '../../project-config/project-config.ts'
import { knownValue } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getCommonFolder } from '../../source/source-file.ts'
import type { Node } from '../node/node.ts'
import { getNodeCassandraYamlPath } from '../node/node-layout.ts'
import { choosePlaceholderName, defaultClusterName, toStoredClusterName } from './cluster-name.ts'

/** The nodes under one foretell.yaml, grouped by cluster. */
interface GroupedNodes {
  readonly groups: readonly (readonly Node[])[]
  readonly config: ProjectConfig
}

/** Returns the name of each group, in the order of the parts. */
export function nameClusters(parts: readonly GroupedNodes[]): readonly string[] {
  const placeholders = parts.flatMap(({ groups, config }) =>
    groups.map(group => (hasUnknownName(group) ? choosePlaceholderName('unknown', config) : defaultClusterName)),
  )
  const names = nameAfterSettings(parts.flatMap(({ groups }) => groups))
  return names.map((name, i) => name.replace(defaultClusterName, placeholders[i]!))
}

const hasUnknownName = (group: readonly Node[]): boolean =>
  group[0]!.clusterName.kind === 'unknown' && !group.some(node => node.config.cluster)

/**
 * Names each cluster after the `cluster_name` of its first node, unless foretell.yaml names it. Duplicates get their
 * folder, or the name of their first node, in parentheses. Baselines store these names, so they must not change.
 */
export function nameAfterSettings(groups: readonly (readonly Node[])[]): readonly string[] {
  const plainNames = groups
    .map(
      group =>
        group.find(node => node.config.cluster)?.config.cluster ??
        knownValue(group[0]!.clusterName) ??
        defaultClusterName,
    )
    .map(redactWireGuardKeysInName)
  const withFirstNode = (i: number) => `${plainNames[i]} (${groups[i]![0]!.name})`
  const withFolder = replaceDuplicates(plainNames, i => {
    const folder = getCommonFolder(groups[i]!.map(getNodeCassandraYamlPath))
    return folder === '' ? withFirstNode(i) : `${plainNames[i]} (${folder})`
  })
  return replaceDuplicates(withFolder, withFirstNode)
}

/** Names also count as duplicates if a baseline stores them alike, as it does `unnamed` and `Test Cluster`. */
function replaceDuplicates(names: readonly string[], rename: (index: number) => string): readonly string[] {
  const stored = names.map(toStoredClusterName)
  const counts = new Map<string, number>()
  for (const name of stored) counts.set(name, (counts.get(name) ?? 0) + 1)
  return names.map((name, i) => (counts.get(stored[i]!) === 1 ? name : rename(i)))
}
