/** Lists the statements of foretell.yaml that a cluster's files contradict. */

import { memoize } from '../../cache/memoize.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { takesStatements } from '../cluster/single-node.ts'
import { findShownAuthentication } from '../keyspace/logins.ts'
import { agreesWithStatement, findStatedKeyspace } from '../keyspace/stated-keyspaces.ts'
import { listObservedKeyspaces } from '../observed/observed-keyspaces.ts'
import type { StatedKeyspace } from '../project-config/project-config.ts'
import type { StatedConflict } from './stated-outcome.ts'

export const listStatedConflicts = memoize((cluster: Cluster): readonly StatedConflict[] => {
  const { config, stated } = cluster
  if (!config.file || !takesStatements(cluster)) return []
  const { authentication } = config
  const isEnabled = authentication && findShownAuthentication(cluster)
  return [
    ...(stated?.conflicts ?? []),
    ...[...config.keyspaces].flatMap(([name, entry]) => checkKeyspace(cluster, name, entry) ?? []),
    ...(authentication && isEnabled === !authentication.value
      ? [{ kind: 'authentication', isEnabled, span: authentication.span } as const]
      : []),
  ]
})

function checkKeyspace(cluster: Cluster, name: string, entry: StatedKeyspace): StatedConflict | undefined {
  const { keyspaces, config, observed, isOnlyCluster } = cluster
  const isMeant = (keyspace: Keyspace): boolean => findStatedKeyspace(config, keyspace.name) === entry
  const shown = [...listObservedKeyspaces(cluster), ...keyspaces].filter(isMeant)
  const other = shown.find(keyspace => !keyspace.stated && !agreesWithStatement(keyspace, entry.replication.value))
  if (other)
    return { kind: 'replication', keyspace: other.name, source: other.replication.span, span: entry.replication.span }
  const unstated = keyspaces.flatMap(keyspace => (findStatedKeyspace(config, keyspace.name) ? [] : keyspace.name))
  const similar = shown.every(({ nameSpan }) => nameSpan === entry.span) ? findNearMiss(name, unstated) : undefined
  const isMissing = shown.length === 0 && isOnlyCluster && observed?.hasAllKeyspaces
  return similar || isMissing ? { kind: 'keyspace', keyspace: name, similar, span: entry.span } : undefined
}
