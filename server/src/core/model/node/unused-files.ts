/** Finds cassandra.yaml files that look like nodes but that no node reads. */

import { addToGroup } from '../../collections/group-by.ts'
import { isMalformedHost } from '../../ip/host-text.ts'
import { parseIpAddress } from '../../ip/ip-network.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName, getCommonFolder } from '../../source/source-file.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { findYamlEntry } from '../../syntax/yaml/yaml-tree.ts'
import { detectOtherProduct } from '../../validation/cassandra-yaml/other-products.ts'
import { findCustomClusterName } from '../cluster/cluster-name.ts'
import { listNodeHostNames } from '../cluster/seed-targets.ts'
import { gatherKeyspaces } from '../keyspace/gather-keyspaces.ts'
import { listMapDatacenters } from '../keyspace/map-replicas.ts'
import { hasBackupMark, isBackupWord } from './backups.ts'
import { getSeedHost, hasReachableAddress, isLoopbackOnlyNode } from './loopback-seeds.ts'
import { getNodeDatacenter, type Node } from './node.ts'
import { findHostInFileName, getHostFolder, isGenericFolder } from './node-draft.ts'
import { createPositionLookup, getDeclaringPath, getNodeCassandraYamlPath, splitNameIntoWords } from './node-layout.ts'

/** A file that is not a node, as `foretell nodes` lists it. */
export interface UnusedFile {
  readonly name: string
  readonly file: string
  readonly why: string
  /** Set if older baselines have it as a cluster of its own. */
  readonly formerNode?: Node | undefined
}

type Detector = (candidate: Node) => Omit<UnusedFile, 'file'> | undefined

/** Finds the counted nodes that are really unused files. */
export function findUnusedNodeFiles(
  nodes: readonly Node[],
  files: readonly ParsedFile[],
): ReadonlyMap<Node, UnusedFile> {
  const unused = new Map<Node, UnusedFile>()
  const candidates = nodes.filter(isCandidate)
  if (candidates.length === 0 || nodes.length === 1) return unused
  for (const createDetector of detectorFactories) {
    const detect = createDetector(nodes, files)
    for (const node of candidates) {
      const detection = unused.has(node) ? undefined : detect(node)
      if (detection)
        unused.set(node, {
          name: detection.name,
          file: getNodeCassandraYamlPath(node),
          why: detection.why,
          formerNode: detection.formerNode,
        })
    }
  }
  return unused
}

/** Checks whether a node could be an unused file. A node that has an entry in foretell.yaml is always a node. */
function isCandidate({ deployed, yaml, yamlIsShared, config }: Node): boolean {
  return !deployed && yaml !== undefined && !yamlIsShared && config.span === undefined
}

/** Checks whether other nodes could show that a node is an unused file, if none of them is deployed. */
export function mayBeUnusedFile(node: Node): boolean {
  const path = getDeclaringPath(node)
  return (
    isEmpty(node) || node.yaml?.isExcerpt || hasPlaceholderAddress(node) || isBackupPath(path) || hasBackupMark(path)
  )
}

const detectorFactories = [
  detectEmptyFiles,
  detectWordTemplates,
  detectUnmountedCopies,
  detectContainerCopies,
  detectLeftovers,
  detectRetiredHosts,
  detectLoneFile,
  detectLooseExcerpts,
]

const detectNothing: Detector = () => undefined

/**
 * Detects an empty file in a workspace that has real nodes. Among per-node files, an empty file is a node whose
 * settings are missing.
 */
function detectEmptyFiles(nodes: readonly Node[]): Detector {
  if (!nodes.some(isEmpty) || nodes.every(isEmpty)) return detectNothing
  const getPosition = createPositionLookup(nodes)
  const parents = new Set(
    nodes.filter(node => !node.deployed && !isEmpty(node)).map(node => getPosition(node).siblingKeys.at(-1)),
  )
  return node => {
    const [ownKey, parentKey] = getPosition(node).siblingKeys
    const isSibling = parents.has(parentKey) && !parents.has(ownKey)
    return isEmpty(node) && !isSibling ? { name: node.name, why: 'is empty, and no node reads it' } : undefined
  }
}

function isEmpty({ yaml }: Node): boolean {
  return yaml !== undefined && !yaml.root && yaml.problems.length === 0 && !yaml.keysMayBeElsewhere
}

/** Matches `THIS_NODE_IP`, `my-ip`, `CHANGEME`, `<host>` and `x.x.x.x`, but not `DB3` or `ip-10-0-0-1`. */
const placeholderWordPattern =
  /^[^a-z\d.]+$|(?:^|[_-])(?:ip|addr|address)(?:[_-]here)?$|^[A-Z\d]{1,40}_[A-Z\d_]+$|[^\w.:-]|^x{1,3}\.x/

function hasPlaceholderAddress({ yaml }: Node): boolean {
  return ['listen_address', 'broadcast_address'].some(key => {
    const value = findYamlEntry(yaml?.root, key)?.value
    return value?.kind === 'scalar' && !value.placeholder && isPlaceholderWord(value.text)
  })
}

const isPlaceholderWord = (text: string): boolean =>
  !parseIpAddress(text) && !isMalformedHost(text) && placeholderWordPattern.test(text)

/** Detects a file with a word in place of its address, if other files of its cluster have that word filled in. */
function detectWordTemplates(nodes: readonly Node[]): Detector {
  const results = nodes.filter(node => !hasPlaceholderAddress(node))
  if (results.length === nodes.length) return detectNothing
  const seeds = new Set(results.flatMap(listSeeds))
  return node => {
    if (!hasPlaceholderAddress(node) || listEndpoints(node).some(host => seeds.has(host.toLowerCase())))
      return undefined
    const name = knownValue(node.clusterName) ?? ''
    const result = results.find(other => knownValue(other.clusterName) === name || /^[A-Z]+(?:_[A-Z]+)+$/.test(name))
    const why = 'has a placeholder for its address, so it is treated as the template of the other nodes'
    return result && { name: baseName(getNodeCassandraYamlPath(node)), why }
  }
}

/**
 * Detects a cassandra.yaml next to a compose file or manifest that does not mount it. Such a file was often copied out
 * of a container.
 */
function detectUnmountedCopies(nodes: readonly Node[]): Detector {
  const containersByFolder = new Map<string, Node[]>()
  for (const node of nodes.filter(runsInContainer))
    addToGroup(containersByFolder, getHostFolder(getDeclaringPath(node)), node)
  if (containersByFolder.size === 0) return detectNothing

  const isLinked = indexSeedLinks(nodes.filter(node => !node.deployed))
  const containerSeeds = new Set(nodes.filter(runsInContainer).flatMap(listSeeds))

  return node => {
    const path = getNodeCassandraYamlPath(node)
    const containers = containersByFolder.get(getHostFolder(path))
    // A file that shares addresses or seeds with other nodes, or that a container lists as a seed, is a real node.
    if (!containers || !/^cassandra\.ya?ml$/i.test(baseName(path)) || isLinked(node)) return undefined
    if (hasReachableAddress(node) && listEndpoints(node).some(host => containerSeeds.has(host))) return undefined

    // The file is unused if it repeats a container's cluster name, still has the defaults of a lone node, or has
    // neither seeds nor a reachable address.
    const name = knownValue(node.clusterName)
    const namesake = containers.find(other => name !== undefined && knownValue(other.clusterName) === name)
    const isCopy = namesake && (dirName(getDeclaringPath(namesake)) === dirName(path) || !hasReachableAddress(node))
    const isDefault = findCustomClusterName(node) === undefined && isLoopbackOnlyNode(node)
    const lacksSeeds = node.yaml?.isExcerpt ? listSeeds(node).length === 0 : node.seeds.kind === 'absent'
    const isIncomplete = lacksSeeds && node.yaml?.root !== undefined && !hasReachableAddress(node)
    if (!isCopy && !isDefault && !isIncomplete) return undefined

    const container = namesake ?? containers[0]!
    const unit = container.deployment?.kind === 'compose' ? 'service' : 'pod'
    return { name: baseName(path), why: `is not used by any ${unit} in ${baseName(getDeclaringPath(container))}` }
  }
}

/** Detects the only cassandra.yaml beside containers, unless something shows that it runs on other machines. */
function detectLoneFile(nodes: readonly Node[], files: readonly ParsedFile[]): Detector {
  const [lone, second] = nodes.filter(node => !runsInContainer(node))
  if (!lone || second || lone.wireguard.length > 0) return detectNothing
  if (lone.seeds.kind === 'unknown' && !lone.yaml?.isExcerpt) return detectNothing
  const containers = nodes.filter(runsInContainer)
  const own = listEndpoints(lone)
  const local = new Set([
    '',
    'localhost',
    '127.0.0.1',
    ...own,
    ...containers.flatMap(node => [...listNodeHostNames(node)]),
  ])
  const datacenter = getNodeDatacenter(lone)
  const isMapped =
    !containers.some(node => getNodeDatacenter(node) === datacenter) &&
    files.some(
      parsed =>
        parsed.kind === 'cql' &&
        gatherKeyspaces([parsed], undefined, lone.version).flatMap(listMapDatacenters).includes(datacenter!),
    )
  const isSeed = containers
    .flatMap(listSeeds)
    .some(seed => own.includes(seed) && !containers.some(node => listNodeHostNames(node).has(seed)))
  if (isMapped || isSeed || listSeeds(lone).some(seed => !local.has(seed))) return detectNothing
  return node => ({ name: baseName(getNodeCassandraYamlPath(node)), why: 'no container mounts it', formerNode: node })
}

/** Detects an excerpt that shows no host, beside nodes that have their whole settings. */
function detectLooseExcerpts(nodes: readonly Node[]): Detector {
  if (nodes.every(({ yaml }) => yaml?.isExcerpt)) return detectNothing
  return node =>
    node.yaml?.isExcerpt &&
    !detectOtherProduct(node.yaml) &&
    !node.rackdc &&
    [...node.wireguard, ...listEndpoints(node), ...listSeeds(node)].length === 0
      ? { name: baseName(getNodeCassandraYamlPath(node)), why: 'is an excerpt that names no host', formerNode: node }
      : undefined
}

/** Docker's first networks. It leaves out 172.31.0.0/16, which is also the default network on AWS. */
const dockerAddressPattern = /^172\.(?:1[7-9]|2\d|30)\.0\.\d{1,3}$/

/**
 * Detects the default file as the image's entrypoint leaves it, with the container's address as the only seed, in a
 * workspace that deploys its nodes in another way.
 */
function detectContainerCopies(nodes: readonly Node[]): Detector {
  if (!nodes.some(({ deployed }) => deployed)) return detectNothing
  const isCopy = (node: Node) => {
    const address = knownValue(node.addresses.listen) ?? ''
    return dockerAddressPattern.test(address) && listSeeds(node).join() === address && !findCustomClusterName(node)
  }
  const otherSeeds = new Set(nodes.filter(node => !node.deployed && !isCopy(node)).flatMap(listSeeds))
  return node =>
    isCopy(node) && !otherSeeds.has(listSeeds(node)[0]!)
      ? { name: baseName(getNodeCassandraYamlPath(node)), why: 'is a default file that was copied out of a container' }
      : undefined
}

/**
 * Creates a test for whether a node has an address or a seed in common with another node. Being on 127.0.0.1 alone
 * links nothing.
 */
function indexSeedLinks(nodes: readonly Node[]): (node: Node) => boolean {
  const listHosts = (node: Node) => new Set([...listEndpoints(node), ...listSeeds(node)])
  const isStandalone = (node: Node) => isLoopbackOnlyNode(node) && knownValue(node.addresses.listen) === '127.0.0.1'
  const counts = new Map<string, number>()
  for (const node of nodes)
    if (!isStandalone(node)) for (const host of listHosts(node)) counts.set(host, (counts.get(host) ?? 0) + 1)
  return node => [...listHosts(node)].some(host => (counts.get(host) ?? 0) > (isStandalone(node) ? 0 : 1))
}

/** Detects the file of a node that was removed from a stack whose other nodes mount the files next to it. */
function detectLeftovers(nodes: readonly Node[]): Detector {
  const containersByPattern = new Map<string, Node[]>()
  for (const node of nodes.filter(runsInContainer)) {
    const path = findMountedPath(node)
    if (path !== undefined) addToGroup(containersByPattern, toPathPattern(path), node)
  }
  if (containersByPattern.size === 0) return detectNothing
  const stacks = new Map([...containersByPattern].map(([key, containers]) => [key, summarizeStack(containers)]))
  return node => {
    const stack = stacks.get(toPathPattern(getNodeCassandraYamlPath(node)))
    const name = findCustomClusterName(node)
    if (!stack || (name !== undefined && !stack.clusterNames.has(name))) return undefined
    // A seed outside of the stack's own network runs somewhere else. A seed inside of it is a stale entry.
    const isExternalSeed = listEndpoints(node).some(
      host => stack.seeds.has(host) && !stack.subnets.has(getSubnet(host)),
    )
    if (isExternalSeed) return undefined
    return { name: node.name, why: `${stack.fileName} mounts the files of the nodes next to it, but not this one` }
  }
}

/** Returns the path with a wildcard for the part that names the host. */
function toPathPattern(path: string): string {
  if (findHostInFileName(path) !== undefined) return `${dirName(path)}/*`
  const segments = path.split('/')
  const hostFolder = segments.slice(0, -1).findLastIndex(folder => !isGenericFolder(folder))
  return (hostFolder < 0 ? segments : segments.with(hostFolder, '*')).join('/')
}

/**
 * Summarizes a stack. Returns undefined if no stack mounts several files with the same path pattern, as with one
 * compose file per host.
 */
function summarizeStack(containers: readonly Node[]) {
  const lastPaths = new Map(containers.map(node => [node.deployment, findMountedPath(node)]))
  const container = containers.find(node => lastPaths.get(node.deployment) !== findMountedPath(node))
  return (
    container && {
      fileName: baseName(getDeclaringPath(container)),
      clusterNames: new Set(containers.map(({ clusterName }) => knownValue(clusterName))),
      seeds: new Set(containers.flatMap(listSeeds)),
      subnets: new Set(containers.flatMap(({ deployed }) => (deployed?.addresses ?? []).map(getSubnet))),
    }
  )
}

const retiredWords: ReadonlySet<string> = new Set(['decommissioned', 'retired', 'removed', 'unused'])

/** Checks for a word such as `old` or `retired`. Alone it proves nothing, because real hosts have such names too. */
export const isBackupPath = (path: string): boolean =>
  splitNameIntoWords(path).some(word => retiredWords.has(word) || isBackupWord(word))

/** Detects a file in a folder such as `decommissioned/`, next to the live files of the same cluster. */
function detectRetiredHosts(nodes: readonly Node[]): Detector {
  const paths = nodes.map(getDeclaringPath)
  const root = getCommonFolder(paths)
  const markers = new Map(
    nodes.map((node, i) => [
      node,
      splitNameIntoWords(paths[i]!.slice(root.length)).find(word => retiredWords.has(word)),
    ]),
  )
  const live = nodes.filter(node => markers.get(node) === undefined)
  if (live.length === nodes.length) return detectNothing
  const liveNames = new Set(live.flatMap(node => knownValue(node.clusterName) ?? []))
  return node => {
    const marker = markers.get(node)
    if (marker === undefined || !liveNames.has(knownValue(node.clusterName) ?? '')) return undefined
    return { name: node.name, why: `its path marks it as ${marker}` }
  }
}

function runsInContainer({ deployment }: Node): boolean {
  return deployment?.kind === 'compose' || deployment?.kind === 'kubernetes'
}

function findMountedPath({ deployed }: Node): string | undefined {
  return deployed?.settingsLocation?.kind === 'file' ? deployed.settingsLocation.path : undefined
}

function listEndpoints(node: Node): readonly string[] {
  const endpoint = node.broadcastHostName ?? knownValue(node.addresses.effectiveBroadcast)
  return endpoint !== undefined && hasReachableAddress(node) ? [endpoint] : []
}

function listSeeds({ seeds }: Node): readonly string[] {
  return (knownValue(seeds) ?? []).map(({ value }) => getSeedHost(value))
}

/** Returns the /24 network of an IPv4 address. */
function getSubnet(address: string): string {
  return address.slice(0, address.lastIndexOf('.'))
}
