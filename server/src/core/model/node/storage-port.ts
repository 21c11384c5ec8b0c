/** The port on which other nodes connect to a node. */

import { memoize } from '../../cache/memoize.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { getInternodeEncryption } from './encryption.ts'
import type { Node } from './node.ts'
import { getNumberSetting } from './setting.ts'

/**
 * Returns `storage_port`, or `ssl_storage_port` before 4.0 if internode encryption is enabled. Returns undefined if the
 * choice depends on an unknown value.
 */
export const findInternodePort: (node: Node) => number | undefined = memoize(node => {
  const encryption = knownValue(getInternodeEncryption(node))
  if (isVersionCertainlySince(node.version, '4.0') || encryption === 'none') return knownValue(node.storagePort)
  if (encryption === undefined || node.version.candidates.length > 1) return undefined
  return knownValue(getNumberSetting(node, 'ssl_storage_port')) ?? 7001
})

/** Lists the ports that a firewall must leave open. Before 4.0, a node that encrypts only some connections uses two. */
export function listInternodePorts(node: Node): readonly number[] {
  const [port, plainPort] = [findInternodePort(node), knownValue(node.storagePort)]
  if (port !== undefined && knownValue(getInternodeEncryption(node)) === 'all') return [port]
  return unique([plainPort ?? [], port ?? []].flat())
}
