/** The /24 of a node, which is a sign of its datacenter. */

import { knownValue } from '../../source/fact.ts'
import type { Node } from './node.ts'

/** Returns the first three numbers of the address that a node announces, if that is a known IPv4 address. */
export function findNodeSubnet({ addresses }: Node): string | undefined {
  const address = knownValue(addresses.effectiveBroadcast)
  return address?.includes('.') ? address.slice(0, address.lastIndexOf('.')) : undefined
}
