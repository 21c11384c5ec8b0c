/**
 * The files of a node that is to come, made from those of one that is there: its place in the tree, its addresses and
 * its rack. Tokens and secrets are its own: they are left out, or placeholders to fill in.
 */
import { getNodeFilePaths, type Node } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { baseName, dirName } from '../source/source-file.ts'
import { type FileDrafts, validateNodesEditable } from './file-drafts.ts'
import type { ClusterState, NewHost } from './procedure.ts'
import { formatYamlScalar, removeYamlKey, setYamlValue } from './yaml-edits.ts'

export interface NewNode extends NewHost {
  readonly datacenter: string
  readonly rack: string
  /** It copies its data when it joins; the nodes of a new datacenter are filled afterwards. */
  readonly bootstraps: boolean
}

const addressSettings = ['listen_address', 'broadcast_address', 'rpc_address', 'broadcast_rpc_address'] as const

/** Why the files of a node cannot be made anew for another one. */
export function validateReferenceNode(state: ClusterState, reference: Node): string | undefined {
  const problem = validateNodesEditable(state, [reference])
  if (problem !== undefined) return problem
  const { listen, effectiveBroadcast } = reference.addresses
  const advice = 'write the files of the new nodes yourself, as its own are, and plan again'
  if (knownValue(listen) !== knownValue(effectiveBroadcast) || knownValue(listen) === undefined)
    return `${reference.name} announces another address than it listens on, or one that no file tells: ${advice}`
  const { path } = reference.yaml!.file
  const sampleNode = { name: 'another node', address: '', datacenter: 'another one', rack: '', bootstraps: true }
  if (reference.yamlIsShared || getNewNodePath(path, reference, sampleNode) === path)
    return `${path} is not of ${reference.name} alone: ${advice}`
  return undefined
}

/** Writes cassandra.yaml, the place in its datacenter, and what else the other node has for itself alone. */
export function writeNodeFiles(drafts: FileDrafts, state: ClusterState, reference: Node, node: NewNode): void {
  const sharedPaths = new Set(
    state.cluster.nodes.flatMap(other => (other.name === reference.name ? [] : [...getNodeFilePaths(other)])),
  )
  const wireGuardPaths = new Set(reference.wireguard.map(({ file }) => file.path))
  for (const path of getNodeFilePaths(reference)) {
    const kind = state.snapshot.parsed.get(path)?.kind
    if (
      !kind ||
      sharedPaths.has(path) ||
      wireGuardPaths.has(path) ||
      kind === 'foretell-yaml' ||
      kind === 'unrecognised'
    )
      continue
    const text = drafts.read(path)
    const newPath = getNewNodePath(path, reference, node)
    if (newPath === path) continue
    if (kind === 'cassandra-yaml') drafts.write(newPath, adaptCassandraYaml(text, reference, node))
    else if (kind === 'rackdc') drafts.write(newPath, adaptRackdc(text, node))
    else drafts.write(newPath, text)
  }
  // Where one file places all nodes, each has it.
  for (const { topology } of state.cluster.nodes) {
    if (!topology) continue
    const text = drafts.read(topology.file.path)
    const line = `${node.address.replaceAll(':', '\\:')}=${node.datacenter}:${node.rack}\n`
    if (!text.includes(line)) drafts.write(topology.file.path, `${text}${text.endsWith('\n') ? '' : '\n'}${line}`)
  }
}

/** The path of a file with the new node's names in the place of the other one's. */
export function getNewNodePath(path: string, reference: Node, node: NewNode): string {
  const referenceName = reference.name.slice(reference.name.lastIndexOf('/') + 1)
  const datacenter = knownValue(reference.location.datacenter)
  const folders = dirName(path)
    .split('/')
    .map(folder => {
      if (folder === referenceName) return node.name
      return folder === datacenter ? node.datacenter : folder
    })
  const file = baseName(path)
    .split(/(?<=[._-])|(?=[._-])/)
    .map(part => (part === referenceName ? node.name : part))
    .join('')
  return dirName(path) === '' ? file : `${folders.join('/')}/${file}`
}

function adaptCassandraYaml(text: string, reference: Node, node: NewNode): string {
  let result = removeYamlKey(removeYamlKey(text, ['initial_token']), ['auto_bootstrap'])
  const addresses = new Set([knownValue(reference.addresses.listen), knownValue(reference.addresses.rpc)])
  for (const key of addressSettings) {
    const value = findTopLevelValue(result, key)
    if (value !== undefined && addresses.has(value))
      result = setYamlValue(result, [key], formatAddressScalar(node.address))
  }
  return node.bootstraps ? result : setYamlValue(result, ['auto_bootstrap'], 'false')
}

const formatAddressScalar = (address: string) => (/^[\d.]+$/.test(address) ? address : formatYamlScalar(address))

function findTopLevelValue(text: string, key: string): string | undefined {
  const line = text.split('\n').find(candidate => candidate.startsWith(`${key}:`))
  return line && /^[ \t]*["']?([^"'\s#]+)/.exec(line.slice(key.length + 1))?.[1]
}

function adaptRackdc(text: string, { datacenter, rack }: NewNode): string {
  return text
    .replace(/^([ \t]*dc[ \t]*[=:][ \t]*).*$/m, (_, key) => `${key}${datacenter}`)
    .replace(/^([ \t]*rack[ \t]*[=:][ \t]*).*$/m, (_, key) => `${key}${rack}`)
}
