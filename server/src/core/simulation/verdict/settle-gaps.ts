/**
 * A stated fact settles what unread input leaves undecided about its own subject, and about no other.
 */

import { listLevelWorkloads } from '../../model/client/described-clients.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { listUserKeyspaceNames } from '../../model/cluster/cluster.ts'
import { getKnowledge, isClusterComplete } from '../../model/cluster/knowledge.ts'
import { findStatedKeyspace } from '../../model/members/stated-keyspaces.ts'
import type { Aspect, NotAnalyzed } from '../../source/not-analyzed.ts'
import { allAspects, nodeAspects, withAspects } from '../../source/not-analyzed.ts'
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
  const classify = createSetupClassifier(cluster)

  const isUndecided = (entry: NotAnalyzed, aspect: Aspect): boolean => {
    const names = covered.filter(name => entry.keyspaces?.includes(name) ?? true)
    const setup = classify(entry)
    if (entry.kind === 'start' && !entry.maySet?.includes(aspect)) return false

    switch (aspect) {
      case 'replication':
        return names.length === 0 || names.some(name => !findStatedKeyspace(cluster.config, name))
      case 'authentication':
        // An image may bring its own cassandra.yaml, and logins are a demand that no list of nodes settles.
        if (setup === 'listed' || entry.kind === 'start') return cluster.config.authentication === undefined
        return !setup && cluster.config.authentication?.value !== false
      case 'clients':
        return (
          !setup ||
          (maySetLevels(entry) && !levels && names.some(name => listLevelWorkloads(cluster, name).length === 0))
        )
      default:
        return !setup && aspect !== 'settings'
    }
  }
  const entries = gaps.filter(entry => entry.affects.some(aspect => isUndecided(entry, aspect)))

  const settled: readonly Aspect[] = areAllDatacentersStated(cluster)
    ? ['replication', 'membership', 'locations']
    : ['replication']
  const setups = gaps
    .filter(entry => classify(entry) && !entries.includes(entry))
    .map(entry =>
      withAspects(
        entry,
        entry.affects.filter(aspect => !settled.includes(aspect)),
      ),
    )
  return { entries, setups }
}

/** Checks for a script, or for a file that may have anything in it, as opposed to the configuration of nodes. */
export const maySetLevels = ({ kind, affects, maySet }: NotAnalyzed): boolean =>
  kind === 'start'
    ? !!maySet?.includes('clients')
    : kind === undefined && allAspects.every(aspect => affects.includes(aspect))

const areAllDatacentersStated = (cluster: Cluster): boolean =>
  cluster.nodesWithoutDatacenter.length === 0 &&
  [...getKnowledge(cluster).datacenters.values()].every(({ members }) => members === 'stated')

/**
 * An `ordinary` setup only starts nodes. One that is `listed` may do anything to nodes, but foretell.yaml or an
 * operator's resource says which there are.
 */
function createSetupClassifier(cluster: Cluster): (entry: NotAnalyzed) => 'ordinary' | 'listed' | undefined {
  const templates = new Set(cluster.templates.flatMap(({ files }) => files.map(({ path }) => path)))
  const areListed = areAllDatacentersStated(cluster)
  const areStated =
    isClusterComplete(cluster) && cluster.datacenters.every(({ name }) => cluster.stated?.sizes.has(name))

  return ({ kind, file, line, affects }) => {
    if (kind === 'setup' || kind === 'start' || (cluster.stated && line === undefined && templates.has(file)))
      return 'ordinary'
    if (kind !== undefined || !nodeAspects.every(aspect => affects.includes(aspect))) return undefined
    // Input that may have anything in it may be the resource of a further datacenter.
    return (affects.includes('replication') ? areStated : areListed) ? 'listed' : undefined
  }
}
