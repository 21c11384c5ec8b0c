/** What the workspace shows about each tagged cause of an error. */

import { isLocalLevel } from '../../analysis/requests/consistency-level.ts'
import { getDatacenterRf, getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import type { CauseTag } from '../../help/errors/known-error.ts'
import { isStated } from '../../model/client/client.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { superuserReadLevel } from '../../model/keyspace/logins.ts'
import { findKeyspaceViews } from '../../model/keyspace/views.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import type { Evidence, MembershipContext } from './membership-evidence.ts'
import { judgeDownNodes, membershipJudges, selectErrorClusters } from './membership-evidence.ts'
import {
  countReplicas,
  findWorkingRequests,
  type RequestDiagnosis,
  type Shortage,
  worksInstead,
} from './request-shortages.ts'
import { isOnlyRoaming, judgeRemoteCoordinators } from './roaming-clients.ts'
import { adviseOnStoredMistake } from './stored-mistake.ts'

export interface CauseContext extends MembershipContext {
  readonly request: RequestDiagnosis | undefined
}

export const judgeCause = (tag: CauseTag | undefined, context: CauseContext): Evidence =>
  tag ? judges[tag](context) : 'undecided'

type Judge = (context: CauseContext) => Evidence

/** A cause is disproved if it explains none of the requests that fit the message, unless all of them are guesses. */
const ofShortage =
  (explains: (shortage: Shortage) => boolean): Judge =>
  ({ request }) => {
    if (!request?.shortages.length) return 'undecided'
    const explained = request.shortages.filter(explains)
    if (explained.length > 0) return request.isShown && explained.some(isCertain) ? 'proven' : 'undecided'
    return request.isShown || request.shortages.some(({ isAssumed }) => !isAssumed) ? 'disproved' : 'undecided'
  }

/** Nodes that saved output shows as down are down with any replication. */
const isCertain = ({ isAssumed, state }: Shortage): boolean => !isAssumed || state === 'saved'

const needsFailure = ({ state }: Shortage): boolean => state !== 'all-up'

/** In a cluster with unknown nodes, the simulation cannot tell. */
const mayFailAllUp = ({ state, subject }: Shortage): boolean =>
  state === 'all-up' || !isClusterComplete(subject.scenario.cluster)

const countNodes = ({ subject }: Shortage, datacenter: string): number =>
  subject.scenario.cluster.datacenters.find(({ name }) => name === datacenter)?.nodes.length ?? 0

const listFactors = ({ request: { replication } }: Shortage): readonly (readonly [string, number])[] =>
  replication.kind === 'simple' ? [] : [...replication.rfByDatacenter].map(([name, { total }]) => [name, total])

function lacksDatacenter(shortage: Shortage): boolean {
  const { replication, level, client } = shortage.request
  if (replication.kind === 'simple' || !mayFailAllUp(shortage)) return false
  if (isLocalLevel(level)) return getDatacenterRf(replication, client) === 0
  return getTotalRf(replication) === 0 || listFactors(shortage).some(([name]) => countNodes(shortage, name) === 0)
}

function exceedsNodes(shortage: Shortage): boolean {
  const { subject, request } = shortage
  if (request.replication.kind === 'simple') return request.replication.rf.total > subject.scenario.cluster.nodes.length
  // For roles, one cause stands for both mistakes.
  if (lacksDatacenter(shortage)) return isRoleRead(shortage)
  const counted = listFactors(shortage).filter(([name]) => name === (shortage.count.datacenter ?? name))
  return counted.some(([name, rf]) => rf > countNodes(shortage, name))
}

/** In a known state, the level is at fault only if a local one would work. */
function spansDatacenters(shortage: Shortage): boolean {
  const { subject, request, state } = shortage
  if (request.source === 'login' || state === 'all-up' || subject.scenario.cluster.datacenters.length < 2) return false
  if (request.replication.kind !== 'simple' && listFactors(shortage).filter(([, rf]) => rf > 0).length < 2) return false
  if (state === 'unknown') return true
  const { level } = findWorkingRequests(shortage)
  return level !== undefined && level !== 'ONE' && level !== 'LOCAL_ONE'
}

const isRoleRead = ({ request }: Shortage): boolean => request.source === 'login'

/** In a known state, the default superuser is at fault only if other roles can be read. */
function failsForSuperuser(shortage: Shortage): boolean {
  const { logins, possibleLogins } = shortage.subject.scenario
  const { level } = (logins ?? possibleLogins)!
  if (shortage.request.level !== superuserReadLevel || level === superuserReadLevel) return false
  return shortage.state === 'unknown' || worksInstead(shortage, { level })
}

const judgeAuthReplication = ofShortage(
  shortage => isRoleRead(shortage) && (shortage.state === 'unknown' || !failsForSuperuser(shortage)),
)

// A replication that fails for some of the data leaves the rest to the nodes that are down.
const judgeMissingReplicas = ofShortage(
  shortage =>
    needsFailure(shortage) || (shortage.extent !== 'all' && !!shortage.subject.scenario.savedState?.down.length),
)

/** A level that needs 2 replicas stands for RF 3 at most, so datacenters of 3 nodes are large enough. */
function hasNodesForAnyFactor(context: CauseContext): boolean {
  const clusters = selectErrorClusters(context).map(getRunningCluster)
  const { required = Number.POSITIVE_INFINITY } = context.facts
  const sizes = clusters.flatMap(({ datacenters }) => datacenters.map(({ nodes }) => nodes.length))
  return sizes.length > 0 && sizes.every(size => size >= 2 * required - 1)
}

const judges: { readonly [T in CauseTag]: Judge } = {
  ...membershipJudges,
  // Its next step would harm a node that is right, so it is listed only with proof.
  'stored-mistake': context => (adviseOnStoredMistake(context) ? 'proven' : 'disproved'),
  'shown-in-log': () => 'proven',
  'nodes-down': context => (context.request ? judgeMissingReplicas(context) : judgeDownNodes(context)),
  'pending-replica': context => {
    const { shortages } = context.request ?? {}
    if (shortages?.some(({ count }) => count.pending)) return 'proven'
    if (shortages?.length) return 'disproved'
    // Nothing else makes a write need more replicas than its keyspace has.
    const evidence = membershipJudges['topology-changing'](context)
    return shortages && evidence === 'undecided' ? 'supported' : evidence
  },
  'remote-coordinators': judgeRemoteCoordinators,
  // A datacenter needs no replicas for clients that get there by mistake.
  'no-local-replicas': context =>
    ofShortage(shortage => lacksDatacenter(shortage) && !isOnlyRoaming(shortage, context))(context),
  'factor-exceeds-nodes': context => {
    const evidence = ofShortage(exceedsNodes)(context)
    return evidence === 'undecided' && hasNodesForAnyFactor(context) ? 'doubted' : evidence
  },
  'simple-strategy': ofShortage(
    ({ subject, request: { replication, level } }) =>
      replication.kind === 'simple' && isLocalLevel(level) && subject.scenario.cluster.datacenters.length > 1,
  ),
  'single-replica': ofShortage(
    shortage => needsFailure(shortage) && !isRoleRead(shortage) && countReplicas(shortage) === 1,
  ),
  'factor-too-low': ofShortage(
    shortage =>
      needsFailure(shortage) && shortage.request.level !== 'ALL' && shortage.count.needed >= countReplicas(shortage),
  ),
  'level-needs-all': ofShortage(needsFailure),
  'level-spans-datacenters': ofShortage(spansDatacenters),
  'serial-spans-datacenters': ofShortage(spansDatacenters),
  'auth-replication': context => {
    const { shortages = [], isShown } = context.request ?? {}
    // Unless the workspace shows the failure, a cluster that may have logins may have failed to read a role.
    const mayHaveLogins = shortages.some(({ subject: { scenario } }) => scenario.logins ?? scenario.possibleLogins)
    return !isShown && mayHaveLogins ? 'undecided' : judgeAuthReplication(context)
  },
  'default-superuser': ofShortage(shortage => isRoleRead(shortage) && failsForSuperuser(shortage)),
  'view-replica-down': ({ snapshot, facts }) => {
    const keyspaces = snapshot.keyspaces.filter(({ name, isSystem }) => !isSystem && name === (facts.keyspace ?? name))
    if (keyspaces.some(findKeyspaceViews))
      return snapshot.clusters.some(cluster =>
        getRunningCluster(cluster).nodes.some(({ observed }) => observed?.state === 'down'),
      )
        ? 'proven'
        : 'undecided'
    return keyspaces.length > 0 && keyspaces.every(({ tables }) => tables.length > 0) ? 'disproved' : 'undecided'
  },
  'wrong-local-datacenter': ({ snapshot: { clusters, clients }, facts }) => {
    const exists = (name: string): boolean =>
      clusters.some(cluster => getRunningCluster(cluster).datacenters.some(other => other.name === name))
    const names = clients.flatMap(({ profiles }) => profiles.map(({ loadBalancing }) => loadBalancing.localDatacenter))
    const areAllRight = names.length > 0 && names.every(name => isStated(name) && exists(name.value))
    // A message that names datacenters is evidence of its own.
    return areAllRight && !facts.datacenter && facts.actualDatacenters.length === 0 ? 'disproved' : 'undecided'
  },
  // A schema file may not have been applied, so only saved output shows that something exists.
  'missing-keyspace': ({ snapshot, facts }) =>
    snapshot.clusters.some(cluster =>
      getRunningCluster(cluster).keyspaces.some(({ name, isObserved }) => isObserved && name === facts.keyspace),
    )
      ? 'disproved'
      : 'undecided',
  // The findings of their rules support these causes. The absence of one does not rule them out.
  'missing-table': () => 'undecided',
  'tls-mismatch': () => 'undecided',
  'wrong-port': () => 'undecided',
}
