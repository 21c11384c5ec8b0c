/** Says which nodes of a completed cluster are assumed. Every surface has its words from here. */

import { msg } from '../../format/message-template.ts'
import { formatList, pluralize } from '../../format/text-format.ts'
import type { Cluster } from '../../model/cluster/cluster.ts'
import { getPreparation } from '../../model/cluster/prepared-cluster.ts'

/** Returns one short sentence, or undefined if the cluster was not completed. */
export function countAssumedNodes(cluster: Cluster): string | undefined {
  if (!getPreparation(cluster).hasAssumedNodes) return undefined
  const { nodes } = cluster
  const assumed = nodes.filter(({ isAssumed }) => isAssumed).length
  const known = nodes.length - assumed
  if (known === 0) return msg`Foretell found no nodes, so it assumed ${assumed}, one for each replica.`

  const rest = assumed === 0 ? 'there may be more' : `assumed ${assumed} more, so that each replica has a node`
  return `Foretell found ${pluralize(known, 'node')}, and ${rest}.`
}

/** For the end of a code lens. */
export const markAssumedNodes = (cluster: Cluster | undefined): string =>
  cluster?.nodes.some(({ isAssumed }) => isAssumed) ? ' (assumed nodes)' : ''

/** Says where the known nodes without a datacenter were put. */
export const listAssumedLocations = ({ datacenters }: Cluster): readonly string[] =>
  datacenters.flatMap(({ name, nodes }) => {
    const unplaced = nodes.filter(({ location }) => location.datacenter.kind !== 'known')
    return unplaced.length > 0
      ? msg`The datacenter of ${unplaced} is unknown, so [it stands|they stand] for [a node|nodes] in ${name}.`
      : []
  })

/**
 * Returns a clause such as `london has at least 3 nodes`. An OK does not hold for fewer. The size of a datacenter that
 * is `lost` makes no difference.
 */
export function describeNeededNodes({ datacenters }: Cluster, lost: readonly string[]): string | false {
  const partlyKnown = datacenters.filter(
    ({ name, nodes }) => !lost.includes(name) && nodes.some(({ isAssumed }) => isAssumed),
  )
  const [first, ...others] = partlyKnown
  if (!first) return false

  const least = `at least ${pluralize(first.nodes.length, 'node')}`
  if (datacenters.length === 1) return `the cluster has ${least}`
  if (others.length > 0 && datacenters.every(({ nodes }) => nodes.length === first.nodes.length))
    return `each datacenter has ${least}`
  const rest = others.map(({ name, nodes }) => `${name} at least ${nodes.length}`)
  return formatList([`${first.name} has ${least}`, ...rest], partlyKnown.length)
}
