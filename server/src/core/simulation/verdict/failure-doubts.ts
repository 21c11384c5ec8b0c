/** The doubts about what a failure takes: a rack may have more nodes than are known, and a node may be a gateway. */

import { isDatacenterDown } from '../../analysis/failure/failure-summary.ts'
import { hasPartition } from '../../analysis/failure/gossip-views.ts'
import type { FailureKind } from '../../analysis/network/failure-kinds.ts'
import type { Failure } from '../../analysis/network/reachability.ts'
import { unique } from '../../collections/lists.ts'
import { canFailOver, leavesDatacenterToChance } from '../../model/client/client-routing.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getKnowledge } from '../../model/cluster/knowledge.ts'
import type { PossibleGateway } from '../../model/cluster/member-routes.ts'
import type { Node } from '../../model/node/node.ts'
import { dependsOnRealNodes, isAssumedDatacenter } from '../assessment/assumed-nodes.ts'
import { getClusterAnalysisInput } from '../scenario/cluster-projection.ts'
import { createMissingNodesDoubt, type Doubt } from './doubts.ts'
import type { AskedRequests } from './needed-datacenters.ts'
import { listNeededDatacenters } from './needed-datacenters.ts'

interface Question extends AskedRequests {
  readonly doubts: readonly Doubt[]
}

/** Finds why a lost rack or zone may take more nodes than the simulation knows of. */
export function findUnitDoubt(question: Question, kinds: readonly FailureKind[], failure?: Failure): Doubt | undefined {
  const { cluster, isStrict } = question.scenario
  if (kinds.some(kind => (kind !== 'rack' || !failure) && dependsOnRealNodes(cluster, kind)))
    return createMissingNodesDoubt(cluster)
  if (!kinds.includes('rack') || cluster.datacenters.every(({ racks }) => racks.length === 0)) return undefined

  const { nodes } = getClusterAnalysisInput(cluster).topology
  const hit = failure && new Set([...failure.hosts].map(host => nodes[host]?.datacenter))
  const needed = isStrict ? 'all' : listNeededDatacenters(question)
  const datacenters = cluster.datacenters.filter(
    ({ name }) => !hit || (hit.has(name) && (needed === 'all' || needed.includes(name))),
  )
  if (datacenters.some(({ name }) => isAssumedDatacenter(cluster, name))) return createMissingNodesDoubt(cluster)

  const unracked = datacenters.flatMap(datacenter =>
    datacenter.nodes.filter(({ location }) => location.rack.kind !== 'known'),
  )
  return unracked.length > 0 ? { reason: 'unknown-racks', nodes: unracked.map(({ name }) => name) } : undefined
}

/** Finds the lost members that may forward for others. `lost` is a failure, or the kinds of which any unit may fail. */
export function findGatewayDoubt(question: Question, lost: Failure | readonly FailureKind[]): Doubt | undefined {
  const { cluster, isStrict } = question.scenario
  const { possibleGateways } = getKnowledge(cluster).routes
  if (possibleGateways.length === 0 || question.doubts.some(({ reason }) => reason === 'possible-gateway'))
    return undefined

  // An answer states that it assumes the unknown parts of the network, so it needs a sign in the files.
  const crossesDatacenters = listNeededDatacenters(question) === 'all'
  const matters = ({ carries }: PossibleGateway): boolean =>
    isStrict || carries === 'all' || (carries === 'remote' && crossesDatacenters)

  const findLoss = createLossLookup(cluster, lost)
  const cutsOthers = ({ node, carries }: PossibleGateway): boolean => {
    const loss = findLoss(node)
    // With two datacenters, nothing is left behind the gateway of the one that is down.
    return loss === 'with-datacenter' ? carries !== 'remote' || cluster.datacenters.length > 2 : loss === 'alone'
  }

  const nodes = unique(
    possibleGateways.filter(gateway => matters(gateway) && cutsOthers(gateway)).map(({ node }) => node.name),
  )
  return nodes.length > 0 ? { reason: 'possible-gateway', nodes } : undefined
}

/** An application that may have adopted a remote datacenter fails with that one, and with the link to it. */
export function findChanceDoubt(question: Question, lost: Failure | readonly FailureKind[]): Doubt | undefined {
  const { cluster } = question.scenario
  const clients = cluster.clients.filter(
    client =>
      !client.isSetupJob &&
      (client.keyspace.kind !== 'known' || question.expected.coversKeyspace(client.keyspace.value)) &&
      client.profiles.some(profile => leavesDatacenterToChance(cluster, client, profile) && !canFailOver(profile)),
  )
  if (clients.length === 0 || question.doubts.some(({ reason }) => reason === 'chance-datacenter')) return undefined

  const { simulated } = getClusterAnalysisInput(cluster)
  const cutsOffDatacenter =
    'hosts' in lost
      ? hasPartition(simulated, lost) ||
        simulated.topology.datacenters.some(name => isDatacenterDown(simulated.topology, lost, name))
      : lost.some(kind => kind === 'datacenter' || kind === 'link' || kind === 'gateway')
  return cutsOffDatacenter ? { reason: 'chance-datacenter', clients } : undefined
}

function createLossLookup(
  cluster: Cluster,
  lost: Failure | readonly FailureKind[],
): (node: Node) => 'alone' | 'with-datacenter' | undefined {
  if (!('hosts' in lost)) {
    if (lost.some(kind => kind === 'node' || kind === 'rack' || kind === 'zone')) return () => 'alone'
    return () => (lost.includes('datacenter') ? 'with-datacenter' : undefined)
  }

  const { nodes } = getClusterAnalysisInput(cluster).topology
  const datacenters = new Map([...lost.hosts].map(host => [nodes[host]?.name, nodes[host]?.datacenter]))
  return ({ name }) => {
    const datacenter = datacenters.get(name)
    if (datacenter === undefined) return undefined
    return lost.datacenters?.includes(datacenter) ? 'with-datacenter' : 'alone'
  }
}
