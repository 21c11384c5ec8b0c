/** The sentence about a broken route, which is the headline of both its finding and the verdict. */

import { unique } from '../../collections/lists.ts'
import { type Text, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import { formatIpPrefix, type IpPrefix } from '../../ip/ip-network.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getPeerHost } from '../../model/mesh/host-graph.ts'
import type { RouteEnd, RouteFault } from '../../model/mesh/route-faults.ts'
import { chooseRouteChange, listAllowedPrefixes } from '../../model/mesh/route-prefixes.ts'
import { hideVaultValues } from '../../model/node/vault-values.ts'

export function describeRouteFault(cluster: Cluster, fault: RouteFault): Text {
  const [sources, targets] = [fault.sources, fault.targets].map(ends => nameRouteEnds(cluster, ends))
  return text`${sources} ${fault.isProven ? 'cannot' : 'may not'} reach ${targets}: ${describeCause(cluster, fault)}`
}

/** Names whole datacenters where possible, and else nodes. */
export function nameRouteEnds({ datacenters }: Cluster, ends: ReadonlySet<RouteEnd>): readonly string[] {
  const affected = new Set([...ends].flatMap(({ nodes }) => nodes))
  const names = datacenters.flatMap(({ name, nodes }): readonly string[] => {
    const some = nodes.filter(node => affected.has(node.declared ?? node))
    return some.length === nodes.length ? [name] : some.map(node => node.name)
  })
  return names.sort()
}

export const formatPrefixes = (prefixes: readonly IpPrefix[]): string =>
  formatList(unique(prefixes.map(formatIpPrefix)).sort(), 3)

function describeCause(cluster: Cluster, fault: RouteFault): Text {
  const format = (prefixes: readonly IpPrefix[]) => hideVaultValues(formatPrefixes(prefixes), [cluster])
  const { host, next } = fault
  const own = format([...fault.targets].flatMap(({ site }) => site?.ownRoute?.prefix ?? []))
  switch (fault.kind) {
    case 'own-lan':
      return text`${host} routes its own LAN ${own} into the tunnel`
    case 'loop':
      return text`${host} and ${next} route ${own} to each other`
    case 'tunnel':
      return text`${host} has no tunnel to ${next}`
    case 'table':
      return text`no route of ${host} sends ${format(listAllowedPrefixes(fault))} into the tunnel`
    case 'peer':
      return text`${host} does not list ${next} as a peer`
    case 'route': {
      const {
        added,
        removed: [wrong],
      } = chooseRouteChange(cluster, fault)
      return wrong
        ? text`${host} routes ${format([wrong.prefix])} to ${getPeerHost(cluster.mesh!, wrong.peer).name} instead of ${next}`
        : text`${host} has no route to ${format(added)}`
    }
  }
}
