/** Asks `safe-replication.ts` about a replication that an edit has already changed. */

import { listReplicationFactorChanges } from '../../changes/changed-factors.ts'
import type { BeforeAfter } from '../../changes/match-by-keys.ts'
import { assessWrittenChange, type ReplicationSafety } from '../../changes/safe-replication.ts'
import { listSafetyConditions } from '../../changes/safety-conditions.ts'
import type { Keyspace } from '../../model/cluster/cluster.ts'
import { mayStoreIn } from '../../model/keyspace/residency.ts'
import type { ProjectConfigIndex } from '../../project-config/project-config-index.ts'
import { toAdvised } from '../shared/replication-advice.ts'

/** Returns the conditions of the whole edit as a help, because those of one part can be unsafe beside another. */
export const adviseOnEdit = (pair: BeforeAfter<Keyspace>, configs?: ProjectConfigIndex): string =>
  listSafetyConditions([assessEdit(pair, configs)]).join('. ')

export function assessEdit(pair: BeforeAfter<Keyspace>, configs?: ProjectConfigIndex): ReplicationSafety {
  const added = (listReplicationFactorChanges(pair) ?? []).flatMap(({ datacenter, before }) =>
    before === 0 ? datacenter : [],
  )

  // No advice may copy the data to a datacenter that an assertion forbids.
  const config = configs?.getConfig(pair.after.statement.file.path)
  const forbidden = added.filter(name => !mayStoreIn({ ...pair.after, config }, name))
  const { from: edited, ...subject } = toAdvised(pair.after)
  const to = typeof edited === 'number' ? edited : new Map([...edited].filter(([name]) => !forbidden.includes(name)))

  const { from, isRfAssumed } = toAdvised(pair.before)
  return assessWrittenChange({
    ...subject,
    from,
    isRfAssumed,
    to,
    isEdited: true,
    original: pair.before,
    rebuild: added.every(name => isRebuiltByOperator(pair, name)) ? 'operator' : 'nodetool',
  })
}

/** K8ssandra rebuilds a datacenter once, when it is added, with the keyspaces that its annotation lists. */
function isRebuiltByOperator({ before, after }: BeforeAfter<Keyspace>, datacenter: string): boolean {
  const findIn = ({ cluster }: Keyspace) => cluster?.datacenters.find(({ name }) => name === datacenter)
  const requested = findIn(after)?.nodes[0]?.deployed?.operator?.requestedReplication
  return !findIn(before) && (requested?.value.get(after.name) ?? 0) > 0
}
