/** Gives the clusters of a workspace names that tell them apart. */

import { knownValue } from '../../source/fact.ts'
import { redactWireGuardKeysInName } from '../../source/redact-secrets.ts'
import { getCommonFolder } from '../../source/source-file.ts'
import type { Node } from '../node/node.ts'
import { getNodeCassandraYamlPath } from '../node/node-layout.ts'
import { defaultClusterName, unknownClusterName } from './cluster-name.ts'

/**
 * Names each cluster after the `cluster_name` of its first node, unless foretell.yaml names it. Duplicates get their
 * folder, or the name of their first node, in parentheses. Baselines store these names, so they must not change.
 */
export function nameClusters(groups: readonly (readonly Node[])[]): readonly string[] {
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
  const isUnknown = (group: readonly Node[]) =>
    group[0]!.clusterName.kind === 'unknown' && !group.some(node => node.config.cluster)
  return replaceDuplicates(withFolder, withFirstNode).map((name, i) =>
    isUnknown(groups[i]!) ? name.replace(defaultClusterName, unknownClusterName) : name,
  )
}

function replaceDuplicates(names: readonly string[], rename: (index: number) => string): readonly string[] {
  const counts = new Map<string, number>()
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1)
  return names.map((name, i) => (counts.get(name) === 1 ? name : rename(i)))
}
