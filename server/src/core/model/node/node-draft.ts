/** The files of one node, gathered but not yet understood. */
import type { DeployedNode, Deployment } from '../../deployments/deployment.ts'
import { baseName, folderOf, type SourceFile } from '../../source/source-file.ts'
import { withoutAround } from '../../strings/text-ends.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from '../../syntax/jvm/jvm-options.ts'
import type { ParsedCassandraYaml, ParsedFile } from '../../syntax/parsed-file.ts'
import type { ParsedProperties } from '../../syntax/properties/properties.ts'
import type { ParsedWireGuard } from '../../syntax/wireguard/file.ts'
import type { DeclaredNode } from '../project-config/declared.ts'
import type { Standing } from './standing.ts'

export interface NodeDraft {
  name: string
  /** The nearest ancestor folder with a telling name; empty at the root. */
  readonly home: string
  standing: Standing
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
  declared: DeclaredNode
}

export type SideFile = ParsedProperties | ParsedJvmOptions | ParsedEnvironmentScript | ParsedWireGuard

export function isSideFile(file: ParsedFile): file is SideFile {
  return ['rackdc', 'topology', 'jvm-options', 'cassandra-env', 'wireguard'].includes(file.kind)
}

/** Folders that are called after what lies in them, not after whom it is for. */
const untellingFolders = new Set(
  'cassandra conf config configs configuration data etc files main resources src system templates wg_confs wireguard'.split(
    ' ',
  ),
)

export function isGenericFolder(name: string): boolean {
  return untellingFolders.has(name.toLowerCase())
}

/** The nearest ancestor folder whose name tells something; empty when there is none. */
export function homeOf(path: string): string {
  let folder = folderOf(path)
  while (folder !== '' && isGenericFolder(baseName(folder))) folder = folderOf(folder)
  return folder
}

/** The host that a file's name tells: `cassandra-db1.yaml`, `db1.cassandra.yaml`, `db1-rackdc.properties` → `db1`. */
export function hostInFileName(path: string): string | undefined {
  const stem = baseName(path)
    .replace(/\.(?:j2|erb|epp|tmpl|tpl|template)$/i, '')
    .replace(/\.[^.]*$/, '')
  const telling = stem
    .replace(/(?:^|[-_.])cassandra(?=$|[-_.])/i, '')
    .replace(/(?:^|[-_.])(?:rackdc|topology)(?=$|[-_.])/i, '')
  const rest = withoutAround(telling, '-_.')
  return rest === '' || /^(?:latest|env|server)$/i.test(rest) ? undefined : rest
}

/** Gives a side file to a node. Of two of one kind the one nearer to the node's yaml counts. */
export function giveFile(draft: NodeDraft, file: SideFile): void {
  const nearer = (old: { file: { path: string } } | undefined) => !old || file.file.path.length < old.file.path.length
  switch (file.kind) {
    case 'rackdc':
      if (nearer(draft.rackdc)) draft.rackdc = file
      break
    case 'topology':
      if (nearer(draft.topology)) draft.topology = file
      break
    case 'jvm-options':
      draft.jvmOptions.push(file)
      break
    case 'cassandra-env':
      if (nearer(draft.environmentScript)) draft.environmentScript = file
      break
    case 'wireguard':
      draft.wireguard.push(file)
      break
  }
}
