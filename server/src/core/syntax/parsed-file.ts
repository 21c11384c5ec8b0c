/** Everything a file can turn out to be. Parsers always answer; problems stand beside the result. */
import type { SourceFile } from '../source/source-file.ts'
import type { ParsedCql } from './cql/file.ts'
import type { Encryption } from './encrypted-file.ts'
import type { ParsedImageScript } from './image-script.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from './jvm/jvm-options.ts'
import type { MergeConflict } from './merge-conflict.ts'
import type { ParsedProperties } from './properties/properties.ts'
import type { ParsedWireGuard } from './wireguard/file.ts'
import type { YamlProblem } from './yaml/yaml-problem.ts'
import type { YamlMapping } from './yaml/yaml-tree.ts'

export interface ParsedCassandraYaml {
  readonly kind: 'cassandra-yaml'
  readonly file: SourceFile
  readonly encryption?: Encryption
  /** Missing when the top level is no mapping (then a problem says so) or the file is empty. */
  readonly root: YamlMapping | undefined
  /** By suffix, control structures or a placeholder in an identifying value: stands for an unknown number of nodes. */
  readonly template: boolean
  /** Loops, includes or whole-line expressions, or a fragment: "key is absent" is unknown. */
  readonly keysMayBeElsewhere: boolean
  /** Newest names of the settings of which "is absent" is unknown: scripts of an image write them. */
  readonly keysSetByImage?: ReadonlySet<string>
  /** The shell script that fills the file in for each node, or gives the same file to several nodes. */
  readonly provisioning?: { readonly script: string; readonly action: 'fills' | 'shares' }
  /**
   * By another name than cassandra.yaml, and without any of what makes a node: a part that something appends to another
   * file, or a file of another tool that takes some of Cassandra's settings.
   */
  readonly isFragment: boolean
  readonly problems: readonly (YamlProblem | MergeConflict)[]
}

export interface ParsedForetellYaml {
  readonly kind: 'foretell-yaml'
  readonly file: SourceFile
  readonly root: YamlMapping | undefined
  readonly problems: readonly (YamlProblem | MergeConflict)[]
}

export interface UnrecognizedFile {
  readonly kind: 'unrecognised'
  readonly file: SourceFile
  readonly problems: readonly never[]
  /** What its reader threw. */
  readonly error?: unknown
}

export type ParsedFile = (
  | ParsedCassandraYaml
  | ParsedProperties
  | ParsedWireGuard
  | ParsedCql
  | ParsedJvmOptions
  | ParsedEnvironmentScript
  | ParsedForetellYaml
  | ParsedImageScript
  | UnrecognizedFile
) & {
  /** The text cannot be read as it stands: its kind is that of its name, and all that it says is unknown. */
  readonly encryption?: Encryption
}
