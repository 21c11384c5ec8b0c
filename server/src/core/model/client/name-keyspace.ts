/** Names the only keyspace that is created under a variable's name, after what its clients or the user call it. */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import { knownValue } from '../../source/fact.ts'
import { containsPlaceholder } from '../../source/placeholder.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { copyCluster } from '../cluster/copy-cluster.ts'
import { toKeyspaceName } from '../names.ts'
import { isSystemName } from './client-statements.ts'

export function findUnnamedKeyspace({ keyspaces }: Pick<Cluster, 'keyspaces'>): Keyspace | undefined {
  const [only, second] = keyspaces.filter(({ name }) => containsPlaceholder(name))
  return second ? undefined : only
}

/** The clients' name comes first, so a typo among the `selected` keyspaces still gets an error. */
export function nameKeyspace(cluster: Cluster, selected: readonly string[] = []): Cluster {
  const unnamed = findUnnamedKeyspace(cluster)
  if (!unnamed || cluster.observed || selected.includes(unnamed.name)) return cluster
  const others = cluster.keyspaces.flatMap(keyspace => (keyspace === unnamed ? [] : keyspace.name))
  // `shop_${env}` can be `shop_prod`, but not `billing`.
  const fixed = unnamed.name.startsWith('__') ? [''] : unnamed.name.split(/\W/)
  const [prefix, suffix] = [fixed[0]!, unnamed.name.includes('}') ? fixed.at(-1)! : '']
  const fits = (name: string): boolean =>
    name.startsWith(prefix) && name.endsWith(suffix) && !isSystemName(name) && !findNearMiss(name, others)
  const ofClients = [...cluster.clients, ...(cluster.unplacedClients ?? [])]
    .flatMap(({ keyspace }) => knownValue(keyspace) ?? [])
    .filter(fits)
  const [name, second] = unique(ofClients.length > 0 ? ofClients : selected.filter(fits))
  return name === undefined || second !== undefined ? cluster : rename(cluster, name)
}

const rename = memoizeByKey((cluster: Cluster, name: string) =>
  copyCluster(cluster, {
    keyspaces: cluster.keyspaces.map(keyspace =>
      containsPlaceholder(keyspace.name)
        ? { ...keyspace, name: toKeyspaceName(name), writtenName: keyspace.name }
        : keyspace,
    ),
  }),
)

/** Returns the name that a keyspace of the model has in an answer. */
export const getSimulatedName = ({ keyspaces }: Cluster, written: string): string =>
  keyspaces.find(({ writtenName }) => writtenName === written)?.name ?? written
