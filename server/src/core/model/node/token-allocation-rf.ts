/** The replication factor for which Cassandra optimizes the tokens of a joining node. */

import { memoize } from '../../cache/memoize.ts'
import type { Node } from './node.ts'
import { getNumberSetting, getSetting } from './setting.ts'

export const tokenAllocationRfSetting = 'allocate_tokens_for_local_replication_factor'

/**
 * Returns the replication factor for token allocation. Returns undefined if it is unknown or not set, or if other
 * settings determine the tokens.
 */
export const findTokenAllocationRf: (node: Node) => number | undefined = memoize(node => {
  const rf = getNumberSetting(node, tokenAllocationRfSetting)
  const isOverridden = ['initial_token', 'allocate_tokens_for_keyspace'].some(
    name => getSetting(node, name).kind !== 'absent',
  )
  return rf.kind === 'known' && !isOverridden ? rf.value : undefined
})
