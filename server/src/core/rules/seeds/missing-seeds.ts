/** The seeds that the datacenters of a cluster lack. They belong in the same lists, so one fix adds them all. */

import { memoize } from '../../cache/memoize.ts'
import { joinTexts, text } from '../../format/text.ts'
import { formatList } from '../../format/text-format.ts'
import type { Cluster, Datacenter } from '../../model/cluster/cluster.ts'
import { isBeingAdded } from '../../model/cluster/marked-new.ts'
import {
  collectSeedNodes,
  formatSeedAddress,
  getResolvedSeedMap,
  getSeedNodes,
  listSeedCandidates,
  rewriteSeedLists,
} from '../../model/cluster/seed-map.ts'
import { getNodeDatacenter, type Node } from '../../model/node/node.ts'
import type { Violation } from '../rule.ts'

/** A datacenter of one or two nodes needs one seed, and a larger one two. */
const listLackingSeeds = memoize((datacenter: Datacenter): readonly Node[] => {
  const { cluster, nodes, name } = datacenter
  const seeds = collectSeedNodes(cluster, nodes)
  // The nodes of a datacenter that is still joining have no data, and must not become seeds yet.
  if (!seeds || isBeingAdded(datacenter)) return []
  const localCount = [...seeds].filter(seed => (getNodeDatacenter(seed) ?? name) === name).length
  return listSeedCandidates(datacenter, seeds).slice(0, Math.max(0, (nodes.length < 3 ? 1 : 2) - localCount))
})

/** Returns the help and the fix that add `own` to every seed list, together with what the other datacenters lack. */
export function offerMissingSeeds(datacenter: Datacenter, own: readonly Node[]): Pick<Violation, 'help' | 'fixes'> {
  const { cluster } = datacenter
  const seeds = cluster.datacenters.flatMap(other => (other === datacenter ? own : listLackingSeeds(other)))
  // A list in a text is cut after three names, and the help must name them all.
  const names = joinTexts(...seeds.slice(0, -3).map(node => text`${node},`), text`${seeds.slice(-3)}`)
  return {
    help: text`Add ${seeds.length === 1 ? 'node' : 'nodes'} ${names} to every seed list`,
    fixes: () => createFixes(cluster, seeds),
  }
}

function createFixes(cluster: Cluster, seeds: readonly Node[]) {
  const added = seeds.map(node => formatSeedAddress(node)!)
  const edits = rewriteSeedLists(cluster.nodes, (current, node) => {
    const listed = getSeedNodes(getResolvedSeedMap(cluster).allLists.get(node) ?? [])
    return [...current, ...added.filter((_, index) => !listed.has(seeds[index]!))]
  })
  return [{ title: `Add ${formatList(added, added.length)} to every seed list`, safe: false, edits }]
}
