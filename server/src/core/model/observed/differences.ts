/**
 * The one comparison of a cluster's files with its saved output, in members and replication.
 *
 * Present output shows how the cluster runs now, so a difference from it is drift. Output that is only found in the
 * workspace is from an unknown past, so either side may be the right one, and neither overrules the other.
 */

import { getReplicationKey, type RingReplication } from '../../analysis/ring/cluster-topology.ts'
import { isLoopback, normalizeIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { getRingReplication } from '../client/workload.ts'
import type { Cluster, Keyspace, MemberCount, OutputDifference, OutputDifferenceSubject } from '../cluster/cluster.ts'
import { isMarkedNode } from '../cluster/marked-new.ts'
import { isDescribed } from '../keyspace/described-statements.ts'
import type { Node } from '../node/node.ts'
import { compareMemberCounts, findRingApart, listNonMembers } from './cluster-membership.ts'
import { listLeftOutMembers } from './left-out-members.ts'
import { listObservedKeyspaces } from './observed-keyspaces.ts'

export type OutputDifferenceOf<K extends OutputDifference['kind']> = OutputDifference & { readonly kind: K }

export const compareWithOutput = (cluster: Cluster): readonly OutputDifference[] =>
  cluster.observed ? [...compareMembers(cluster), ...compareKeyspaces(cluster)] : []

export const listOutputDifferences = <K extends OutputDifference['kind']>(
  { differences = [] }: Cluster,
  ...kinds: readonly K[]
): readonly OutputDifferenceOf<K>[] =>
  differences.filter((difference): difference is OutputDifferenceOf<K> => kinds.includes(difference.kind as K))

/** Lists the differences from found output, among the keyspaces that a question `covers`. */
export const listDisputes = (
  { differences = [] }: Cluster,
  covers: (keyspace: string) => boolean = () => true,
): readonly OutputDifference[] =>
  differences.filter(
    difference => difference.isFound && (!('keyspace' in difference) || covers(difference.keyspace.name)),
  )

function compareMembers(cluster: Cluster): readonly OutputDifference[] {
  const { members, areMembersPresent } = cluster.observed!
  const span = members[0]?.views[0]?.output.span
  if (!span) return []

  const isFound = !areMembersPresent
  const subjects: readonly OutputDifferenceSubject[] = [
    ...listOnlyInFiles(cluster).map(node => ({ kind: 'only-in-files', node }) as const),
    ...listLeftOutMembers(cluster).map(
      ({ node, isReplaced }) => ({ kind: 'only-in-output', node, isSetAside: isFound || isReplaced }) as const,
    ),
    ...cluster.nodes.filter(node => hasOtherAddress(node, cluster)).map(node => ({ kind: 'moved', node }) as const),
    ...compareMemberCounts(cluster)
      .filter(count => hasOtherCount(cluster, count))
      .map(count => ({ kind: 'count', count }) as const),
  ]
  return subjects.map(subject => ({ ...subject, span, isFound }))
}

/** A node that foretell.yaml calls new agrees with output that lacks it. One in another ring is reported as that. */
function listOnlyInFiles(cluster: Cluster): readonly Node[] {
  const lists = cluster.observed!.outputs.filter(({ kind }) => kind === 'status' || kind === 'ring')
  if (lists.length > 0 && lists.every(({ mayBeIncomplete }) => mayBeIncomplete)) return []
  return listNonMembers(cluster).filter(node => !isMarkedNode(node) && !findRingApart(cluster, node))
}

/** The address of a container or a pod is often not the one in its files. */
function hasOtherAddress({ observed, addresses, deployed }: Node, { nodes }: Cluster): boolean {
  const own = knownValue(addresses.effectiveBroadcast)
  const saved = observed?.isMember ? normalizeIpAddress(observed.address ?? '') : undefined
  if (deployed?.container || own === undefined || saved === undefined) return false

  // A single member cannot have moved to loopback or to the other IP version, where the rest could not reach it.
  const isCutOff = isLoopback(own) !== isLoopback(saved) || own.includes(':') !== saved.includes(':')
  return !observed!.aliases.includes(own) && !(isCutOff && nodes.some(isUnmoved))
}

const isUnmoved = ({ observed, addresses }: Node): boolean =>
  observed?.isMember === true && observed.aliases.includes(knownValue(addresses.effectiveBroadcast) ?? '')

/** Down members that earlier pods left behind, and pods in a ring of their own, explain another count. */
const hasOtherCount = ({ observed }: Cluster, { declared, members, leftovers }: MemberCount): boolean =>
  leftovers.length === 0 &&
  (members.length > declared.length || (members.length < declared.length && !observed!.separateRings))

function compareKeyspaces(cluster: Cluster): readonly OutputDifference[] {
  const { outputs, hasAllKeyspaces } = cluster.observed!
  const lists = outputs.filter(output => 'keyspaces' in output).filter(({ keyspaces }) => keyspaces.length > 0)
  const savedByName = new Map(listObservedKeyspaces(cluster).map(keyspace => [keyspace.name, keyspace]))

  return listDeclaredKeyspaces(cluster).flatMap((keyspace): OutputDifference | [] => {
    const saved = savedByName.get(keyspace.name)
    const sources = saved ? lists.filter(list => list.keyspaces.some(({ name }) => name.value === saved.name)) : lists
    const isFound = !sources.some(({ timing }) => timing === 'present')
    if (saved)
      return hasOtherMap(keyspace, saved)
        ? { kind: 'replication', keyspace, saved, span: saved.statement, isFound }
        : []
    return hasAllKeyspaces && !keyspace.isSystem
      ? { kind: 'absent-keyspace', keyspace, span: lists[0]!.span, isFound }
      : []
  })
}

/** Leaves out the statements that DESCRIBE printed into a file of saved output. */
export function listDeclaredKeyspaces({ keyspaces, observed }: Cluster): readonly Keyspace[] {
  return keyspaces.filter(({ isObserved, statement }) => !isObserved && !isDescribed(statement, observed))
}

/** An unknown map differs from none. */
export function hasOtherMap(a: Keyspace, b: Keyspace): boolean {
  const [first, second] = [getRingReplication(a), getRingReplication(b)]
  return first !== undefined && second !== undefined && !hasSameMap(first, second)
}

export const hasSameMap = (a: RingReplication, b: RingReplication): boolean => getMapKey(a) === getMapKey(b)

/** A datacenter with RF 0 is the same as one that is not listed. */
function getMapKey(replication: RingReplication): string {
  if (replication.kind === 'simple') return getReplicationKey(replication)
  const rfByDatacenter = new Map([...replication.rfByDatacenter].filter(([, { total }]) => total > 0))
  return getReplicationKey({ ...replication, rfByDatacenter })
}
