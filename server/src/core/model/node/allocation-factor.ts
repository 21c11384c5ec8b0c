/** For how many copies Cassandra spreads the tokens of a node that joins. */

import { memo } from '../../cache/memo.ts'
import type { Node } from './node.ts'
import { numberSetting, setting } from './setting.ts'

export const allocationFactorKey = 'allocate_tokens_for_local_replication_factor'

/** Undefined where it is not known or not set, or where other settings decide the tokens. */
export const allocationFactorOf: (node: Node) => number | undefined = memo(node => {
  const factor = numberSetting(node, allocationFactorKey)
  const isDecidedElsewhere = ['initial_token', 'allocate_tokens_for_keyspace'].some(
    name => setting(node, name).kind !== 'absent',
  )
  return factor.kind === 'known' && !isDecidedElsewhere ? factor.value : undefined
})
