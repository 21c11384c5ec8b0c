/** The port at which the other nodes dial a node. */

import { memo } from '../../cache/memo.ts'
import { isCertainlySince } from '../../catalog/release.ts'
import { knownValue } from '../../source/fact.ts'
import { internodeEncryption } from './encryption.ts'
import type { Node } from './node.ts'
import { numberSetting } from './setting.ts'

/**
 * storage_port; of releases before 4.0 ssl_storage_port where nodes encrypt. Undefined where that depends on what is
 * not known.
 */
export const dialledPort: (node: Node) => number | undefined = memo(node => {
  const encryption = knownValue(internodeEncryption(node))
  if (isCertainlySince(node.release, '4.0') || encryption === 'none') return knownValue(node.storagePort)
  if (encryption === undefined || node.release.candidates.length > 1) return undefined
  return knownValue(numberSetting(node, 'ssl_storage_port')) ?? 7001
})
