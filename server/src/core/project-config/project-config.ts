/**
 * Types of the project config (foretell.yaml), which supplies facts that no other file contains. Everything is
 * optional. Durations are in milliseconds and sizes in bytes.
 */

import type { CassandraVersion } from '../catalog/cassandra-version.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { Located, Span } from '../source/span.ts'
import type { MergeConflict } from '../syntax/merge-conflict.ts'
import type { YamlProblem } from '../syntax/yaml/yaml-problem.ts'
import type { RequestedReplication } from './replication-text.ts'

/** Facts about a machine, which can be stated for one node, for a datacenter or for all nodes. */
export interface MachineConfig {
  readonly memoryBytes?: number
  readonly memorySpan?: Span
  readonly cores?: number
}

export interface NodeConfig extends MachineConfig {
  /** Globs for the node's files, relative to the folder of foretell.yaml. */
  readonly files?: readonly string[]
  readonly address?: Located<string>
  /** The size of the data volume. */
  readonly diskBytes?: number
  readonly java?: number
  readonly volumes?: Readonly<Record<string, string>>
  /** The path of a token file, relative to foretell.yaml. */
  readonly tokens?: string
  readonly state?: 'new' | 'joining'
  readonly datacenter?: Located<string>
  readonly rack?: Located<string>
  readonly zone?: Located<string>
  readonly cluster?: string
  readonly version?: CassandraVersion
  readonly wireguardTools?: string
  readonly span?: Span
}

/** One node of `datacenters.NAME.nodes` or `racks`. */
export interface StatedPlace {
  /** Its name or address. Undefined if it is only counted. */
  readonly host: string | undefined
  readonly rack: Located<string> | undefined
  readonly span: Span
}

export interface StatedMembers {
  readonly places: readonly StatedPlace[]
  /** Set if the racks are only counted. */
  readonly rackCount: Located<number> | undefined
  readonly span: Span
}

export interface StatedKeyspace {
  readonly replication: Located<RequestedReplication>
  readonly span: Span
}

export interface DatacenterProjectConfig extends MachineConfig {
  readonly members?: StatedMembers
  readonly role?: 'operational' | 'analytics' | 'search'
  readonly state?: 'new' | 'joining'
  /** The size of the data on the disks of one node. */
  readonly loadBytes?: number
  /** The size of the data volume of one node. */
  readonly diskBytes?: number
  /** The capacity of one node. */
  readonly readsPerSecond?: number
  /** The maximum time for a rebuild of the datacenter. `replaceMillis` is the maximum for the replacement of a node. */
  readonly rebuildMillis?: Located<number>
  readonly replaceMillis?: Located<number>
  readonly span: Span
}

export interface WorkloadConfig {
  readonly keyspace: string
  readonly read?: string
  readonly write?: string
  readonly serial?: string
  /** Reads must see the latest write from anywhere, or with `local` from their own datacenter. */
  readonly strong: boolean | 'local'
  readonly clients: readonly string[]
  readonly failover: readonly string[]
  /** Defaults to `down`: the clients switch only when their datacenter has no live node. */
  readonly failoverWhen?: 'down' | 'unavailable'
  /** The total over all clients of the workload, like `readsPerSecond`. */
  readonly writesPerSecond?: number
  readonly readsPerSecond?: number
  /** The mean size of one write as Cassandra serializes it. */
  readonly meanWriteBytes?: number
  readonly span: Span
  /** The span of each key's value (`read`, `clients` and so on) and of each list item (`clients[0]`). */
  readonly spans: ReadonlyMap<string, Span>
}

export interface LinkConfig {
  readonly between: readonly [string, string]
  /** The spans of the two datacenter names. */
  readonly nameSpans: readonly [Span, Span]
  readonly roundTripMillis?: number
  readonly rateBitsPerSecond?: number
  readonly mtu?: number
  readonly span: Span
}

/** A file that foretell.yaml refers to. */
export interface ProjectConfigFileReference {
  readonly purpose: 'tokens' | 'baseline'
  /** The path in the workspace. */
  readonly path: string
  /** The span of the reference. */
  readonly span: Span
}

export interface SuppressionConfig {
  readonly rule: string
  readonly entity?: string
  readonly until?: string
  readonly reason?: string
  readonly span: Span
}

/** Valid YAML with a key or value that foretell.yaml does not accept. */
export interface ProjectConfigSchemaProblem {
  /** A suffix, as in `unknown-key:datacenters`, names the key that was probably intended. */
  readonly kind: 'foretell' | 'value' | 'unknown-key' | `unknown-key:${string}`
  /** The texts of the finding. Only the detail ends with a period. */
  readonly wording: { readonly headline: string; readonly detail?: string; readonly help: string }
  readonly span: Span
  /** The likely correction for the text at `span`. */
  readonly replacement?: string
  /** The affected key as a dotted path, without list indexes. */
  readonly setting?: string
}

export type ProjectConfigProblem = ProjectConfigSchemaProblem | YamlProblem | MergeConflict

/** The entry of one cluster. */
export interface ClusterConfig
  extends Pick<ProjectConfig, 'version' | 'datacenters' | 'keyspaces' | 'authentication' | 'workloads' | 'assertions'> {
  /** Path patterns of the CQL scripts that run on the cluster, relative to the folder of foretell.yaml. */
  readonly schemas: readonly Located<string>[]
  readonly span: Span
}

/** The contents of a foretell.yaml. `problems` holds the errors in the file itself (`syntax/foretell-unreadable`). */
export interface ProjectConfig extends MachineConfig {
  readonly file: SourceFile | undefined
  readonly version?: CassandraVersion
  readonly upgradeTo?: CassandraVersion
  readonly java?: number
  readonly wireguardTools?: string
  readonly clusters: ReadonlyMap<string, ClusterConfig>
  /** Set in the config of one cluster (`getClusterConfig`): the entry that is merged into it. */
  readonly own?: ClusterConfig
  readonly datacenters: ReadonlyMap<string, DatacenterProjectConfig>
  readonly nodes: ReadonlyMap<string, NodeConfig>
  readonly keyspaces: ReadonlyMap<string, StatedKeyspace>
  readonly authentication?: Located<boolean>
  readonly layout: readonly string[]
  readonly exclude: readonly string[]
  readonly underlayMtu?: Located<number>
  /** The round-trip time within a datacenter. */
  readonly localRoundTripMillis?: number
  readonly links: readonly LinkConfig[]
  readonly workloads: readonly WorkloadConfig[]
  readonly longestOutageMillis?: Located<number>
  readonly clockSkewMillis?: Located<number>
  readonly repairIntervalMillis?: Located<number>
  readonly repairWindows: ReadonlyMap<string, Located<string>>
  /** The validation throughput of one node during a repair. */
  readonly validationBytesPerSecond?: number
  readonly keysWithoutEffect?: readonly Located<string>[]
  readonly assertions: readonly Located<string>[]
  /** Maps a rule id to `off` or a severity. */
  readonly rules: ReadonlyMap<string, Located<string>>
  readonly suppress: readonly SuppressionConfig[]
  readonly files: readonly ProjectConfigFileReference[]
  readonly problems: readonly ProjectConfigProblem[]
}
