/** The default cluster name, which unrelated clusters share, and names that somebody chose. */
import { knownValue } from '../../source/fact.ts'
import type { Node } from '../node/node.ts'

export const defaultClusterName = 'Test Cluster'

/** Undefined if the name is the default or unknown. */
export function findCustomClusterName({ clusterName }: Node): string | undefined {
  const name = knownValue(clusterName)
  return name === defaultClusterName ? undefined : name
}
