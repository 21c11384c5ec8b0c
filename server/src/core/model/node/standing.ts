/** Whether a cassandra.yaml is a node's own, and what it is when it is not. */

import { addTo } from '../../collections/groups.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { folderOf, isInFolder } from '../../source/source-file.ts'
import { stockClusterName } from '../cluster/cluster-name.ts'
import type { Node } from './node.ts'

/**
 * `template` stands for an unknown number of nodes; `alternative` lies beside the file that counts; a `fragment` is a
 * part of another file; a `base` is what the files of nodes below it were made from; `shipped` is one of a collection
 * of files as releases ship them; `test` lies among test resources.
 */
export type Standing = 'node' | 'template' | 'alternative' | 'fragment' | 'base' | 'shipped' | 'test'

/** `folder` is that of the foretell.yaml which speaks of the path: whoever puts one among tests means it. */
export function isTestResource(path: string, folder: string): boolean {
  const folders = (folder === '' ? path : path.slice(folder.length + 1)).split('/').slice(0, -1)
  return folders.some((name, i) => isFolderOfTests(name, folders[i + 1]))
}

/** Folders of unit tests: what lies there is no cluster, and no two files there belong together. */
function isFolderOfTests(name: string, inside = ''): boolean {
  if (name === 'src') return /^(?:it|test\w*|\w+Tests?)$/.test(inside)
  if (/^tests?$/.test(name)) return inside === 'resources'
  return /^(?:test-?data|(?:test-?)?fixtures|__fixtures__)$/.test(name)
}

/** Why a file stands for no node of its own, as a person would be told. */
export function reasonOf(standing: Exclude<Standing, 'node' | 'template'>): string {
  switch (standing) {
    case 'alternative':
      return 'an alternative to the cassandra.yaml beside it'
    case 'fragment':
      return 'sets too little for a node: a part of another file'
    case 'base':
      return 'the files of the nodes below it were made from it'
    case 'shipped':
      return 'one of several files as releases ship them'
    case 'test':
      return 'lies among test resources'
  }
}

/** What only shows when all files are known: those that are no nodes after all. */
export function noNodesAmong(nodes: readonly Node[]): ReadonlyMap<Node, Standing> {
  const found = new Map<Node, Standing>()
  for (const node of shippedAmong(nodes)) found.set(node, 'shipped')
  for (const node of basesAmong(nodes)) found.set(node, 'base')
  return found
}

/** One file as it is shipped may be this machine's node, and two may run on two of its addresses. */
const fewestOfCollection = 3

/** Files without a place or a name of their own that all announce one loopback address. */
function shippedAmong(nodes: readonly Node[]): readonly Node[] {
  const byAddress = new Map<string, Node[]>()
  for (const node of nodes) {
    const { counted, deployed, yamlIsShared, rackdc, clusterName, addresses, declared } = node
    const address = addresses.effectiveBroadcast
    if (!counted || deployed || yamlIsShared || rackdc || declared.files || declared.address) continue
    if (clusterName.kind !== 'known' || clusterName.value !== stockClusterName) continue
    if (address.kind === 'known' && isLoopback(address.value)) addTo(byAddress, address.value, node)
  }
  return [...byAddress.values()].filter(alike => alike.length >= fewestOfCollection).flat()
}

/**
 * Files that two or more nodes below them were made from: of the same cluster, and without an address that another node
 * could reach.
 */
function basesAmong(nodes: readonly Node[]): ReadonlySet<Node> {
  const bases = new Set<Node>()
  const candidates = nodes.filter(node => node.counted && !node.deployed && !node.yamlIsShared && !hasOwnAddress(node))
  if (candidates.length === 0) return bases
  const reachable = nodes.filter(node => node.counted && hasOwnAddress(node))
  for (const candidate of candidates) {
    const { yaml, clusterName, declared } = candidate
    if (!yaml?.root || clusterName.kind !== 'known' || declared.files || declared.address) continue
    const folder = folderOf(yaml.file.path)
    const made = reachable.filter(
      ({ yaml: other, clusterName: name }) =>
        other && isInFolder(other.file.path, folder) && name.kind === 'known' && name.value === clusterName.value,
    )
    if (made.length > 1) bases.add(candidate)
  }
  return bases
}

/** Whether others can reach it there, or may: an unknown address is one. */
function hasOwnAddress({ addresses: { listen, broadcast } }: Node): boolean {
  const address = broadcast.kind === 'absent' ? listen : broadcast
  return address.kind === 'known' ? !isLoopback(address.value) : address.kind === 'unknown'
}
