/** Distinguishes custom cluster names from the default name, which unrelated clusters share. */
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'

export const defaultClusterName = 'Test Cluster'
/** The label of a cluster whose `cluster_name` is only known at run time. */
export const unknownClusterName = 'name-unknown'

/** Returns a cluster's name in baselines and suppressions, which store an unknown name as the default one. */
export function toStoredClusterName(name: string): string {
  const isUnknown = name === unknownClusterName || name.startsWith(`${unknownClusterName} (`)
  return isUnknown ? name.replace(unknownClusterName, defaultClusterName) : name
}

/** Returns the node's cluster name, or undefined if the name is the default or unknown. */
export function findCustomClusterName({ clusterName }: Node): string | undefined {
  const name = knownValue(clusterName)
  return name === defaultClusterName ? undefined : name
}
