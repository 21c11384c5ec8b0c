/**
 * Finds `dc`, `rack` and `local-datacenter` lines that may have been copied. Hosts share those on purpose, so each is
 * only a suspicion, which `workspace/causes/trace-copies.ts` tests.
 */

import { memoize } from '../../../cache/memoize.ts'
import { groupBy } from '../../../collections/group-by.ts'
import { keepBest, unique } from '../../../collections/lists.ts'
import { isStated } from '../../../model/client/client.ts'
import { listContactDatacenters } from '../../../model/client/client-routing.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { dirName } from '../../../source/source-file.ts'
import { createSpan, getSpanText } from '../../../source/span.ts'
import { listCopies } from './find-copies.ts'
import { findNameIn, findPathDatacenter, getOwnPath, getWantedDatacenters } from './place-names.ts'
import { findBlock, listPlaces, type Place, type StaleLocation, suspect } from './places.ts'
import { listStaleRacks } from './stale-racks.ts'
import { listDefaultLocations } from './unlisted-nodes.ts'

export const listStaleLocations = memoize((cluster: Cluster): readonly StaleLocation[] => {
  const places = isBalanced(cluster) ? [] : listPlaces(cluster)
  const shown = listShownDatacenters(cluster, places)
  const moves = [...shown.lines, ...listCountedDatacenters(cluster, move(places, shown.lines), shown.settled)]

  const isUnfinished = moves.length > 0 || listCopies(cluster).some(({ isTypo }) => !isTypo)
  const racks = listStaleRacks(cluster, move(places, moves), { moves, isUnfinished })

  // The contact points of a client say nothing while their nodes may be misplaced.
  const others = moves.length > 0 ? [] : [...listDefaultLocations(cluster), ...listStaleClients(cluster)]
  // Saved output shows where the nodes are, so nothing is open.
  return [...moves, ...racks, ...others].filter(({ evidence }) => evidence || !cluster.observed)
})

/** Spares a healthy cluster the search. Among large racks, one node more or less causes no finding. */
function isBalanced(cluster: Cluster): boolean {
  const { datacenters } = cluster
  const isFilled = ([name, factor]: readonly [string, number]): boolean => {
    const sizes = datacenters.find(other => other.name === name)?.racks.map(({ nodes }) => nodes.length) ?? []
    const [smallest, largest] = [Math.min(...sizes), Math.max(...sizes)]
    return sizes.length >= Math.max(3, factor) && largest - smallest < (smallest < 10 ? 1 : 2)
  }
  return listCopies(cluster).length === 0 && [...getWantedDatacenters(cluster)].every(isFilled)
}

function move(places: readonly Place[], lines: readonly StaleLocation[]): readonly Place[] {
  const moved = new Map(lines.map(({ node, expected }) => [node, expected]))
  return places.map(place => ({ ...place, dc: moved.get(place.node) ?? place.dc }))
}

/** Ways to group hosts that often follow their datacenters. */
const groupings: readonly (readonly [evidence: string, (place: Place, cluster: Cluster) => string | undefined])[] = [
  ['its folder points', ({ node }, cluster) => dirName(getOwnPath(cluster, node)).split('/')[0]],
  ['its name points', ({ node }) => node.name.replace(/\d+/g, '')],
  ['its address points', place => findBlock(place, 'site')],
  ['its address points', place => findBlock(place, 'subnet')],
]

/** Lists the lines that the files contradict, and the hosts whose datacenter they show either way. */
function listShownDatacenters(cluster: Cluster, places: readonly Place[]) {
  const lines: StaleLocation[] = []
  const settled = new Set<Place['node']>()
  const settle = (place: Place, dc: string | undefined, evidence: string): void => {
    if (dc === undefined || settled.has(place.node)) return
    settled.add(place.node)
    if (dc !== place.dc) lines.push(...suspect(place, 'dc', dc, evidence))
  }

  // A path counts only if the hosts that really are in the copied datacenter follow the same convention.
  const named = new Map(places.map(place => [place, findPathDatacenter(cluster, place.node)]))
  const confirmed = new Set(places.flatMap(place => (named.get(place) === place.dc ? place.dc : [])))
  for (const place of places.filter(({ dc }) => confirmed.has(dc)))
    settle(place, named.get(place), place.node.deployed ? 'its name points' : 'its path points')

  for (const [evidence, getKey] of groupings) {
    const groups = groupBy(move(places, lines), place => getKey(place, cluster))
    const blocks = [...groups].flatMap(([key, block]) => (key === undefined ? [] : [block]))
    for (const [block, dc] of matchBlocks(cluster, blocks, groups.get(undefined) ?? []))
      for (const place of block) settle(place, dc, evidence)
  }
  return { lines, settled }
}

/** Gives each block a datacenter of its own, if one name in the wrong blocks is all that speaks against that. */
function matchBlocks(
  cluster: Cluster,
  blocks: readonly (readonly Place[])[],
  others: readonly Place[],
): readonly (readonly [readonly Place[], string])[] {
  const wanted = getWantedDatacenters(cluster)
  if (blocks.length < 2 || blocks.length > wanted.size) return []
  const names = blocks.map(block => unique(block.map(({ dc }) => dc)))
  const [copied, rival] = [...wanted.keys()].filter(name => names.filter(some => some.includes(name)).length > 1)
  const rests = names.map(some => some.filter(name => name !== copied))
  if (rival !== undefined || rests.some(({ length }) => length > 1)) return []

  // A whole site may have kept the name. Blocks with different racks are the zones of one datacenter instead.
  const [home, stray, third] = blocks.filter((_, index) => rests[index]!.length === 0)
  const absent = [...wanted.keys()].filter(name => ![...blocks.flat(), ...others].some(({ dc }) => dc === name))
  const isSite = stray && stray.length > 1 && stray.some(({ rack }) => home!.some(other => other.rack === rack))
  if (third || (stray && (!isSite || absent.length !== 1))) return []

  // The datacenter that gives up hosts must not need them.
  if (copied !== undefined && (!home || home.length + others.length < wanted.get(copied)!)) return []
  return blocks.map((block, index) => [block, rests[index]![0] ?? (block === home ? copied! : absent[0]!)])
}

/** One datacenter has the nodes that another lacks. That may be a design, and nothing shows which nodes they are. */
function listCountedDatacenters(
  cluster: Cluster,
  all: readonly Place[],
  settled: ReadonlySet<Place['node']>,
): readonly StaleLocation[] {
  const wanted = getWantedDatacenters(cluster)
  const lines: StaleLocation[] = []

  for (const [name, factor] of wanted) {
    const sites = groupBy(move(all, lines), ({ dc }) => dc)
    const members = [...(sites.get(name) ?? [])]
    const lacking = factor - members.length
    const countSpare = (dc: string) => sites.get(dc)!.length - (wanted.get(dc) || Number.POSITIVE_INFINITY)
    const source = lacking > 0 ? [...sites.keys()].find(dc => countSpare(dc) >= lacking) : undefined
    let candidates = source === undefined ? [] : sites.get(source)!.filter(({ node }) => !settled.has(node))
    if (candidates.length < lacking) continue

    // Try the youngest hosts whose racks the other datacenter lacks.
    while (members.length < factor) {
      const place = keepBest(candidates, ({ rack }) => !members.some(other => other.rack === rack)).at(-1)!
      members.push(place)
      candidates = candidates.filter(other => other !== place)
      lines.push(...suspect(place, 'dc', name))
    }
  }
  return lines
}

/** All contact points of a client are in another datacenter than its local one. Its path may show which is meant. */
function listStaleClients(cluster: Cluster): readonly StaleLocation[] {
  const names: readonly string[] = cluster.datacenters.map(({ name }) => name)
  if (names.length < 2) return []

  return cluster.clients.flatMap(client => {
    const local = client.profiles[0].loadBalancing.localDatacenter
    if (!isStated(local) || !names.includes(local.value)) return []
    const [expected, second] = listContactDatacenters(cluster, client)
    const offset = getSpanText(local.span).lastIndexOf(local.value)
    if (expected === undefined || second !== undefined || expected === local.value || offset < 0) return []

    const { file, start } = local.span
    const span = createSpan(file, start + offset, start + offset + local.value.length)
    const evidence = findNameIn(file.path, names) === expected ? 'its path and its contact points point' : undefined
    return { node: undefined, key: 'local-datacenter', span, expected, evidence, edits: [{ span, newText: expected }] }
  })
}
