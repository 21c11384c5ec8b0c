/** The port on which other nodes connect to a node. */

import { memoize } from '../../cache/memoize.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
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
