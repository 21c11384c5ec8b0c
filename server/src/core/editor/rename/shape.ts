/**
 * What names and addresses make of a workspace: who belongs where. After a rename it must be the same, but for the
 * name: a place that was missed shows as a node that went elsewhere.
 */

import { normaliseAddress } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import type { Node } from '../../model/node/node.ts'
import { type Fact, knownValue } from '../../source/fact.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Renameable } from './renaming.ts'

/** One name as it will be; every other one as it is. */
type Translate = (kind: Renameable['kind'], name: string, within: object | undefined) => string

interface Named {
  /** In words, for whom it went wrong. */
  readonly whose: string
  readonly facts: string
}

/** Whose facts are others than a rename alone makes them; undefined when all are as they should be. */
export function firstThingAstray(before: Snapshot, after: Snapshot, what: Renameable, newName: string) {
  const old = what.kind === 'address' ? normaliseAddress(what.name) : what.name
  const translate: Translate = (kind, name, within) =>
    kind === what.kind && name === old && (what.within === undefined || within === what.within) ? newName : name
  const found = new Set(shapeOf(after, (_, name) => name).map(({ facts }) => facts))
  const wanted = shapeOf(before, translate)
  if (wanted.length !== found.size && new Set(wanted.map(({ facts }) => facts)).size !== found.size)
    return wanted[0]?.whose
  return wanted.find(({ facts }) => !found.has(facts))?.whose
}

function shapeOf({ clusters, keyspaces }: Snapshot, translate: Translate): readonly Named[] {
  const ofClusters = clusters.flatMap(cluster => cluster.nodes.map(node => shapeOfNode(cluster, node, translate)))
  const ofKeyspaces = keyspaces.map(({ name, cluster, replication }): Named => {
    // Of a schema that is for no known cluster nobody knows whose datacenters it names.
    const factors =
      replication.kind === 'network-topology' && cluster
        ? replication.factors.map(({ datacenter, factor }) => [
            translate('datacenter', datacenter.value, cluster),
            knownValue(factor)?.total,
          ])
        : []
    const facts = [translate('keyspace', name, cluster), replication.kind, factors]
    return { whose: `keyspace ${name}`, facts: JSON.stringify(facts) }
  })
  return [...ofClusters, ...ofKeyspaces]
}

function shapeOfNode(cluster: Cluster, { name, location, addresses, seeds, clusterName }: Node, translate: Translate) {
  const datacenter = knownValue(location.datacenter)
  const home = cluster.datacenters.find(one => one.name === datacenter)
  const rack = knownValue(location.rack)
  const address = (text: string) =>
    normaliseAddress(translate('address', text, undefined)) ?? translate('node', text, cluster)
  const addressOf = (fact: Fact<string>) => (fact.kind === 'known' ? address(fact.value) : fact.kind)
  const { listen, broadcast, rpc, broadcastRpc } = addresses
  const facts = [
    translate('node', name, cluster),
    datacenter && translate('datacenter', datacenter, cluster),
    rack && translate('rack', rack, home),
    translate('cluster', knownValue(clusterName) ?? '', undefined),
    [listen, broadcast, rpc, broadcastRpc].map(addressOf),
    (knownValue(seeds) ?? []).map(({ value }) =>
      value.address === undefined ? translate('node', value.host, cluster).toLowerCase() : address(value.address),
    ),
  ]
  return { whose: `node ${name}`, facts: JSON.stringify(facts) }
}
