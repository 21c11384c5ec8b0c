/**
 * What foretell.yaml declares: facts that no other file says. All optional; durations in milliseconds, sizes in bytes.
 */
import type { CassandraVersion } from '../../catalog/release.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { MergeConflict } from '../../syntax/merge-conflict.ts'
import type { YamlProblem } from '../../syntax/yaml/yaml-problem.ts'

export interface NodeConfig {
  /** Globs of its files, relative to the folder of foretell.yaml. */
  readonly files?: readonly string[]
  readonly address?: Located<string>
  readonly memoryBytes?: number
  readonly cores?: number
  readonly java?: number
  readonly volumes?: Readonly<Record<string, string>>
  /** Path of a token file, relative to foretell.yaml. */
  readonly tokens?: string
  readonly gateway?: boolean
  readonly state?: 'new' | 'joining'
  readonly datacenter?: Located<string>
  readonly rack?: Located<string>
  readonly cluster?: string
  readonly release?: CassandraVersion
  readonly wireguardTools?: string
  readonly span?: Span
}

export interface DatacenterConfig {
  readonly role?: 'operational' | 'analytics' | 'search'
  readonly state?: 'new' | 'joining'
  readonly release?: CassandraVersion
  /** On the disks of one node. */
  readonly loadBytes?: number
  /** What one node serves. */
  readonly readsPerSecond?: number
  readonly writesPerSecond?: number
  /** The longest that a rebuild of the datacenter, or the replacement of a node, may take. */
  readonly rebuildMillis?: Located<number>
  readonly replaceMillis?: Located<number>
  readonly span: Span
}

export interface WorkloadConfig {
  readonly keyspace: string
  readonly read?: string
  readonly write?: string
  readonly serial?: string
  readonly strong: boolean
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  /** Of all its clients together. */
  readonly writesPerSecond?: number
  readonly readsPerSecond?: number
  /** Of one write as Cassandra serializes it. */
  readonly meanWriteBytes?: number
  readonly span: Span
  /** Where the value of each key stands (`read`, `clients` …), and each item of a list (`clients[0]`). */
  readonly spans: ReadonlyMap<string, Span>
}

export interface LinkConfig {
  readonly between: readonly [string, string]
  /** Where the two are named. */
  readonly nameSpans: readonly [Span, Span]
  readonly roundTripMillis?: number
  readonly rateBitsPerSecond?: number
  readonly mtu?: number
  readonly span: Span
}

/** A file that foretell.yaml names. */
export interface ReferencedFile {
  readonly purpose: 'tokens' | 'baseline'
  /** In the workspace. */
  readonly path: string
  /** Where it is named. */
  readonly span: Span
}

export interface SuppressionConfig {
  readonly rule: string
  readonly entity?: string
  readonly until?: string
  readonly reason?: string
  readonly span: Span
}

/** YAML that declares something which is not accepted. */
export interface ConfigSchemaProblem {
  /** `unknown-key:datacenters` says which key is meant, it seems. */
  readonly kind: 'foretell' | 'value' | 'unknown-key' | `unknown-key:${string}`
  /** In words, without the full stop. */
  readonly detail: string
  readonly span: Span
  /** What is meant instead of the text there, it seems. */
  readonly replacement?: string
  /** The key that it concerns, dotted and without the numbers of entries. */
  readonly setting?: string
}

export type ProjectConfigProblem = ConfigSchemaProblem | YamlProblem | MergeConflict

/** foretell.yaml as read; `problems` are its own findings (`syntax/foretell-unreadable`). */
export interface ProjectConfig {
  readonly file: SourceFile | undefined
  readonly release?: CassandraVersion
  readonly upgradeTo?: CassandraVersion
  readonly java?: number
  readonly wireguardTools?: string
  readonly clusters: ReadonlyMap<string, { readonly release?: CassandraVersion; readonly span: Span }>
  readonly datacenters: ReadonlyMap<string, DatacenterConfig>
  readonly nodes: ReadonlyMap<string, NodeConfig>
  readonly layout: readonly string[]
  readonly exclude: readonly string[]
  readonly underlayMtu?: Located<number>
  /** Inside a datacenter. */
  readonly localRoundTripMillis?: number
  readonly links: readonly LinkConfig[]
  readonly workloads: readonly WorkloadConfig[]
  readonly longestOutageMillis?: Located<number>
  readonly repairIntervalMillis?: Located<number>
  readonly repairWindows: ReadonlyMap<string, Located<string>>
  /** What one node validates in a repair. */
  readonly validationBytesPerSecond?: number
  /** Between the clocks of clients. */
  readonly clockSkewMillis?: Located<number>
  readonly assertions: readonly Located<string>[]
  /** Rule id → `off` or a severity. */
  readonly rules: ReadonlyMap<string, Located<string>>
  readonly suppress: readonly SuppressionConfig[]
  readonly files: readonly ReferencedFile[]
  readonly problems: readonly ProjectConfigProblem[]
}
