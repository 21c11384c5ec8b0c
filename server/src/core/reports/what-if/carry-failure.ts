/** Keeps the selected failure when the map changes. The panel's hosts share this file, so it imports little. */
import type { ClusterMap, ClusterMapDatacenter, ClusterMapNode } from '../cluster-map.ts'
import { listSiteNodes } from '../map-nodes.ts'

/** Keeps the targets that still exist, because files may have changed since they were selected. */
export function keepExistingTargets(
  lose: readonly string[],
  { sites, links, snapshot }: ClusterMap,
): readonly string[] {
  const targetIds = new Set<string>()
  for (const site of sites) {
    targetIds.add(`dc:${site.name}`).add(`link:${site.name}`)
    for (const other of sites) targetIds.add(`link:${site.name}/${other.name}`)
    for (const host of site.gateways) targetIds.add(`gateway:${host}`)
    for (const rack of site.racks) {
      targetIds.add(`rack:${site.name}/${rack.name}`)
      for (const { name, zone } of rack.nodes) targetIds.add(`node:${name}`).add(`gateway:${name}`).add(`zone:${zone}`)
    }
  }
  for (const name of snapshot?.down ?? []) targetIds.delete(`node:${name}`)
  const areAllTunnelsListed = links.every(({ count, tunnels }) => count === tunnels.length)
  for (const { tunnels } of links) for (const name of tunnels) targetIds.add(`tunnel:${name}`)
  return lose.filter(id => targetIds.has(id) || (id.startsWith('tunnel:') && !areAllTunnelsListed))
}

const isStandIn = ({ isAssumed, isCounted }: ClusterMapNode): boolean => (isAssumed ?? isCounted) === true

/** Ids by the name that is shown. An assumed node keeps that name when its id changes. */
type Targets = ReadonlyMap<string, string>

/** Lists the datacenter itself, its racks, and its nodes that are no real hosts. */
const listTargets = (site: ClusterMapDatacenter): readonly Targets[] => [
  new Map([[site.name, `dc:${site.name}`]]),
  new Map(site.racks.filter(({ name }) => name !== '').map(({ name }) => [name, `rack:${site.name}/${name}`])),
  new Map(
    listSiteNodes(site)
      .filter(isStandIn)
      .map(({ name, shownName = name }) => [shownName, `node:${name}`]),
  ),
]

/**
 * Assumed and counted nodes and racks get other names with another size or RF. So as many of them stay down in each
 * datacenter. A real host is never replaced by another.
 */
export function carryFailure(lose: readonly string[], from: ClusterMap | undefined, to: ClusterMap): readonly string[] {
  const moved = new Map<string, string | undefined>()
  const move = (before: Targets, after: Targets): void => {
    const lost = [...before].filter(([, id]) => lose.includes(id))
    const free = [...after].flatMap(([shown, id]) => (lost.some(([other]) => other === shown) ? [] : id))
    for (const [shown, id] of lost) moved.set(id, after.get(shown) ?? free.shift())
  }

  for (const site of from?.sites.filter(({ size }) => size && size.source !== 'files') ?? []) {
    const isOnly = from!.sites.length === 1 && to.sites.length === 1
    const next = to.sites.find(({ name }) => isOnly || name === site.name)
    for (const [kind, targets] of listTargets(site).entries())
      move(targets, next ? listTargets(next)[kind]! : new Map())
  }

  return keepExistingTargets(
    lose.flatMap(id => (moved.has(id) ? (moved.get(id) ?? []) : id)),
    to,
  )
}
