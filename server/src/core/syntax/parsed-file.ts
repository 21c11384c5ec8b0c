/**
 * The result types of all parsers. A parser never fails: it returns syntax errors in `problems`, together with the
 * result.
 */
import type { NotAnalyzed } from '../source/not-analyzed.ts'

import type { SourceFile } from '../source/source-file.ts'
import type { ParsedClientConfig } from './client-config.ts'
import type { ParsedCql } from './cql/syntax-tree.ts'
import type { FileEncryption } from './encrypted-file.ts'
import type { ParsedImageScript } from './image-script.ts'
import type { ParsedEnvironmentScript, ParsedJvmOptions } from './jvm/jvm-options.ts'
import type { MergeConflict } from './merge-conflict.ts'
import type { ParsedSnitchProperties } from './properties/properties.ts'
import type { ParsedSavedOutput } from './saved-output/saved-output.ts'
import type { ParsedWireGuard } from './wireguard/syntax-tree.ts'
import type { YamlProblem } from './yaml/yaml-problem.ts'
import type { YamlMapping } from './yaml/yaml-tree.ts'

export interface ParsedCassandraYaml {
  readonly kind: 'cassandra-yaml'
  readonly file: SourceFile
  readonly encryption?: FileEncryption
  /** Undefined if the file is empty, or if its top level is not a mapping (which `problems` then reports). */
  readonly root: YamlMapping | undefined
  /**
   * The file is a template and stands for an unknown number of nodes. It has a template suffix, control structures, or
   * a placeholder in an identifying value.
   */
  readonly template: boolean
  /** The file is a fragment or has loops, includes or whole-line expressions, so a missing key may still be set. */
  readonly keysMayBeElsewhere: boolean
  /**
   * The latest names of the settings that image scripts write. They may be set even if they are missing from the file.
   */
  readonly keysSetByImage?: ReadonlySet<string>
  /** The shell script that fills in the file for each node, or gives the same file to several nodes. */
  readonly provisioning?: { readonly script: string; readonly action: 'fills' | 'shares' }
  /**
   * The file is not named cassandra.yaml and has none of the settings that define a node. It is either appended to
   * another file, or belongs to another tool that accepts some of Cassandra's settings.
   */
  readonly isFragment: boolean
  /** The file shows only some lines of a node's cassandra.yaml. See `model/node/excerpts.ts`. */
  readonly isExcerpt?: boolean
  readonly problems: readonly (YamlProblem | MergeConflict)[]
}

export interface ParsedForetellYaml {
  readonly kind: 'foretell-yaml'
  readonly file: SourceFile
  readonly root: YamlMapping | undefined
  readonly problems: readonly (YamlProblem | MergeConflict)[]
}

/** A file of systemd-networkd or netplan that is part of the configuration of a WireGuard interface. */
export interface ParsedNetworkConfig {
  readonly kind: 'network-config'
  readonly file: SourceFile
  readonly template: boolean
  /** The interfaces of which this is the main file. Empty until the files of the folder are assembled. */
  readonly interfaces: readonly ParsedWireGuard[]
  readonly notAnalyzed: readonly NotAnalyzed[]
  readonly problems: readonly (YamlProblem | MergeConflict)[]
}

export interface UnrecognizedFile {
  readonly kind: 'unrecognised'
  readonly file: SourceFile
  readonly problems: readonly never[]
  /** The exception that the parser threw. */
  readonly error?: unknown
}

export type ParsedFile = (
  | ParsedCassandraYaml
  | ParsedSnitchProperties
  | ParsedWireGuard
  | ParsedNetworkConfig
  | ParsedCql
  | ParsedJvmOptions
  | ParsedEnvironmentScript
  | ParsedForetellYaml
  | ParsedImageScript
  | ParsedClientConfig
  | ParsedSavedOutput
  | UnrecognizedFile
) & {
  /** Set for a file with a withheld secret that a container gets unchanged, so that the word is the real value. */
  readonly isMounted?: true
  /** Set if the text is encrypted. The file's kind then comes from its name, and all of its content is unknown. */
  readonly encryption?: FileEncryption
}
