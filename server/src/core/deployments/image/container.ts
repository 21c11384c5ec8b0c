/**
 * The specification of a container, independent of where it is declared. Compose files and Kubernetes manifests are
 * read into a `Container`, and the simulated entrypoint of its image produces the files that Cassandra starts with.
 */

import type { Joined } from '../../source/basis.ts'
import type { MappedText } from '../../source/mapped-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { DeploymentFault, NonCassandraService, SettingInsertionTarget } from '../deployment.ts'
import type { StartupFacts } from '../runtime-facts.ts'
import type { SkippedInput } from '../skipped-input.ts'
import type { ContainerMount, InitFolder } from './container-mount.ts'

/** The placeholder for a value that the platform supplies when the container starts, such as the pod's address. */
export const runTimeValue = '${value of the machine}'

/** The placeholder for the address that the container gets when it starts. */
export const containerAddressPlaceholder = '${address of the container}'

export interface ContainerVariable {
  /** Unknown parts appear as placeholders: `${NAME}`. */
  readonly value: MappedText
  /** The span of the variable's name. Findings about the variable itself are reported here. */
  readonly name: Span
}

export interface Container {
  /** The path prefix of the container's rendered files: `<declaring file>/<node>`. */
  readonly path: string
  /** The declaration of the node. */
  readonly declaration: Span
  /**
   * The one of the node's `hostNames` that identifies only this container. An entrypoint that makes a node its own seed
   * writes this name.
   */
  readonly uniqueName: string
  /** The image reference, such as `cassandra:4.1`. */
  readonly image: Located<string>
  readonly variables: ReadonlyMap<string, ContainerVariable>
  /** Other variables may be set by a secret, the caller's environment or a file that is not in the workspace. */
  readonly mayHaveMoreVariables: boolean
  /** The argv of the entrypoint. Undefined means the image's default. */
  readonly entryPoint?: readonly MappedText[]
  readonly command?: readonly MappedText[]
  /** The folder that the container starts in, if the files set it. */
  readonly workingDir?: string | undefined
  readonly mounts: readonly ContainerMount[]
  /** The container ports that the declaration opens. */
  readonly ports?: readonly number[]
  /** Another container names this one as a seed. */
  readonly isSeed?: boolean
  /** The RUN instructions of the image build. The first `layerCount` mounts were copied before each. */
  readonly buildScripts?: readonly { readonly text: MappedText; readonly layerCount: number }[]
  /** Shell code that runs in the container while it starts. */
  readonly hooks?: readonly MappedText[]
  /** Host names that the declaration maps to addresses or to containers outside the project. */
  readonly hostAliases?: readonly Located<string>[]
  /** The parts of the declaration that were not interpreted. They are listed if the container may be a node. */
  readonly skipped?: readonly SkippedInput[]
  /** Something in `skipped` may replace any configuration file. */
  readonly hasUnknownFiles?: boolean
  /** The container's first address, if it is known for certain. */
  readonly address?: MappedText
}

/** The files that Cassandra starts with in a container, ready for a `DeployedNode`. */
export interface CassandraContainer extends Joined {
  readonly kind: 'node'
  readonly version?: Located<string>
  readonly settingsLocation: SettingInsertionTarget
  readonly cassandraYaml?: RenderedFile
  readonly omitsImageDefaults?: boolean
  readonly hasOfficialYaml?: boolean
  readonly rackdc?: RenderedFile
  readonly topology?: SourceFile
  readonly jvmOptions: readonly SourceFile[]
  readonly environmentScript?: RenderedFile
  readonly faults: readonly DeploymentFault[]
  readonly startup: StartupFacts
  readonly initFolder: InitFolder | undefined
  /** The paths of the workspace files that the node is built from. */
  readonly usedPaths: readonly string[]
  readonly skipped: readonly SkippedInput[]
}

export interface NonNodeContainer extends Pick<NonCassandraService, 'reason' | 'tool' | 'replacedServer'> {
  readonly kind: 'no-node'
  readonly isOtherDatabase?: boolean
  readonly skipped?: readonly SkippedInput[]
}

/** Undefined for a container that is unrelated to Cassandra. */
export type ContainerStartResult = CassandraContainer | NonNodeContainer | undefined
