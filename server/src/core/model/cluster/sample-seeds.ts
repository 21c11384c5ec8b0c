/** The seeds of a cluster of which only some hosts have files. The others usually have the same list. */

import { groupBy } from '../../collections/group-by.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { isOnlyListed } from '../node/node-draft.ts'
import type { Cluster } from './cluster.ts'
import { needsAssumedNodes } from './complete-cluster.ts'
import { getResolvedSeedMap, normalizeSeed, type ResolvedSeed } from './seed-map.ts'

/** Lists the distinct seeds. Returns undefined if all hosts are shown, or if an entry may stand for several nodes. */
export function listSampleSeeds(cluster: Cluster): readonly ResolvedSeed[] | undefined {
  const { nodes } = cluster
  if (!needsAssumedNodes(cluster) && !nodes.some(({ draft }) => isOnlyListed(draft))) return undefined

  const { editableLists } = getResolvedSeedMap(cluster)
  if (nodes.some(node => node.yaml && !editableLists.has(node))) return undefined
  const seeds = [...editableLists.values()].flat().filter(({ target }) => target !== 'empty')

  // A Kubernetes service resolves to many pods, and 127.0.0.1 is the shipped value, which a deployment replaces.
  const hasPods = nodes.some(({ deployed }) => deployed?.pod)
  const isOneHost = ({ entry: { value } }: ResolvedSeed): boolean =>
    value.address === undefined
      ? !hasPods && value.host !== 'localhost' && !value.host.includes('.svc')
      : !isLoopback(value.address)
  if (seeds.length === 0 || !seeds.every(isOneHost)) return undefined

  const groups = groupBy(seeds, ({ target, entry }) => (typeof target === 'string' ? normalizeSeed(entry) : target))
  return [...groups.values()].map(([first]) => first!)
}
