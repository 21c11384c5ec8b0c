/** For how many copies Cassandra spreads the tokens of a node that joins. */

import { memoize } from '../../cache/memo.ts'
import type { Node } from './node.ts'
import { getNumberSetting, getSetting } from './setting.ts'

export const tokenAllocationRfSetting = 'allocate_tokens_for_local_replication_factor'

/** Undefined where it is not known or not set, or where other settings decide the tokens. */
export const findTokenAllocationRf: (node: Node) => number | undefined = memoize(node => {
  const rf = getNumberSetting(node, tokenAllocationRfSetting)
  const isOverridden = ['initial_token', 'allocate_tokens_for_keyspace'].some(
    name => getSetting(node, name).kind !== 'absent',
  )
  return rf.kind === 'known' && !isOverridden ? rf.value : undefined
})
