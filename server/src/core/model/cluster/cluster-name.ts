/** Distinguishes custom cluster names from the default name, which unrelated clusters share. */
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'

export const defaultClusterName = 'Test Cluster'

/** Returns the node's cluster name, or undefined if the name is the default or unknown. */
export function findCustomClusterName({ clusterName }: Node): string | undefined {
  const name = knownValue(clusterName)
  return name === defaultClusterName ? undefined : name
}
