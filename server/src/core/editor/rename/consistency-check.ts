/**
 * Consistency check for a rename. Compares the structure that names and addresses give the workspace before and after
 * the edits. It must be the same except for the new name, so a missed occurrence shows up as a node that moved.
 */

import { normalizeIpAddress } from '../../ip/ip-network.ts'
import type { Client } from '../../model/client/client.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { isOnlyObserved } from '../../model/observed/cluster-membership.ts'
import type { RenameTarget } from '../../refactorings/rename-target.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** Maps the renamed name to its new name, and every other name to itself. */
type NameMapper = (kind: RenameTarget['kind'], name: string, scope: object | undefined) => string

interface EntityFingerprint {
  /** A description of the entity, for the rejection message. */
  readonly label: string
  readonly fingerprint: string
}

/**
 * Describes the first entity that changed in more than the new name. Returns undefined if all entities are as expected.
 */
export function findUnexpectedRenameChange(before: Snapshot, after: Snapshot, target: RenameTarget, newName: string) {
  const oldName = target.kind === 'address' ? normalizeIpAddress(target.name) : target.name
  const mapName: NameMapper = (kind, name, scope) =>
    kind === target.kind && name === oldName && (target.scope === undefined || scope === target.scope) ? newName : name
  const actual = new Set(fingerprintWorkspace(after, (_, name) => name).map(({ fingerprint }) => fingerprint))
  const expected = fingerprintWorkspace(before, mapName)
  if (expected.length !== actual.size && new Set(expected.map(({ fingerprint }) => fingerprint)).size !== actual.size)
    return expected[0]?.label
  return expected.find(({ fingerprint }) => !actual.has(fingerprint))?.label
}

function fingerprintWorkspace({ clusters, keyspaces }: Snapshot, mapName: NameMapper): readonly EntityFingerprint[] {
  const nodeFingerprints = clusters.flatMap(cluster =>
    cluster.nodes.filter(node => !isOnlyObserved(node)).map(node => fingerprintNode(cluster, node, mapName)),
  )
  const clientFingerprints = clusters.flatMap(cluster =>
    cluster.clients.map(client => fingerprintClient(cluster, client, mapName)),
  )
  const declaredKeyspaces = keyspaces.filter(({ isObserved }) => !isObserved)
  const keyspaceFingerprints = declaredKeyspaces.map(({ name, cluster, replication }): EntityFingerprint => {
    // If a schema belongs to no known cluster, its datacenter names cannot be resolved.
    const factors =
      replication.kind === 'network-topology' && cluster
        ? replication.factors.map(({ datacenter, rf }) => [
            mapName('datacenter', datacenter.value, cluster),
            knownValue(rf)?.total,
          ])
        : []
    const facts = [name, replication.kind, factors]
    return { label: `keyspace ${name}`, fingerprint: JSON.stringify(facts) }
  })
  return [...nodeFingerprints, ...keyspaceFingerprints, ...clientFingerprints]
}

function fingerprintClient(cluster: Cluster, { name, keyspace, profiles }: Client, mapName: NameMapper) {
  const datacenters = profiles
    .flatMap(({ loadBalancing }) => [loadBalancing.localDatacenter, ...loadBalancing.preferredRemoteDcs])
    .map(setting => mapName('datacenter', knownValue(setting) ?? '', cluster))
  const facts = [name, knownValue(keyspace) ?? '', datacenters]
  return { label: `client ${name}`, fingerprint: JSON.stringify(facts) }
}

function fingerprintNode(
  cluster: Cluster,
  { name, draft, location, addresses, seeds, clusterName }: Node,
  mapName: NameMapper,
) {
  const datacenter = knownValue(location.datacenter)
  const rackScope = cluster.datacenters.find(candidate => candidate.name === datacenter)
  const rack = knownValue(location.rack)
  const mapAddress = (text: string) =>
    normalizeIpAddress(mapName('address', text, undefined)) ?? mapName('node', text, cluster)
  const mapAddressFact = (fact: Fact<string>) => (fact.kind === 'known' ? mapAddress(fact.value) : fact.kind)
  const { listen, broadcast, rpc, broadcastRpc } = addresses
  const facts = [
    // A node that foretell.yaml only counts is named after its datacenter.
    draft.listed?.isCounted && name.startsWith(`${datacenter}-`)
      ? name.split('-').at(-1)
      : mapName('node', name, cluster),
    datacenter && mapName('datacenter', datacenter, cluster),
    rack && mapName('rack', rack, rackScope),
    mapName('cluster', knownValue(clusterName) ?? '', undefined),
    [listen, broadcast, rpc, broadcastRpc].map(mapAddressFact),
    (knownValue(seeds) ?? []).map(({ value }) =>
      value.address === undefined ? mapName('node', value.host, cluster).toLowerCase() : mapAddress(value.address),
    ),
  ]
  return { label: `node ${name}`, fingerprint: JSON.stringify(facts) }
}
