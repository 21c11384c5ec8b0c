/** What the members of a cluster, their names, their snitch and their tunnels show about the causes of an error. */

import { getTotalRf } from '../../analysis/ring/cluster-topology.ts'
import type { ErrorFacts } from '../../help/errors/error-facts.ts'
import type { MembershipTag } from '../../help/errors/known-error.ts'
import { formatIpAddress } from '../../ip/ip-network.ts'
import { getRingReplication, listReplicaDatacenters } from '../../model/client/workload.ts'
import { type Cluster, listClustersWithNodes } from '../../model/cluster/cluster.ts'
import { isClusterComplete } from '../../model/cluster/knowledge.ts'
import { authKeyspaceName } from '../../model/keyspace/logins.ts'
import type { Node } from '../../model/node/node.ts'
import { isOnlyObserved, listObservedNodes } from '../../model/observed/cluster-membership.ts'
import { getRunningCluster } from '../../model/observed/running-cluster.ts'
import { findUnansweredView } from '../../model/observed/state-doubts.ts'
import { getSavedState } from '../../simulation/scenario/saved-state.ts'
import { knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/**
 * `supported` and `doubted` only change the order. Saved output may be older than the error, and files may not be
 * deployed, so what speaks against a cause often does not rule it out.
 */
export type Evidence = 'proven' | 'supported' | 'undecided' | 'doubted' | 'disproved'

export interface MembershipContext {
  readonly snapshot: Snapshot
  readonly facts: ErrorFacts
}

export const isNamedNode = ({ knownAddresses, observed }: Node, { addresses }: ErrorFacts): boolean =>
  addresses.some(address => knownAddresses.includes(address) || observed?.aliases.includes(address))

/** Selects the clusters that have an address of the message, or else all. */
export function selectErrorClusters({ snapshot: { clusters }, facts }: MembershipContext): readonly Cluster[] {
  const named = clusters.filter(cluster =>
    [...cluster.nodes, ...listObservedNodes(cluster)].some(node => isNamedNode(node, facts)),
  )
  return named.length > 0 ? named : listClustersWithNodes({ clusters })
}

/** Selects those whose members are all in saved output. */
const selectCaptured = (context: MembershipContext): readonly Cluster[] =>
  selectErrorClusters(context).flatMap(cluster => (cluster.observed?.hasMemberList ? getRunningCluster(cluster) : []))

const listDown = (cluster: Cluster): readonly Node[] =>
  getSavedState(cluster, false)!.down.filter(({ observed }) => !findUnansweredView(observed))

/** `holds` is undefined if the input does not tell. */
function weigh(holds: boolean | undefined, against: Evidence = 'doubted'): Evidence {
  if (holds === undefined) return 'undecided'
  return holds ? 'supported' : against
}

/** Returns undefined for an empty list. */
const holdsForAny = <T>(items: readonly T[], test: (item: T) => boolean): boolean | undefined =>
  items.length > 0 ? items.some(test) : undefined

export function judgeDownNodes(context: MembershipContext): Evidence {
  const clusters = selectCaptured(context)
  const named = clusters.flatMap(({ nodes }) => nodes.filter(node => isNamedNode(node, context.facts)))
  const down = clusters.flatMap(listDown)
  if (named.some(node => down.includes(node))) return 'proven'
  // The address may be that of the coordinator.
  if (down.length > 0) return named.length > 0 ? 'undecided' : 'supported'
  const areAllUp = clusters.every(({ nodes }) => nodes.every(({ observed }) => observed?.state === 'up'))
  return clusters.length > 0 && areAllUp ? 'doubted' : 'undecided'
}

const listDeclaredNodes = (context: MembershipContext): readonly Node[] =>
  selectErrorClusters(context).flatMap(({ nodes }) => nodes.filter(node => !isOnlyObserved(node)))

const isInDatacenter = ({ location }: Node, { datacenter }: ErrorFacts): boolean =>
  knownValue(location.datacenter) === datacenter

/** A node that the files put in the datacenter, and that has joined another one, has not got that name. */
function hasNotJoined(context: MembershipContext): boolean | undefined {
  const declared = listDeclaredNodes(context).filter(node => isInDatacenter(node, context.facts))
  if (declared.length > 0) return declared.every(({ observed }) => !observed?.isMember)
  return holdsForAny(selectErrorClusters(context), cluster => !isClusterComplete(cluster)) === false ? false : undefined
}

function listSnitches(context: MembershipContext): readonly (string | undefined)[] {
  return selectErrorClusters(context).flatMap(({ nodes, observed }) =>
    nodes.map(({ snitch, deployed }) => {
      // An operator always configures this snitch.
      const declared = knownValue(snitch) ?? (deployed?.operator && 'GossipingPropertyFileSnitch')
      return observed?.snitch?.value ?? (declared || undefined)
    }),
  )
}

function judgeSnitch(context: MembershipContext, isCause: (snitch: string) => boolean): Evidence {
  const snitches = listSnitches(context)
  if (snitches.some(snitch => snitch !== undefined && isCause(snitch))) return 'supported'
  return snitches.length > 0 && !snitches.includes(undefined) ? 'disproved' : 'undecided'
}

const isMemberAddress = (context: MembershipContext): boolean | undefined =>
  holdsForAny(context.facts.addresses.length > 0 ? selectCaptured(context) : [], ({ nodes }) =>
    nodes.some(node => isNamedNode(node, context.facts)),
  )

const isTunnelAddress = ({ snapshot, facts }: MembershipContext): boolean =>
  snapshot.meshes.some(({ interfaces }) =>
    interfaces.some(({ addresses }) =>
      addresses.some(({ address }) => facts.addresses.includes(formatIpAddress(address))),
    ),
  )

const listKeyspaces = (context: MembershipContext) =>
  selectErrorClusters(context)
    .map(getRunningCluster)
    .flatMap(cluster =>
      cluster.keyspaces.flatMap(keyspace => {
        const replication = keyspace.name === context.facts.keyspace && getRingReplication(keyspace)
        return replication ? { cluster, replication } : []
      }),
    )

/** Lists the different values that saved output has for the members of each cluster. */
const countDistinct = (context: MembershipContext, getValue: (node: Node) => string | undefined): readonly number[] =>
  selectCaptured(context).flatMap(({ nodes }) => {
    const values = nodes.map(getValue)
    return values.includes(undefined) ? [] : new Set(values).size
  })

const negate = (holds: boolean | undefined): boolean | undefined => (holds === undefined ? undefined : !holds)

export const membershipJudges: { readonly [T in MembershipTag]: (context: MembershipContext) => Evidence } = {
  'datacenter-not-joined': context => weigh(hasNotJoined(context)),
  'datacenter-misnamed': context => weigh(negate(hasNotJoined(context))),
  'snitch-ignores-name': context => judgeSnitch(context, snitch => !snitch.endsWith('PropertyFileSnitch')),
  'public-broadcast': context => judgeSnitch(context, snitch => snitch === 'Ec2MultiRegionSnitch'),
  'address-is-member': context => weigh(isMemberAddress(context)),
  'address-is-no-member': context => weigh(negate(isMemberAddress(context)), 'disproved'),
  'address-not-on-host': context => (isTunnelAddress(context) ? 'doubted' : 'undecided'),
  'tunnel-not-up': context => (isTunnelAddress(context) ? 'supported' : 'undecided'),
  'topology-changing': context =>
    weigh(holdsForAny(selectCaptured(context), cluster => getSavedState(cluster, false)!.changing.length > 0)),
  'no-source-replicas': context => {
    const clusters = selectErrorClusters(context).map(getRunningCluster)
    if (holdsForAny(clusters, cluster => cluster.datacenters.length > 1 || !isClusterComplete(cluster)) === false)
      return 'disproved'
    return weigh(
      holdsForAny(
        listKeyspaces(context),
        ({ cluster, replication }) =>
          replication.kind === 'simple' ||
          listReplicaDatacenters(cluster, replication).length < cluster.datacenters.length,
      ),
    )
  },
  'source-replicas-down': context => {
    const state = judgeDownNodes({ ...context, facts: { ...context.facts, addresses: [] } })
    const isSingle = listKeyspaces(context).some(({ replication }) => getTotalRf(replication) === 1)
    return state === 'supported' && isSingle ? 'proven' : state
  },
  'auth-replication-changed': ({ snapshot }) =>
    snapshot.keyspaces.some(({ name, statements }) => name === authKeyspaceName && statements.length > 0)
      ? 'supported'
      : 'undecided',
  'mixed-versions': context =>
    weigh(
      holdsForAny(
        countDistinct(context, ({ observed }) => observed?.version?.value.split('.', 2).join()),
        count => count > 1,
      ),
    ),
  'schemas-differ': context =>
    weigh(
      holdsForAny(
        countDistinct(
          context,
          ({ observed }) => observed?.views.find(({ record }) => record.schemaVersion)?.record.schemaVersion?.value,
        ),
        count => count > 1,
      ),
    ),
  // The findings of its rules outweigh this.
  'visible-in-files': context => {
    const clusters = selectErrorClusters(context)
    const areKnown = clusters.every(
      cluster => isClusterComplete(cluster) && cluster.nodes.every(({ yaml }) => yaml && !yaml.isExcerpt),
    )
    return areKnown && listDeclaredNodes(context).length > 1 && context.snapshot.coverage.complete
      ? 'doubted'
      : 'undecided'
  },
}
