/**
 * What a container is started with, whatever declares it: compose files and Kubernetes manifests are read into this,
 * and images' entry points answer with the files that Cassandra then starts with.
 */
import type { MappedText } from '../../source/placed-text.ts'
import type { RenderedFile } from '../../source/rendered-file.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { DeploymentFault, SettingsLocation } from '../deployment.ts'

export interface ContainerVariable {
  /** What is not known in it stands there as a placeholder: `${NAME}`. */
  readonly value: MappedText
  /** Where the variable is named; findings about the variable itself belong there. */
  readonly name: Span
}

/** Something that lies over the image's own files. */
export interface ContainerMount {
  /** Absolute path in the container, of a file or a folder, without a slash at its end. */
  readonly target: string
  /**
   * A file, or those of a folder by their paths below it. `unknown`: only the machine has it. `as-image`: a fresh
   * volume, into which the image's own files are copied.
   */
  readonly content: SourceFile | ReadonlyMap<string, SourceFile> | 'unknown' | 'as-image'
  /** Copied into a layer of the image: what else lies in that folder stays. */
  readonly isLayer?: boolean
  /** `always`: a ConfigMap or config, which nobody can mount otherwise. */
  readonly isReadOnly: boolean | 'always'
  readonly span: Span
}

export interface Container {
  /** Begins the paths of its rendered files: `<declaring file>/<node>`. */
  readonly path: string
  /** Where the node is declared. */
  readonly declaration: Span
  /**
   * A name that means this container alone among the `hostNames` of its node: an entry point that makes a node its own
   * seed writes it there.
   */
  readonly uniqueName: string
  /** `cassandra:4.1`. */
  readonly image: Located<string>
  readonly variables: ReadonlyMap<string, ContainerVariable>
  /** A variable that is not here may still be set: from a secret, the caller's environment, a file that is not here. */
  readonly mayHaveMoreVariables: boolean
  /** Words; undefined: those of the image. */
  readonly entryPoint?: readonly MappedText[]
  readonly command?: readonly MappedText[]
  readonly mounts: readonly ContainerMount[]
  /** The container ports that its declaration opens. */
  readonly ports?: readonly number[]
  /** Another container names it as a seed. */
  readonly isSeed?: boolean
  /** Settings that the building of the image writes in ways that cannot be followed. */
  readonly rewrittenSettings?: ReadonlyMap<string, Span>
  /** The address that it surely has as its first one. */
  readonly address?: MappedText
}

/** Files that Cassandra starts with in a container, ready for a `DeployedNode`. */
export interface CassandraContainer {
  readonly kind: 'node'
  readonly version?: Located<string>
  /** What the image makes of its variables is not known: they are taken to mean what their names say. */
  readonly isAssumed: boolean
  readonly settingsLocation: SettingsLocation
  readonly cassandraYaml?: RenderedFile
  readonly rackdc?: RenderedFile
  readonly topology?: SourceFile
  readonly jvmOptions: readonly SourceFile[]
  readonly environmentScript?: RenderedFile
  readonly faults: readonly DeploymentFault[]
  /** Paths of files of the workspace that it is made from. */
  readonly usedPaths: readonly string[]
}

export interface NonNodeContainer {
  readonly kind: 'no-node'
  /** In a few words: `runs only cqlsh`. */
  readonly reason: string
}

/** Undefined for a container that has nothing to do with Cassandra. */
export type ContainerStartResult = CassandraContainer | NonNodeContainer | undefined
