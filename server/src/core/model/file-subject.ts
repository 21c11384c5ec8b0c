/** The subject of a file rule: the parsed file, and what is known about the programs that will read it. */

import type { CassandraVersion } from '../catalog/cassandra-version.ts'
import type { UndefinedVariable } from '../deployments/deployment.ts'
import type { UnreadableDeploymentFile } from '../deployments/unreadable/unreadable-file.ts'
import type { ProjectConfigFileReference } from '../project-config/project-config.ts'
import type { ParsedFile } from '../syntax/parsed-file.ts'
import type { Client } from './client/client.ts'
import type { TableCatalog } from './keyspace/table-catalog.ts'
import type { PlaceholderInContext } from './mesh/placeholders.ts'
import type { SetupProblem } from './setup/setup-problem.ts'

export interface FileSubject {
  readonly parsed: ParsedFile
  readonly version: CassandraVersion
  /** The version of wireguard-tools, such as `1.0.20210914`. If it is not configured, the old tools are assumed. */
  readonly wireguardTools: string | undefined
  /** Whether the file belongs to a Cassandra node. Undefined if that is unknown, as with `--isolated`. */
  readonly belongsToNode: boolean | undefined
  /** Set for a file with WireGuard settings that is certainly in no Git repository. */
  readonly isOutsideGit?: boolean | undefined
  /** The settings whose secrets are withheld in this file, although the other hosts have real ones. */
  readonly filledElsewhere?: readonly string[] | undefined
  /** Set for a WireGuard file that lacks only keys, in a mesh in which no host's file has a private key. */
  readonly hasAssumedKeys?: boolean | undefined
  /** Foretell's placeholders in a WireGuard file of a mesh, if it has any. */
  readonly placeholders?: readonly PlaceholderInContext[] | undefined
  /** The MTU of the underlay network, from foretell.yaml. */
  readonly underlayMtu?: number | undefined
  /** For a foretell.yaml, the files that it references and that could not be read, each with the reason. */
  readonly unreadableFiles?: readonly UnreadableFile[] | undefined
  /** Set for a deployment file of a cluster or mesh that has a syntax error. */
  readonly unreadableDeployment?: UnreadableDeploymentFile | undefined
  /** The undefined Ansible variables that this file uses. */
  readonly undefinedVariables?: readonly UndefinedVariable[] | undefined
  /** The clients with an ignored setting or a local contact point in this file. They need not lead to a cluster. */
  readonly clients?: readonly Client[] | undefined
  readonly setupProblems?: readonly SetupProblem[] | undefined
  /** For a CQL script, whether some keyspace of the model has its statements. */
  readonly isInKeyspace?: boolean | undefined
  /** For a CQL script or a source file of an application, the tables that it can name. */
  readonly tables?: TableCatalog | undefined
}

export interface UnreadableFile extends ProjectConfigFileReference {
  readonly reason: string
}
