/**
 * Finds cassandra.yaml files that look like nodes in isolation, but are copies of the default file, the base of other
 * files, or part of an image.
 */

import { lazy } from '../../cache/memoize.ts'
import { addToGroup, groupBy } from '../../collections/group-by.ts'
import { isLoopback } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName, isInFolder } from '../../source/source-file.ts'
import { copiesIntoImage } from '../../syntax/image-script.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { defaultClusterName } from '../cluster/cluster-name.ts'
import { hasReachableAddress } from './loopback-seeds.ts'
import type { Node } from './node.ts'
import type { NodeConfigRole } from './node-role.ts'

/** Finds the nodes that turn out not to be nodes once all files are known, with their actual roles. */
export function findNonNodeConfigRoles(
  nodes: readonly Node[],
  files: readonly ParsedFile[],
): ReadonlyMap<Node, NodeConfigRole> {
  const roles = new Map<Node, NodeConfigRole>()
  for (const node of findDefaultFiles(nodes)) roles.set(node, 'shipped')
  const getNumbered = lazy(() => findNumberedNodes(nodes))
  for (const node of findBaseFiles(nodes)) if (!getNumbered().has(node)) roles.set(node, 'base')
  for (const node of findImageFiles(nodes, files)) if (!getNumbered().has(node)) roles.set(node, 'image')
  return roles
}

const getFileSeries = (path: string): string => `${dirName(path)}/${baseName(path).replace(/[\d_-]/g, '')}`

/** A Dockerfile that copies `cassandra-db1.yaml`, and not `cassandra-db2.yaml`, leaves it the file of one node. */
export function listCopiedNodeFiles(files: readonly ParsedFile[]): readonly string[] {
  const scripts = files.filter(parsed => parsed.kind === 'image-script')
  if (scripts.length === 0) return []
  const numbered = files.flatMap(({ kind, file: { path } }) =>
    kind === 'cassandra-yaml' && baseName(path).match(/\d+/g)?.length === 1 ? path : [],
  )
  return [...groupBy(numbered, getFileSeries).values()].flatMap(series => {
    const copied = series.filter(path => scripts.some(script => copiesIntoImage(script, path)))
    return copied.length < series.length ? copied : []
  })
}

/**
 * Finds series such as `cassandra-db1.yaml` and `cassandra-db2.yaml` in one folder. `cassandra.yaml` is the first of
 * one that starts at 2. Some file must name a host, or the numbers may be versions of Cassandra.
 */
function findNumberedNodes(nodes: readonly Node[]): ReadonlySet<Node> {
  const getName = ({ yaml }: Node): string => baseName(yaml!.file.path)
  const getNumber = (node: Node): number => Number(getName(node).match(/\d+/g)?.at(-1))
  const namesHost = (node: Node): boolean =>
    hasReachableAddress(node) ||
    (knownValue(node.seeds) ?? []).some(({ value }) => value.host !== 'localhost' && !isLoopback(value.address ?? ''))
  const series = groupBy(
    nodes.filter(
      node =>
        node.counted && !node.deployed && node.yaml && (hasReachableAddress(node) || !/\d\.\d/.test(getName(node))),
    ),
    node => getFileSeries(node.yaml!.file.path),
  )
  return new Set(
    [...series.values()].flatMap(members => {
      if (members.length < 2 || !members.some(namesHost)) return []
      const numbered = members.filter(node => getNumber(node) >= 0)
      return Math.min(...numbered.map(getNumber)) === 2 ? members : numbered
    }),
  )
}

/** A file with an address of its own fits only one container, so it stays a node. */
function findImageFiles(nodes: readonly Node[], files: readonly ParsedFile[]): readonly Node[] {
  const scripts = files.filter(parsed => parsed.kind === 'image-script')
  return nodes.filter(node => {
    const { counted, deployed, yaml, yamlIsShared, config } = node
    if (!counted || deployed || !yaml || yamlIsShared || config.span || hasReachableAddress(node)) return false
    return scripts.some(script => copiesIntoImage(script, yaml.file.path))
  })
}

/** One default file may be the node on this machine, and two may run on two of its addresses. */
const minCollectionSize = 3

/** Finds files without a location or cluster name of their own that all have the same loopback address and port. */
function findDefaultFiles(nodes: readonly Node[]): readonly Node[] {
  const byAddress = new Map<string, Node[]>()
  for (const node of nodes) {
    const { counted, deployed, yamlIsShared, rackdc, clusterName, addresses, storagePort, config } = node
    const address = addresses.effectiveBroadcast
    if (!counted || deployed || yamlIsShared || rackdc || config.files || config.address) continue
    if (clusterName.kind !== 'known' || clusterName.value !== defaultClusterName) continue
    if (address.kind === 'known' && isLoopback(address.value))
      addToGroup(byAddress, `${address.value} ${knownValue(storagePort) ?? 7000}`, node)
  }
  return [...byAddress.values()].filter(group => group.length >= minCollectionSize).flat()
}

/**
 * Finds files that two or more nodes below them were derived from. Such a file has the same cluster name and no address
 * that another node could reach.
 */
function findBaseFiles(nodes: readonly Node[]): ReadonlySet<Node> {
  const bases = new Set<Node>()
  const candidates = nodes.filter(node => node.counted && !node.deployed && !node.yamlIsShared && !mayBeReachable(node))
  if (candidates.length === 0) return bases
  const reachable = nodes.filter(node => node.counted && mayBeReachable(node))
  for (const candidate of candidates) {
    const { yaml, clusterName, config } = candidate
    if (!yaml?.root || clusterName.kind !== 'known' || config.files || config.address) continue
    const folder = dirName(yaml.file.path)
    const derived = reachable.filter(
      ({ yaml: otherYaml, clusterName: name }) =>
        otherYaml &&
        isInFolder(otherYaml.file.path, folder) &&
        name.kind === 'known' &&
        name.value === clusterName.value,
    )
    if (derived.length > 1) bases.add(candidate)
  }
  return bases
}

/** Checks whether other nodes can, or might, reach the node at its address. An unknown address counts as reachable. */
function mayBeReachable({ addresses: { listen, broadcast } }: Node): boolean {
  const address = broadcast.kind === 'absent' ? listen : broadcast
  return address.kind === 'known' ? !isLoopback(address.value) : address.kind === 'unknown'
}
