/**
 * The files of a node that is to come, made from those of one that is there: its place in the tree, its addresses and
 * its rack. Tokens and secrets are its own: they are left out, or placeholders to fill in.
 */
import { type Node, pathsOfNode } from '../model/node/node.ts'
import { knownValue } from '../source/fact.ts'
import { baseName, folderOf } from '../source/source-file.ts'
import { type Drafts, whyNotWritten } from './file-drafts.ts'
import type { NewHost, Situation } from './procedure.ts'
import { withoutYamlKey, withYamlValue, yamlScalar } from './yaml-edits.ts'

export interface NewNode extends NewHost {
  readonly datacenter: string
  readonly rack: string
  /** It copies its data when it joins; the nodes of a new datacenter are filled afterwards. */
  readonly bootstraps: boolean
}

const ownAddresses = ['listen_address', 'broadcast_address', 'rpc_address', 'broadcast_rpc_address'] as const

/** Why the files of a node cannot be made anew for another one. */
export function whyNotCopied(now: Situation, like: Node): string | undefined {
  const problem = whyNotWritten(now, [like])
  if (problem !== undefined) return problem
  const { listen, effectiveBroadcast } = like.addresses
  const further = 'write the files of the new nodes yourself, as its own are, and plan again'
  if (knownValue(listen) !== knownValue(effectiveBroadcast) || knownValue(listen) === undefined)
    return `${like.name} announces another address than it listens on, or one that no file tells: ${further}`
  const { path } = like.yaml!.file
  const other = { name: 'another node', address: '', datacenter: 'another one', rack: '', bootstraps: true }
  if (like.yamlIsShared || pathFor(path, like, other) === path)
    return `${path} is not of ${like.name} alone: ${further}`
  return undefined
}

/** Writes cassandra.yaml, the place in its datacenter, and what else the other node has for itself alone. */
export function writeNodeFiles(drafts: Drafts, now: Situation, like: Node, node: NewNode): void {
  const others = new Set(now.cluster.nodes.flatMap(other => (other.name === like.name ? [] : [...pathsOfNode(other)])))
  const tunnels = new Set(like.wireguard.map(({ file }) => file.path))
  for (const path of pathsOfNode(like)) {
    const kind = now.snapshot.parsed.get(path)?.kind
    if (!kind || others.has(path) || tunnels.has(path) || kind === 'foretell-yaml' || kind === 'unrecognised') continue
    const text = drafts.textOf(path)
    const to = pathFor(path, like, node)
    if (to === path) continue
    if (kind === 'cassandra-yaml') drafts.write(to, yamlFor(text, like, node))
    else if (kind === 'rackdc') drafts.write(to, rackdcFor(text, node))
    else drafts.write(to, text)
  }
  // Where one file places all nodes, each has it.
  for (const { topology } of now.cluster.nodes) {
    if (!topology) continue
    const text = drafts.textOf(topology.file.path)
    const line = `${node.address.replaceAll(':', '\\:')}=${node.datacenter}:${node.rack}\n`
    if (!text.includes(line)) drafts.write(topology.file.path, `${text}${text.endsWith('\n') ? '' : '\n'}${line}`)
  }
}

/** The path of a file with the new node's names in the place of the other one's. */
export function pathFor(path: string, like: Node, node: NewNode): string {
  const own = like.name.slice(like.name.lastIndexOf('/') + 1)
  const datacenter = knownValue(like.location.datacenter)
  const folders = folderOf(path)
    .split('/')
    .map(folder => {
      if (folder === own) return node.name
      return folder === datacenter ? node.datacenter : folder
    })
  const file = baseName(path)
    .split(/(?<=[._-])|(?=[._-])/)
    .map(part => (part === own ? node.name : part))
    .join('')
  return folderOf(path) === '' ? file : `${folders.join('/')}/${file}`
}

function yamlFor(text: string, like: Node, node: NewNode): string {
  let written = withoutYamlKey(withoutYamlKey(text, ['initial_token']), ['auto_bootstrap'])
  const addresses = new Set([knownValue(like.addresses.listen), knownValue(like.addresses.rpc)])
  for (const key of ownAddresses) {
    const value = plainValue(written, key)
    if (value !== undefined && addresses.has(value))
      written = withYamlValue(written, [key], yamlScalarOfAddress(node.address))
  }
  return node.bootstraps ? written : withYamlValue(written, ['auto_bootstrap'], 'false')
}

const yamlScalarOfAddress = (address: string) => (/^[\d.]+$/.test(address) ? address : yamlScalar(address))

function plainValue(text: string, key: string): string | undefined {
  const line = text.split('\n').find(each => each.startsWith(`${key}:`))
  return line && /^[ \t]*["']?([^"'\s#]+)/.exec(line.slice(key.length + 1))?.[1]
}

function rackdcFor(text: string, { datacenter, rack }: NewNode): string {
  return text
    .replace(/^([ \t]*dc[ \t]*[=:][ \t]*).*$/m, (_, key) => `${key}${datacenter}`)
    .replace(/^([ \t]*rack[ \t]*[=:][ \t]*).*$/m, (_, key) => `${key}${rack}`)
}
