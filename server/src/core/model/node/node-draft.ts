/** The files of one node, gathered but not yet understood. */
import type { DeployedNode, Deployment } from '../../deployments/deployment.ts'
import { baseName, dirName, type SourceFile } from '../../source/source-file.ts'
import { trimChars } from '../../strings/text-ends.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedProperties } from '../../syntax/properties/properties.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import type { NodeConfig } from '../project-config/declared.ts'
import type { NodeRole } from './standing.ts'

export interface NodeDraft {
  name: string
  /** The nearest ancestor folder with a telling name; empty at the root. */
  readonly hostFolder: string
  role: NodeRole
  readonly yaml: ParsedCassandraYaml | undefined
  readonly yamlIsShared: boolean
  rackdc: ParsedProperties | undefined
  topology: ParsedProperties | undefined
  readonly jvmOptions: ParsedJvmOptions[]
  environmentScript: ParsedEnvironmentScript | undefined
  readonly wireguard: ParsedWireGuard[]
  /** What declares it, where no files of its own do. */
  readonly deployed: DeployedNode | undefined
  readonly deployment: Deployment | undefined
  /** What foretell.yaml names as its tokens; undefined also when that cannot be read. */
  tokenFile: SourceFile | undefined
  /** With the Java that is declared for all, where the node has none of its own. */
  config: NodeConfig
}

export type CompanionFile = ParsedProperties | ParsedJvmOptions | ParsedEnvironmentScript | ParsedWireGuard

export function isCompanionFile(file: ParsedFile): file is CompanionFile {
  return ['rackdc', 'topology', 'jvm-options', 'cassandra-env', 'wireguard'].includes(file.kind)
}

/** Folders that are called after what lies in them, not after whom it is for. */
const genericFolders = new Set(
  'cassandra conf config configs configuration data etc files main resources src system templates wg_confs wireguard'.split(
    ' ',
  ),
)

export function isGenericFolder(name: string): boolean {
  return genericFolders.has(name.toLowerCase())
}

/** The nearest ancestor folder whose name tells something; empty when there is none. */
export function getHostFolder(path: string): string {
  let folder = dirName(path)
  while (folder !== '' && isGenericFolder(baseName(folder))) folder = dirName(folder)
  return folder
}

/** The host that a file's name tells: `cassandra-db1.yaml`, `db1.cassandra.yaml`, `db1-rackdc.properties` → `db1`. */
export function findHostInFileName(path: string): string | undefined {
  const stem = baseName(path)
    .replace(/\.(?:j2|erb|epp|tmpl|tpl|template)$/i, '')
    .replace(/\.[^.]*$/, '')
  const stripped = stem
    .replace(/(?:^|[-_.])cassandra(?=$|[-_.])/i, '')
    .replace(/(?:^|[-_.])(?:rackdc|topology)(?=$|[-_.])/i, '')
  const host = trimChars(stripped, '-_.')
  return host === '' || /^(?:latest|env|server)$/i.test(host) ? undefined : host
}

/** Gives a side file to a node. Of two of one kind the one nearer to the node's yaml counts. */
export function addCompanionFile(draft: NodeDraft, file: CompanionFile): void {
  const isNearerThan = (current: { file: { path: string } } | undefined) =>
    !current || file.file.path.length < current.file.path.length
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
