/** Lists where a cluster's files contradict foretell.yaml, or a shared rack file contradicts saved output. */

import { memoize } from '../../cache/memoize.ts'
import { groupBy } from '../../collections/group-by.ts'
import type { StatedKeyspace } from '../../project-config/project-config.ts'
import { getSpanKey } from '../../source/span.ts'
import { findNearMiss } from '../../strings/closest-name.ts'
import type { Cluster, Keyspace } from '../cluster/cluster.ts'
import { takesStatedFacts } from '../cluster/single-node.ts'
import { findShownAuthentication } from '../keyspace/logins.ts'
import { locationSourceBySnitch } from '../node/location.ts'
import { findPlaceDifference } from '../node/rack-files.ts'
import { listObservedKeyspaces } from '../observed/observed-keyspaces.ts'
import { agreesWithStatedMap, findStatedKeyspace } from './stated-keyspaces.ts'
import type { StatedConflict } from './stated-outcome.ts'

export const listStatedConflicts = memoize((cluster: Cluster): readonly StatedConflict[] => {
  const { config, stated } = cluster
  const ofRackFiles = listRackFileConflicts(cluster)
  if (!config.file || !takesStatedFacts(cluster)) return ofRackFiles

  const { authentication } = config
  const isEnabled = authentication && findShownAuthentication(cluster)
  return [
    ...(stated?.conflicts ?? []),
    ...ofRackFiles,
    ...[...config.keyspaces].flatMap(([name, entry]) => checkKeyspace(cluster, name, entry) ?? []),
    ...(authentication && isEnabled === !authentication.value
      ? [{ kind: 'authentication', isEnabled, span: authentication.span } as const]
      : []),
  ]
})

/** Returns one conflict for each value of a file, however many nodes it is meant for. */
function listRackFileConflicts({ nodes }: Cluster): readonly StatedConflict[] {
  const conflicts = nodes.flatMap(({ draft, snitch }) => {
    const { rivalRackdc, listed, config } = draft
    const isIgnored = snitch.kind === 'known' && locationSourceBySnitch[snitch.value] !== 'rackdc'
    const difference = rivalRackdc && !isIgnored && findPlaceDifference(rivalRackdc, draft)
    if (!difference) return []

    const { unit, inFile, inList } = difference
    return {
      kind: 'rack-file',
      unit,
      inFile,
      inList: unit === 'rack' && listed?.hasCountedRack ? undefined : inList.value,
      datacenter: (listed ?? config).datacenter?.value,
      isSaved: listed?.source === 'saved-output',
      span: inList.span,
    } as const
  })
  return [...groupBy(conflicts, ({ inFile }) => getSpanKey(inFile.span)).values()].map(([first]) => first!)
}

function checkKeyspace(cluster: Cluster, name: string, entry: StatedKeyspace): StatedConflict | undefined {
  const { keyspaces, config, observed, isOnlyCluster } = cluster
  const isMeant = (keyspace: Keyspace): boolean => findStatedKeyspace(config, keyspace.name) === entry
  const shown = [...listObservedKeyspaces(cluster), ...keyspaces].filter(isMeant)
  const other = shown.find(keyspace => !keyspace.stated && !agreesWithStatedMap(keyspace, entry.replication.value))
  if (other)
    return { kind: 'replication', keyspace: other.name, source: other.replication.span, span: entry.replication.span }
  const unstated = keyspaces.flatMap(keyspace => (findStatedKeyspace(config, keyspace.name) ? [] : keyspace.name))
  const similar = shown.every(({ nameSpan }) => nameSpan === entry.span) ? findNearMiss(name, unstated) : undefined
  const isMissing = shown.length === 0 && isOnlyCluster && observed?.hasAllKeyspaces
  return similar || isMissing ? { kind: 'keyspace', keyspace: name, similar, span: entry.span } : undefined
}
