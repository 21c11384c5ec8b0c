/**
 * Marks each cassandra.yaml that a shell script fills in or copies to several nodes. Such a file represents an unknown
 * number of nodes, although it has neither the name nor the placeholder syntax of a template.
 */

import { memoizeByKey } from '../../cache/memoize.ts'
import { unique } from '../../collections/lists.ts'
import {
  type ProvisioningScript,
  parseProvisioningScript,
  type SedOrPerlSubstitution,
} from '../../deployments/provisioning-script.ts'
import { isLoopback, normalizeIpAddress } from '../../ip/ip-network.ts'
import { findSeedsScalar } from '../../model/node/identity-settings.ts'
import { getLineText, offsetToPosition } from '../../source/line-index.ts'
import { dirName, joinPath } from '../../source/source-file.ts'
import type { Span } from '../../source/span.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import { findYamlEntry, type YamlMapping, type YamlNode } from '../../syntax/yaml/yaml-tree.ts'

interface ScriptInWorkspace extends ProvisioningScript {
  /** The workspace paths that the paths in the script can refer to. */
  readonly referencedYamls: ReadonlySet<string>
  readonly sharedYamls: ReadonlySet<string>
  /** Search texts that can only be placeholders, such as `NODE_IP` and `%seeds%`. */
  readonly markers: readonly string[]
}

export function applyProvisioningScripts(files: readonly ParsedFile[]): readonly ParsedFile[] {
  const parsedScripts = files.flatMap(({ file }) => parseProvisioningScript(file) ?? [])
  if (parsedScripts.length === 0) return files
  const yamlPaths = new Set(files.filter(({ kind }) => kind === 'cassandra-yaml').map(({ file }) => file.path))
  const scripts = parsedScripts
    .map(script => resolveScript(script, yamlPaths))
    .filter(({ substitutions, sharedYamls }) => substitutions.length > 0 || sharedYamls.size > 0)
  if (scripts.length === 0) return files
  return files.map(file => {
    if (file.kind !== 'cassandra-yaml' || file.encryption) return file
    const identity = readIdentity(file)
    const users = scripts.flatMap(script => {
      const action = findAction(script, file.file.path, identity, yamlPaths.size === 1)
      return action ? { script, action } : []
    })

    // Several scripts may edit the file, and a marker of any of them is a placeholder.
    const [first] = users
    const markers = unique(users.flatMap(({ script }) => script.markers))
    return first ? markProvisioned(file, JSON.stringify([first.script.file.path, first.action, markers])) : file
  })
}

function resolveScript(script: ProvisioningScript, yamlPaths: ReadonlySet<string>): ScriptInWorkspace {
  // A script runs in its own folder or in one above it.
  const resolve = (path: string): readonly string[] => {
    for (let folder = dirName(script.file.path); ; folder = dirName(folder)) {
      const candidate = joinPath(folder, path.replace(/^\/vagrant\//, ''))
      if (yamlPaths.has(candidate)) return [candidate]
      if (folder === '') return []
    }
  }
  const isMarker = (text: string) => /^(?:[A-Z][A-Z0-9_]+|[%@#<{_=][^\s:]+[%@#>}_=])$/.test(text)
  return {
    ...script,
    referencedYamls: new Set(script.paths.flatMap(resolve)),
    sharedYamls: new Set(script.sharedPaths.flatMap(resolve)),
    markers: unique(script.substitutions.map(({ literal }) => literal).filter(isMarker)),
  }
}

/** The lines that differ between the nodes or clusters that are made from one file. */
interface Identity {
  readonly addressLines: string
  readonly seedLine: string
  readonly values: readonly string[]
  /** The file has a literal network address, so only one node can use it. */
  readonly hasOwnAddress: boolean
}

function readIdentity(yaml: ParsedCassandraYaml): Identity {
  const readValue = (key: string) => {
    const value = findYamlEntry(yaml.root, key)?.value
    return value?.kind === 'scalar' ? value.text : ''
  }
  const addressKeys = ['listen_address', 'broadcast_address', 'listen_interface']
  const addresses = addressKeys.map(readValue)
  const seeds = findSeedsScalar(yaml)?.text ?? ''
  const literals = addresses.flatMap(value => normalizeIpAddress(value) ?? [])
  return {
    addressLines: addressKeys.map((key, i) => `# ${key}: ${addresses[i]}`).join('\n'),
    seedLine: `- seeds: ${seeds}`,
    // A marker such as %IP% is not valid YAML, so it shows up as a syntax error.
    values: [...addresses, seeds, readValue('cluster_name'), ...yaml.problems.map(({ span }) => readLine(span))],
    hasOwnAddress: literals.some(address => !isLoopback(address)),
  }
}

function readLine({ file, start }: Span): string {
  return getLineText(file, offsetToPosition(file, start).line)
}

/** Shorter search texts match a setting by accident. */
const minSearchLength = 4

function findAction(script: ScriptInWorkspace, path: string, identity: Identity, isOnlyYaml: boolean) {
  const { addressLines, seedLine, values, hasOwnAddress } = identity
  if (script.markers.some(marker => values.some(value => containsMarker(value, marker)))) return 'fills'
  // A script that edits /etc/cassandra/cassandra.yaml refers to the file in the workspace only if there is no other.
  const isTarget = hasOwnAddress
    ? script.referencedYamls.has(path) && isOnlyYaml
    : script.referencedYamls.has(path) || isOnlyYaml
  const lines = hasOwnAddress ? addressLines : `${addressLines}\n${seedLine}`
  const changesIdentity = ({ literal, isVariable }: SedOrPerlSubstitution) =>
    isVariable && literal.length >= minSearchLength && lines.includes(literal)
  if (isTarget && script.substitutions.some(changesIdentity)) return 'fills'
  return script.sharedYamls.has(path) && !hasOwnAddress ? 'shares' : undefined
}

/** The marker must not be part of a longer word. */
function containsMarker(text: string, marker: string): boolean {
  const start = text.indexOf(marker)
  return start >= 0 && !/[A-Za-z0-9]/.test(`${text[start - 1] ?? ''}${text[start + marker.length] ?? ''}`)
}

/** The key holds all arguments as JSON, so an unchanged file stays the same object. */
const markProvisioned = memoizeByKey((yaml: ParsedCassandraYaml, key: string): ParsedCassandraYaml => {
  const [script, action, markers] = JSON.parse(key) as [string, 'fills' | 'shares', string[]]
  const hasMarker = (text: string) => markers.some(marker => containsMarker(text, marker))
  const problems = yaml.problems.filter(({ span }) => !hasMarker(readLine(span)))
  return {
    ...yaml,
    root: yaml.root && markPlaceholders(yaml.root, hasMarker, 0),
    problems,
    keysMayBeElsewhere: yaml.keysMayBeElsewhere || problems.length < yaml.problems.length,
    provisioning: { script, action },
  }
})

const maxDepth = 8

function markPlaceholders(mapping: YamlMapping, hasMarker: (text: string) => boolean, depth: number): YamlMapping {
  const mark = (node: YamlNode, level: number): YamlNode => {
    if (node.kind === 'scalar') return hasMarker(node.text) ? { ...node, placeholder: true } : node
    if (level > maxDepth) return node
    if (node.kind === 'mapping') return markPlaceholders(node, hasMarker, level + 1)
    return { ...node, items: node.items.map(item => item && mark(item, level + 1)) }
  }
  const entries = mapping.entries.map(entry => (entry.value ? { ...entry, value: mark(entry.value, depth) } : entry))
  return { ...mapping, entries }
}
