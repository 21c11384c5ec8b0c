/** Finds the nodes that get the `default` location of PropertyFileSnitch, although the file was meant to list them. */

import { keepBest, unique } from '../../../collections/lists.ts'
import type { Cluster } from '../../../model/cluster/cluster.ts'
import { indexTopologyFile, parseTopologyLocation } from '../../../model/node/location.ts'
import type { Node } from '../../../model/node/node.ts'
import { knownValue } from '../../../source/fact.ts'
import { measureCommonEnds } from '../../../strings/common-ends.ts'
import type { StaleLocation } from './places.ts'

const findAddress = ({ addresses }: Node): string | undefined => knownValue(addresses.effectiveBroadcast)
const getSubnet = (address: string): string => address.slice(0, address.lastIndexOf('.'))

export function listDefaultLocations({ nodes }: Cluster): readonly StaleLocation[] {
  const readers = nodes.filter(node => node.yaml && node.topology && node.location.source === 'topology')
  const indexes = unique(readers.map(({ topology }) => topology!)).map(indexTopologyFile)
  const addresses = new Set(readers.map(findAddress))
  const unlisted = readers.filter(node => !indexTopologyFile(node.topology!).byAddress.has(findAddress(node)!))

  // A file that leaves most nodes to the default relies on it.
  if (unlisted.length * 2 >= readers.length) return []

  return unlisted.flatMap((node): StaleLocation | [] => {
    const [address, { byAddress, fallback }] = [findAddress(node)!, indexTopologyFile(node.topology!)]
    const spare = [...byAddress.keys()].filter(listed => !addresses.has(listed))
    const neighbors = [...byAddress.keys()].filter(listed => getSubnet(listed) === getSubnet(address))
    const findDatacenter = (listed: string) => parseTopologyLocation(byAddress.get(listed)!).datacenter

    // With more spare entries, the workspace has the files of only some nodes.
    const [meant] = keepBest(
      spare.length <= unlisted.length ? spare : [],
      listed => measureCommonEnds(listed, address).prefix,
    )
    const isElsewhere = neighbors.every(listed => findDatacenter(listed) !== knownValue(node.location.datacenter))
    const model = meant ?? (isElsewhere ? neighbors[0] : undefined)
    if (!fallback || model === undefined) return []

    const edits = indexes.flatMap(index => {
      const entry = index.byAddress.get(model)
      if (!entry || index.byAddress.has(address)) return []
      return { span: entry.keySpan, newText: meant ? address : `${address}=${entry.value}\n${entry.key}` }
    })
    const evidence = meant
      ? `The file lists ${meant}, which no node has`
      : `The file puts ${model} in another datacenter`
    return { node, key: 'default', span: fallback.span, expected: byAddress.get(model)!.value.trim(), evidence, edits }
  })
}
