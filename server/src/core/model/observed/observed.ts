/**
 * What saved output says about a running cluster. These facts are kept apart from what the files say, so that the two
 * can be compared. An observed fact fills in a field of `Node` or `Cluster` only where the files leave it unknown.
 */
import type { Located, Span } from '../../source/span.ts'
import type {
  ClusterOutput,
  KeyspaceRecord,
  NodeRecord,
  ObservedMode,
  ObservedState,
  SettingsOutput,
} from '../../syntax/saved-output/saved-output.ts'

/** A node as one output describes it. */
export interface NodeView {
  readonly record: NodeRecord
  readonly output: ClusterOutput
}

/**
 * Why a node that is shown as up may not be: every view may come from a node without gossip, or `describecluster`
 * counts more down or changing nodes than any output identifies.
 */
export type StateDoubt = 'view-without-gossip' | 'more-down' | 'more-changing'

/** The facts about one node, merged from all outputs. A field is undefined if no output has it. */
export interface ObservedNode {
  /** The node's row in `nodetool status` if there is one, and otherwise its best other record. */
  readonly span: Span
  /** An IP address if some output has one, or else a host name or a mask. */
  readonly address: string | undefined
  /** All addresses and lowercase host names that outputs use for the node. */
  readonly aliases: readonly string[]
  readonly hostId: string | undefined
  /** Down if any view says so, and unknown if there is a `doubt`. */
  readonly state: ObservedState
  readonly doubt?: StateDoubt
  readonly mode: ObservedMode
  readonly datacenter: Located<string> | undefined
  readonly rack: Located<string> | undefined
  /** The node is down, and the datacenter is probably the default of a node that has no gossip about it. */
  readonly hasDefaultLocation: boolean
  readonly tokenCount: Located<number> | undefined
  readonly tokens: Located<readonly bigint[]> | undefined
  readonly version: Located<string> | undefined
  /** This joining node has the tokens of a dead node, which is not a node of the model. */
  readonly isReplacement: boolean
  /** The output fits a plain join beside a removed node as well. The worse reading counts. */
  readonly isReplacementUnsure: boolean
  /** The address of that dead node, if some output has it. */
  readonly replaces: string | undefined
  /** Some list of the cluster's members has the node. False if it is known only from its own log, settings or info. */
  readonly isMember: boolean
  /** Every record of the node, starting with those of `nodetool status`. */
  readonly views: readonly NodeView[]
  /** Every output of its settings. */
  readonly settings: readonly SettingsOutput[]
  /** The settings at the node's last start. */
  readonly logSettings: SettingsOutput | undefined
  /** The settings when the output was saved, from the table and from `nodetool get…` commands. */
  readonly tableSettings: SettingsOutput | undefined
}

/** The facts about a cluster, merged from all outputs that belong to it. */
export interface ObservedCluster {
  /** In path order, and in the order of each file. */
  readonly outputs: readonly (ClusterOutput | SettingsOutput)[]
  readonly members: readonly ObservedNode[]
  /** Some list of the members was named, piped, pasted or just saved. */
  readonly areMembersPresent: boolean
  /** Some output lists the members, and nothing shows that it is cut off. */
  readonly hasMemberList: boolean
  /** The list of members is certainly whole. */
  readonly hasAllMembers: boolean
  /** Some output that is not cut off lists all keyspaces. */
  readonly hasAllKeyspaces: boolean
  /**
   * One record per keyspace. `Cluster.keyspaces` has those that no file defines too, marked as `isObserved`, so the
   * rules for keyspaces also check them.
   */
  readonly keyspaces: readonly KeyspaceRecord[]
  readonly clusterName: Located<string> | undefined
  readonly snitch: Located<string> | undefined
  readonly partitioner: Located<string> | undefined
  /** The version of the first node that reports one. */
  readonly version: Located<string> | undefined
  /** The members of each other ring that nodes of this cluster have formed. */
  readonly separateRings?: readonly (readonly ObservedNode[])[]
}
