/** What the name and the folders of a WireGuard host say about it: its datacenter, and whether it is a gateway. */

import { keepBest, unique } from '../../collections/lists.ts'
import { baseName, dirName, getCommonFolder } from '../../source/source-file.ts'
import { getNodeDatacenter, type Node } from '../node/node.ts'
import { countCommonFolders } from '../node/node-layout.ts'
import type { MeshInterface } from './mesh.ts'
import { getInterfaceHostAlias, getInventoryHost, isInHostFolder } from './mesh-interfaces.ts'

const gatewayWords = 'gw gateway router rtr edge border fw firewall wg wireguard vpn tunnel site dc'.split(' ')
const hubWords = ['hub', 'relay']
const clientWords =
  'office hq headquarters branch home laptop desktop workstation phone staff admin client clients'.split(' ')

/** Splits `gwEast-2` into `gw`, `east` and `2`. */
export const splitHostName = (name: string): readonly string[] =>
  (name.replace(/([a-z])([A-Z])/g, '$1 $2').match(/[a-z]+|\d+/gi) ?? []).map(word => word.toLowerCase())

const toPhrase = (name: string): string => ` ${splitHostName(name).join(' ')} `

/** Lists the words of a host's name, without its numbers and without the name of a datacenter. */
export function listNameWords(iface: MeshInterface, datacenter = ''): readonly string[] {
  const name = toPhrase(getInterfaceHostAlias(iface)).replace(toPhrase(datacenter), ' ')
  return splitHostName(name).filter(word => Number.isNaN(Number(word)))
}

export const namesVpnClient = (name: string): boolean => splitHostName(name).some(word => clientWords.includes(word))

/** Finds the role that a name states. A host with nothing but the name of its datacenter stands for that site. */
export function findNamedRole(iface: MeshInterface, datacenter?: string): 'gateway' | 'hub' | 'client' | undefined {
  const words = listNameWords(iface, datacenter)
  const hasAny = (known: readonly string[]): boolean => words.some(word => known.includes(word))
  const folder = toPhrase(baseName(dirName(iface.file.file.path))).replace(toPhrase(datacenter ?? ''), ' ')
  if (hasAny(clientWords) || namesVpnClient(folder)) return 'client'
  if (hasAny(hubWords)) return 'hub'
  return hasAny(gatewayWords) || words.length === 0 ? 'gateway' : undefined
}

export interface NamingContext {
  readonly datacenters: readonly string[]
  /** The number of leading folders that the nodes share. They say nothing about one datacenter. */
  readonly sharedDepth: (path: string) => number
}

/**
 * Finds the datacenter that a host or its nearest folder is named after. The name of a file counts only among those of
 * other hosts in the same folder, because `gw1/west.conf` is usually named after its peer.
 */
export function findNamedDatacenter(
  iface: MeshInterface,
  others: readonly MeshInterface[],
  { datacenters, sharedDepth }: NamingContext,
): string | undefined {
  const { path } = iface.file.file
  const folders = dirName(path).split('/').slice(sharedDepth(path)).reverse()
  const isAmongHosts =
    !isInHostFolder(iface) && others.some(other => other !== iface && dirName(other.file.file.path) === dirName(path))
  const alias = getInterfaceHostAlias(iface)
  const own = getInventoryHost(iface) || isInHostFolder(iface) ? [alias] : []
  for (const name of [...own, ...folders, ...(isAmongHosts && !toPhrase(alias).includes(' to ') ? [alias] : [])]) {
    const matches = datacenters.filter(datacenter => toPhrase(name).includes(toPhrase(datacenter)))
    // `us-east-1` also contains `us-east`, but `east-west` names two sites.
    const [longest] = keepBest(matches, ({ length }) => length)
    if (longest) return matches.every(other => toPhrase(longest).includes(toPhrase(other))) ? longest : undefined
  }
  return undefined
}

export function createNamingContext(nodes: readonly Node[]): NamingContext {
  const shared = getCommonFolder(nodes.map(({ span }) => span.file.path))
  return {
    datacenters: unique(nodes.flatMap(node => getNodeDatacenter(node) ?? [])),
    sharedDepth: path => countCommonFolders(path, `${shared}/`),
  }
}

/** Lists the nodes whose files share the most folders with that of an interface. */
export const listNearestNodes = ({ file }: MeshInterface, nodes: readonly Node[]): readonly Node[] =>
  keepBest(nodes, ({ span }) => countCommonFolders(file.file.path, span.file.path))
