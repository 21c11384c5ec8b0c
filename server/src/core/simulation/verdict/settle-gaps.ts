/**
 * A statement in foretell.yaml settles what unread input leaves undecided about its own subject, and about no other.
 */

import { listLevelWorkloads } from '../../model/client/described-clients.ts'
import { isStatedNode, listUserKeyspaceNames } from '../../model/cluster/cluster.ts'
import { findStatedKeyspace } from '../../model/keyspace/stated-keyspaces.ts'
import type { Aspect, NotAnalyzed } from '../../source/not-analyzed.ts'
import { withAspects } from '../../source/not-analyzed.ts'
import type { ExpectedRequests } from '../requests/expected-requests.ts'
import type { RequestSelection } from '../requests/select-requests.ts'
import type { Scenario } from '../scenario/scenario.ts'

interface SettledGaps {
  readonly entries: readonly NotAnalyzed[]
  /** The unread ways of starting nodes, which an answer takes for further ordinary nodes. */
  readonly setups: readonly NotAnalyzed[]
}

export function settleGaps(
  gaps: readonly NotAnalyzed[],
  { cluster, isStrict }: Scenario,
  expected: ExpectedRequests,
  { levels }: RequestSelection,
): SettledGaps {
  if (isStrict || gaps.length === 0) return { entries: gaps, setups: [] }
  const covered = listUserKeyspaceNames(cluster).filter(expected.coversKeyspace)
  const templates = new Set(cluster.templates.flatMap(({ files }) => files.map(({ path }) => path)))
  const startsNodes = ({ kind, file, line }: NotAnalyzed): boolean =>
    kind === 'setup' || kind === 'start' || (!!cluster.stated && line === undefined && templates.has(file))
  const listUndecidedAspects = (entry: NotAnalyzed): readonly Aspect[] =>
    entry.affects.filter(aspect => {
      const names = covered.filter(name => entry.keyspaces?.includes(name) ?? true)
      if (entry.kind === 'start' && !entry.maySet?.includes(aspect)) return false
      if (aspect === 'replication')
        return names.length === 0 || names.some(name => !findStatedKeyspace(cluster.config, name))
      if (!startsNodes(entry))
        return aspect !== 'settings' && (aspect !== 'authentication' || cluster.config.authentication?.value !== false)
      return (
        aspect === 'clients' &&
        entry.kind === 'start' &&
        !levels &&
        names.some(name => listLevelWorkloads(cluster, name).length === 0)
      )
    })
  const entries = gaps.filter(entry => listUndecidedAspects(entry).length > 0)
  const setups = cluster.nodes.every(isStatedNode)
    ? []
    : gaps.filter(entry => startsNodes(entry) && !entries.includes(entry))
  return {
    entries,
    setups: setups.map(entry =>
      withAspects(
        entry,
        entry.affects.filter(aspect => aspect !== 'replication'),
      ),
    ),
  }
}
