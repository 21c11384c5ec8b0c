/**
 * Generates the files of a new node by copying those of an existing reference node and changing the paths, addresses
 * and rack. Tokens and secrets are specific to each node, so they are omitted or become placeholders to fill in.
 */

import { formatYamlScalar } from '../../format/escape.ts'
import { joinSentences } from '../../format/message-template.ts'
import { listInterfaceSources } from '../../model/mesh/mesh-interfaces.ts'
import { getNodeDatacenter, getNodeFilePaths, type Node } from '../../model/node/node.ts'
import { getBooleanSetting } from '../../model/node/setting.ts'
import { knownValue } from '../../source/fact.ts'
import { baseName, dirName } from '../../source/source-file.ts'
import { removeYamlKey, setYamlValue } from '../../syntax/yaml/yaml-edits.ts'
import type { NewHost, PlanClusterState } from '../procedure.ts'
import { draftTypedFiles, findTypedNode, getFormerName } from '../requests/typed-edit.ts'
import { listEditableNodeFiles, type PlanFileDrafts, validateNodesEditable } from './file-drafts.ts'
import { listSeedNames, writeSeedsOfFile } from './seed-lists.ts'

export interface NewNode extends NewHost {
  readonly datacenter: string
  readonly rack: string
  /** Whether the node streams its data when it joins. The nodes of a new datacenter are rebuilt afterwards instead. */
  readonly bootstraps: boolean
}

const addressSettings = ['listen_address', 'broadcast_address', 'rpc_address', 'broadcast_rpc_address'] as const

/** Returns an error message if the files of `reference` cannot be copied for a new node. */
export function validateNodeCopyable(
  state: PlanClusterState,
  reference: Node,
  hosts: readonly NewHost[],
): string | undefined {
  const problem = validateNodesEditable(state, [reference])
  const areTyped = hosts.every(({ name }) => findTypedNode(state, name)?.yamlIsShared === false)
  if (problem !== undefined || areTyped || (state.overrides && reference.deployed)) return problem
  const { listen, effectiveBroadcast } = reference.addresses
  const advice = 'Write the files of the new nodes yourself, and then run the plan again.'
  if (knownValue(listen) !== knownValue(effectiveBroadcast) || knownValue(listen) === undefined)
    return joinSentences(
      `Cannot copy the files of node ${reference.name} for the new nodes,`,
      'because its listen address is unknown or differs from its broadcast address.',
      advice,
    )
  const { path } = reference.yaml!.file
  const sampleNode = { name: 'another node', address: '', datacenter: 'another one', rack: '', bootstraps: true }
  if (reference.yamlIsShared || getNewNodeFilePath(path, reference, sampleNode) === path)
    return `Cannot copy ${path} for the new nodes, because it is not specific to node ${reference.name}. ${advice}`
  return undefined
}

/**
 * Writes the new node's cassandra.yaml, its datacenter and rack, and a copy of every other file that only the reference
 * node uses. A node that the user has typed gets its own files instead.
 */
export function draftNewNodeFiles(
  drafts: PlanFileDrafts,
  state: PlanClusterState,
  reference: Node,
  node: NewNode,
): void {
  const typed = findTypedNode(state, node.name)
  if (typed) {
    const path = draftTypedNode(drafts, state, reference, typed)
    const text = drafts.read(path)
    const skips = knownValue(getBooleanSetting(typed, 'auto_bootstrap', true)) === false
    if (skips === node.bootstraps)
      drafts.write(
        path,
        skips ? removeYamlKey(text, ['auto_bootstrap']) : setYamlValue(text, ['auto_bootstrap'], 'false'),
      )
  } else copyNodeFiles(drafts, state, reference, node)

  // A topology file lists all nodes, so the new node is added to every copy of it.
  for (const { topology } of state.cluster.nodes) {
    if (!topology) continue
    const text = drafts.read(topology.file.path)
    const line = `${node.address.replaceAll(':', '\\:')}=${node.datacenter}:${node.rack}\n`
    if (!text.includes(line)) drafts.write(topology.file.path, `${text}${text.endsWith('\n') ? '' : '\n'}${line}`)
  }
}

/** Returns the path of its cassandra.yaml. It starts with the seeds of `reference` if its own have not all joined. */
export function draftTypedNode(drafts: PlanFileDrafts, state: PlanClusterState, reference: Node, typed: Node): string {
  const { file } = typed.yaml!
  const place = { name: typed.name, datacenter: getNodeDatacenter(typed) ?? '' }
  const path = typed.deployed ? getNewNodeFilePath(reference.yaml!.file.path, reference, place) : file.path
  if (typed.deployed) drafts.write(path, file.text)
  else draftTypedFiles(drafts, state, typed)

  const former = getFormerName(state, typed.name)
  const absent = [
    typed,
    ...state.typed!.change.added.filter(node => !state.cluster.nodes.some(({ name }) => name === node.name)),
  ]
  const names = new Set(absent.flatMap(listSeedNames))
  const seeds = knownValue((state.cluster.nodes.find(({ name }) => name === former) ?? reference).seeds)
  const isEarly = knownValue(typed.seeds)?.some(({ value }) => names.has(value.address ?? value.host))
  if (isEarly && seeds) writeSeedsOfFile(drafts, path, () => seeds.map(({ value }) => value.text))
  return path
}

function copyNodeFiles(drafts: PlanFileDrafts, state: PlanClusterState, reference: Node, node: NewNode): void {
  const sharedPaths = new Set(
    state.cluster.nodes.flatMap(other => (other.name === reference.name ? [] : [...getNodeFilePaths(other)])),
  )
  const wireGuardPaths = new Set(reference.wireguard.flatMap(listInterfaceSources).map(({ path }) => path))
  for (const { kind, file } of listEditableNodeFiles(state, reference)) {
    const { path } = file
    if (sharedPaths.has(path) || wireGuardPaths.has(path) || kind === 'foretell-yaml' || kind === 'unrecognised')
      continue
    const text = drafts.read(path)
    const newPath = getNewNodeFilePath(path, reference, node)
    if (newPath === path) continue
    if (kind === 'cassandra-yaml') drafts.write(newPath, adaptCassandraYaml(text, reference, node))
    else if (kind === 'rackdc') drafts.write(newPath, adaptRackdc(text, node))
    else drafts.write(newPath, text)
  }
}

/**
 * Returns the path of a reference node's file, with the node and datacenter names replaced by those of the new node.
 */
export function getNewNodeFilePath(path: string, reference: Node, node: Pick<NewNode, 'name' | 'datacenter'>): string {
  const referenceName = reference.name.slice(reference.name.lastIndexOf('/') + 1)
  const datacenter = getNodeDatacenter(reference)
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
    if (value !== undefined && value !== '0.0.0.0' && addresses.has(value))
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
