/** A node draft: the files of one node, collected but not yet interpreted. */

import type { DeployedNode } from '../../deployments/deployment.ts'
import type { NodeConfig } from '../../project-config/project-config.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import { trimChars } from '../../strings/trim.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import { findHostSuffix } from '../../syntax/node-file-detection.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedSnitchProperties } from '../../syntax/properties/properties.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/syntax-tree.ts'
import type { ObservedCluster, ObservedNode } from '../observed/observed.ts'
import type { DeploymentSummary } from './deployment-summary.ts'
import type { NodeConfigRole } from './node-role.ts'

export interface NodeDraft {
  name: string
  /** Its name in older baselines: that of its shared cassandra.yaml, or one without its Kustomize overlay. */
  formerName?: string | undefined
  /** The nearest ancestor folder with a non-generic name. Empty at the root. */
  readonly hostFolder: string
  role: NodeConfigRole
  readonly yaml: ParsedCassandraYaml | undefined
  readonly yamlIsShared: boolean
  /** The file that shows this host, if that is not its cassandra.yaml. */
  readonly ownPath?: string | undefined
  /** The host's own lines, which go on top of a shared cassandra.yaml. */
  readonly fragment?: ParsedCassandraYaml | undefined
  /** The files are named after a datacenter or rack, or after nothing. See `standsForSeveral`. */
  hasNoHostName?: boolean
  /** Its entry in a list of members. */
  readonly listed?: ListedMember | undefined
  rackdc: ParsedSnitchProperties | undefined
  /** A rack file that is meant for the node, and differs from its stated or saved place. */
  rivalRackdc?: ParsedSnitchProperties
  topology: ParsedSnitchProperties | undefined
  readonly jvmOptions: ParsedJvmOptions[]
  environmentScript: ParsedEnvironmentScript | undefined
  readonly wireguard: ParsedWireGuard[]
  /** The deployment's declaration of the node. Undefined if the node is defined by its own files. */
  readonly deployed: DeployedNode | undefined
  readonly deployment: DeploymentSummary | undefined
  /** The token file that foretell.yaml names. Undefined if there is none or it cannot be read. */
  tokenFile: SourceFile | undefined
  /** The node's entry in foretell.yaml, with the project-wide Java version unless the node sets its own. */
  config: NodeConfig
  /** What saved output says about the node, and about its cluster. */
  readonly observed?: ObservedNode | undefined
  readonly observedCluster?: ObservedCluster | undefined
}

/** A node as saved output, a topology file or foretell.yaml lists it. */
export interface ListedMember {
  readonly source: 'saved-output' | 'topology' | 'foretell'
  readonly name: string
  /** foretell.yaml only counts the node or its rack, so nothing may be done to a real host by that name or rack. */
  readonly isCounted?: boolean
  /** foretell.yaml only counts the racks, so the name of this one may be made up. */
  readonly hasCountedRack?: boolean
  /** The node's files do not show which of several listed names is theirs, so it has the first. */
  readonly isNameGuessed?: boolean
  /** foretell.yaml has all nodes of the datacenter. */
  readonly isOfWholeDatacenter?: true
  readonly address: string | undefined
  readonly datacenter: Located<string> | undefined
  readonly rack: Located<string> | undefined
  readonly span: Span
}

export const emptyNodeConfig: NodeConfig = {}

/** A configuration file of a node other than its cassandra.yaml. */
export type CompanionFile = ParsedSnitchProperties | ParsedJvmOptions | ParsedEnvironmentScript | ParsedWireGuard

export function isCompanionFile(file: ParsedFile): file is CompanionFile {
  return ['rackdc', 'topology', 'jvm-options', 'cassandra-env', 'wireguard'].includes(file.kind)
}

/** Folders that are named after their contents rather than after a host. */
const genericFolders = new Set(
  'cassandra conf config configs configuration data etc files main netplan network networkd resources src system systemd systemd-networkd templates wg_confs wireguard'.split(
    ' ',
  ),
)

export function isGenericFolder(name: string): boolean {
  return genericFolders.has(name.toLowerCase())
}

/** Returns the nearest ancestor folder with a non-generic name, or an empty string if there is none. */
export function getHostFolder(path: string): string {
  let folder = dirName(path)
  while (folder !== '' && isGenericFolder(baseName(folder))) folder = dirName(folder)
  return folder
}

/**
 * Extracts the host from a file name: `db1` for `cassandra-db1.yaml`, `db1.cassandra.yaml` and `db1-rackdc.properties`.
 */
export function findHostInFileName(path: string): string | undefined {
  const suffix = findHostSuffix(path)
  if (suffix !== undefined) return suffix
  const stem = baseName(path)
    .replace(/\.(?:j2|erb|epp|tmpl|tpl|template)$/i, '')
    .replace(/\.[^.]*$/, '')
  const stripped = stem
    .replace(/(?:^|[-_.])cassandra(?=$|[-_.])/i, '')
    .replace(/(?:^|[-_.])(?:rackdc|topology)(?=$|[-_.])/i, '')
  const host = trimChars(stripped, '-_.')
  return host === '' || /^(?:latest|env|server)$/i.test(host) ? undefined : host
}

/** Adds a companion file to a node. Of two files of the same kind, the one nearer to the node's cassandra.yaml wins. */
export function addCompanionFile(draft: NodeDraft, file: CompanionFile): void {
  const isBeside = ({ file: { path } }: CompanionFile) =>
    !!draft.yaml && dirName(path) === dirName(draft.yaml.file.path)
  const isNearerThan = (current: CompanionFile | undefined): boolean => {
    if (!current) return true
    return isBeside(file) === isBeside(current) ? file.file.path.length < current.file.path.length : isBeside(file)
  }

  switch (file.kind) {
    case 'rackdc':
      if (isNearerThan(draft.rackdc)) draft.rackdc = file
      break
    case 'topology':
      if (isNearerThan(draft.topology)) draft.topology = file
      break
    case 'jvm-options':
      draft.jvmOptions.push(file)
      break
    case 'cassandra-env':
      if (isNearerThan(draft.environmentScript)) draft.environmentScript = file
      break
    case 'wireguard':
      draft.wireguard.push(file)
      break
  }
}

/** Lists everything that a node is built from, so that it can be reused while none of it changes. */
export function listNodeInputs(draft: NodeDraft): readonly unknown[] {
  return [
    draft.config,
    draft.yaml,
    draft.rackdc,
    draft.rivalRackdc,
    draft.topology,
    draft.environmentScript,
    draft.deployed,
    draft.deployment,
    draft.role,
    draft.yamlIsShared,
    draft.ownPath,
    draft.fragment,
    draft.hasNoHostName,
    draft.listed?.span,
    draft.listed?.rack?.value,
    draft.listed?.isCounted,
    draft.listed?.isNameGuessed,
    draft.tokenFile,
    draft.observed,
    draft.observedCluster,
    ...draft.jvmOptions,
    'wireguard',
    ...draft.wireguard,
  ]
}

/** Creates a draft that has no files but the given ones. */
export const createDraft = (fields: Pick<NodeDraft, 'name'> & Partial<NodeDraft>): NodeDraft => ({
  hostFolder: '',
  role: 'node',
  yaml: undefined,
  yamlIsShared: false,
  rackdc: undefined,
  topology: undefined,
  jvmOptions: [],
  environmentScript: undefined,
  wireguard: [],
  deployed: undefined,
  deployment: undefined,
  tokenFile: undefined,
  config: emptyNodeConfig,
  ...fields,
})

/** Returns the path that a draft is sorted by, and that its distance to other files is measured from. */
export const getNodeDraftPath = ({ ownPath, yaml, wireguard, hostFolder }: NodeDraft): string =>
  ownPath ?? yaml?.file.path ?? wireguard[0]?.file.path ?? hostFolder

/** Checks that a list names the node, and that it has no Cassandra file of its own. */
export const isOnlyListed = ({ listed, ownPath, yaml, yamlIsShared, deployed }: NodeDraft): boolean =>
  listed !== undefined && !ownPath && !deployed && (!yaml || yamlIsShared)

/** Checks for one of a count in foretell.yaml, whose name no real host has. */
export const isCountedOnly = (draft: NodeDraft): boolean => draft.listed?.isCounted === true && isOnlyListed(draft)
