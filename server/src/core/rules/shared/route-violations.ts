/** Turns the route faults of a cluster into violations, one for each cause. */

import { groupBy } from '../../collections/group-by.ts'
import { joinTexts, renderText, text, type Wording } from '../../format/text.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { type Entity, type HostEntity, peerEntity, tunnelEntity } from '../../model/entity.ts'
import { isExternalHost } from '../../model/mesh/host-graph.ts'
import type { MeshHost } from '../../model/mesh/mesh.ts'
import type { RouteFault } from '../../model/mesh/route-faults.ts'
import { chooseRouteChange, listAllowedPrefixes } from '../../model/mesh/route-prefixes.ts'
import { describeRouteFault, formatPrefixes } from '../../simulation/wording/route-messages.ts'
import type { Span } from '../../source/span.ts'
import type { Violation } from '../rule.ts'
import { getWireGuardTerms } from '../wireguard-terms.ts'
import { missingPathSymptoms } from './missing-path-messages.ts'
import { chooseInterface, findFaultyPeer, listOwnRoutes, repairRoutes } from './route-edits.ts'

export function* createRouteViolations(cluster: Cluster, faults: readonly RouteFault[]): Generator<Violation> {
  for (const ofHost of groupBy(faults, ({ host }) => host).values()) {
    // Entries under the wrong peers are one mistake, as when two subnets are swapped. So are the faults of one section.
    const isMisplaced = (fault: RouteFault) =>
      fault.kind === 'route' && chooseRouteChange(cluster, fault).removed.length > 0
    for (const group of groupBy(ofHost, fault =>
      fault.kind === 'table' ? fault.kind : isMisplaced(fault) || fault.next,
    ).values())
      yield createViolation(cluster, group)
  }
}

function createViolation(cluster: Cluster, faults: readonly RouteFault[]): Violation {
  const fault = faults[0]!
  const repairs = faults.slice(0, 3).map(each => describeRepair(cluster, each))
  const help = text`On ${fault.host}, ${repairs.reduce((a, b) => text`${a}, and ${b}`)}`
  const entities = faults.flatMap(each => listEntities(cluster, each))
  return {
    span: locateFault(cluster, fault),
    effect: faults.some(({ isProven }) => isProven) ? 'never-works' : 'breaks-later',
    headline: describeRouteFault(cluster, fault),
    detail: joinTexts(
      fault.isProven ? 'WireGuard will drop the traffic between them.' : describeCondition(fault),
      missingPathSymptoms,
    ),
    help,
    restsOn: faults.some(({ isProven }) => isProven) ? undefined : fault.restsOn,
    related: faults
      .slice(1)
      .map(other => ({ span: locateFault(cluster, other), message: renderText(describeRouteFault(cluster, other)) })),
    entities: [toEntity(fault.host), ...entities.slice(0, 1)],
    relatedEntities: entities.slice(1),
    // Nodes with the same mistake for one gateway usually have it from one template.
    cause: [fault.kind, fault.host.node ? '' : fault.host.name, fault.next.name].join(' '),
    fixes: () => {
      const edits = repairRoutes(cluster, faults)
      return edits.length > 0 ? [{ title: renderText(help), safe: false, edits }] : []
    },
  }
}

const toEntity = (host: MeshHost): HostEntity => host.node ?? host

function listEntities({ mesh }: Cluster, fault: RouteFault): readonly Entity[] {
  const peer = findFaultyPeer(mesh!, fault)
  return [
    ...(isExternalHost(fault.next) ? [] : [tunnelEntity(toEntity(fault.host), toEntity(fault.next))]),
    ...(peer ? [peerEntity(peer.iface.file, peer.section)] : []),
  ]
}

function locateFault(cluster: Cluster, fault: RouteFault): Span {
  if (fault.kind === 'own-lan' || fault.kind === 'loop') return listOwnRoutes(fault)[0]!.entry.span
  const table =
    fault.kind === 'table' &&
    findFaultyPeer(cluster.mesh!, fault)!.iface.file.interface.settings.findLast(({ key }) => key === 'Table')
  if (table) return table.lineSpan
  const section = findFaultyPeer(cluster.mesh!, fault)?.section
  if (!section) return chooseInterface(fault.host, fault.next).span
  const [wrong] = chooseRouteChange(cluster, fault).removed
  return wrong?.entry.span ?? section.settings.findLast(({ key }) => key === 'AllowedIPs')?.valueSpan ?? section.header
}

function describeRepair(cluster: Cluster, fault: RouteFault): Wording {
  const next = fault.next.name
  const allowedIps = getWireGuardTerms(fault.host.interfaces[0]!.file).key('AllowedIPs')
  const own = formatPrefixes(listOwnRoutes(fault).map(({ prefix }) => prefix))
  const { added, removed } = chooseRouteChange(cluster, fault)
  switch (fault.kind) {
    case 'own-lan':
      return text`remove ${own} from ${allowedIps}`
    case 'loop':
      return text`replace ${own} with the LAN of ${next} if it is the local LAN, and otherwise correct ${next}`
    case 'table':
      return text`add a route that sends ${formatPrefixes(listAllowedPrefixes(fault))} into the tunnel`
    case 'tunnel':
      return text`add ${next} as a peer for ${formatPrefixes(added)}, and the reverse on ${next}`
    case 'peer':
      return text`add ${next} as a peer for ${formatPrefixes(added)}`
    case 'route':
      return text`${removed.length > 0 ? 'move' : 'add'} ${formatPrefixes(added)} to the ${allowedIps} of peer ${next}`
  }
}

/** Says what the files leave undecided. */
function describeCondition({ kind }: RouteFault): string {
  if (kind === 'table')
    return 'The traffic will take the default route, unless another program adds one for the tunnel.'
  if (kind === 'own-lan' || kind === 'loop') return 'This works only if the LAN is smaller than that prefix.'
  return 'They are cut off from each other unless they have a link outside WireGuard.'
}
