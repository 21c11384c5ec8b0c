/**
 * The private requests between the extension and the server: method names and their JSON types, which both share.
 *
 * The client handles `listFiles` and `readFileMethod` when the server has no file system, as in the browser and in
 * virtual workspaces.
 */

import type { Diagnostic } from 'vscode-languageserver'
import type { FailureKind } from '../../core/analysis/network/failure-kinds.ts'
import type { ChangeGroup } from '../../core/change-review/change-groups.ts'
import type { PlanToOpen } from '../../core/editor/remedy-actions.ts'
import type { ClusterMap } from '../../core/reports/map/cluster-map.ts'
import type { SmallestFailure } from '../../core/reports/resilience/smallest-failure.ts'
import type { ProductionLayout } from '../../core/reports/scenarios/production-layouts.ts'
import type { StatedText } from '../../core/reports/what-if/state-facts.ts'
import type { OfferedQuestion } from '../../core/reports/what-if/typed-questions.ts'
import type { WhatIfQuestion } from '../../core/reports/what-if/what-if-question.ts'
import type { Coverage } from '../../core/source/not-analyzed.ts'
import type { ComputedEdit } from '../edits/compute-edit.ts'
import type { UndeployedStatus } from './mend-requests.ts'

/** Client → server. */
export const failureTargetsRequest = 'foretell/losableThings'
export const simulateRequest = 'foretell/simulate'
export const whatIfRequest = 'foretell/whatIf'
export const explainRuleRequest = 'foretell/explainRule'
export const clusterTreeRequest = 'foretell/clusterTree'
export const clusterMapsRequest = 'foretell/clusterMaps'
export const smallestFailureRequest = 'foretell/smallestLoss'
export const migrateToVersionRequest = 'foretell/migrateToRelease'
export const compareRequest = 'foretell/compare'
export const initialConfigRequest = 'foretell/initialConfig'
export const stateFactsRequest = 'foretell/stateFacts'
export const pasteRequest = 'foretell/paste'
export const dirtyStateNotification = 'foretell/dirtyState'
/** Server → client. */
export const listFilesRequest = 'foretell/listFiles'
export const readFileRequest = 'foretell/readFile'
export const statusNotification = 'foretell/status'

export interface DirtyStateParams {
  readonly uri: string
  /** The document has unsaved edits. */
  readonly isDirty: boolean
}

export interface LspFileLocation {
  readonly uri: string
  readonly range: {
    readonly start: { line: number; character: number }
    readonly end: { line: number; character: number }
  }
}

/** An entry in the response to `foretell/losableThings`: something whose failure can be simulated. */
export interface FailureTargetItem {
  /** The value to pass in `lose`: `node:db1`, `rack:dc1/r1`, `dc:dc1`, `tunnel:db1/db2`. */
  readonly id: string
  readonly kind: FailureKind
  readonly name: string
  readonly detail: string
  readonly cluster: string
}

export interface WorkspaceParams {
  /** If this is the URI of an open file outside the folders, the request is about that file alone. */
  readonly document?: string | undefined
}

export interface PasteParams {
  /** Output of nodetool or cqlsh. It counts as a file, and replaces the previous paste. Omit it to discard that. */
  readonly output?: string
  /** The read-only document in which the client shows the output. Diagnostics and locations refer to it. */
  readonly uri?: string
  /** The replication with which to diagnose an error message, as in `SimulateParams`. */
  readonly replication?: string | undefined
  /** The text was pasted before the server started. It then counts beside saved output, and replaces none. */
  readonly isRestored?: boolean
}
export interface PasteResponse {
  /** Set beside `problem` if the text is an error message or a log: its diagnosis, as Markdown. */
  readonly explanation?: string
  /** The names of the clusters that the output describes. */
  readonly clusters: readonly string[]
  /** Tells the user why the output cannot be used, and what to paste instead. */
  readonly problem?: string
}

export interface SimulateParams extends WorkspaceParams {
  /** The ids of the failure targets that are down. */
  readonly lose: readonly string[]
  /** The cluster's name. The default is every cluster that contains one of the targets in `lose`. */
  readonly cluster?: string
  /** The length of the outage. */
  readonly forSeconds?: number | undefined
  /** Limits the result to this keyspace. */
  readonly keyspace?: string
  /** A replication to try, in the syntax of `foretell simulate --replication`. */
  readonly replication?: string | undefined
  /** Treats the nodes that saved output shows as down as if they were up. By default, `lose` adds to them. */
  readonly allUp?: boolean
  /** The text of the picker. It asks for `offers` in place of the report. */
  readonly typed?: string
}

/** Either a report or, in `problem`, an error message for the user. */
export interface SimulateResponse {
  readonly problem?: string
  /** The report for display. */
  readonly markdown: string
  /** The stable JSON of `foretell simulate --format json`. */
  readonly report?: unknown
  /** The questions that `typed` may mean, the worst verdict first. */
  readonly offers?: readonly OfferedQuestion[]
}

export type WhatIfParams = WhatIfQuestion & WorkspaceParams

export interface ClusterMapsResponse {
  /** Set if the files show only what developers run, or too few nodes: common replications to try instead. */
  readonly layouts?: readonly ProductionLayout[]
  /** Set beside `layouts` if the nodes in the files are a part of production. */
  readonly lacksNodes?: true
  readonly clusters: readonly ClusterMap[]
  /** Tells the user why the sketch of the request cannot be used. */
  readonly problem?: string
}

/** Identifies one kind of client request, which is one result in the what-if panel. */
export interface SmallestFailureParams extends Pick<WhatIfParams, 'replication' | 'values' | 'trial' | 'document'> {
  readonly cluster: string
  readonly keyspace: string
  readonly operation: string
  readonly level: string
  readonly clientDatacenter: string
}
export type SmallestFailureResponse = SmallestFailure

export interface MigrateParams {
  /** The target version: `4.1`, `5.0` … */
  readonly release: string
}
/** The changes needed to migrate the workspace to a version. The request does not apply them. */
export interface MigrateResponse {
  /** An error message for the user, if there is no migration. */
  readonly problem?: string
  /** The version series to write to the editor setting. */
  readonly release: string
  /**
   * The number of findings about settings under the target version. The edit fixes `settled` of them and changes
   * `files` files.
   */
  readonly findings: number
  readonly settled: number
  readonly files: number
  /** Not set if nothing can be changed safely. */
  readonly edit?: ComputedEdit
  /** The number of remaining findings, and the most severe ones as `path:line: message`. */
  readonly left: { readonly count: number; readonly first: readonly string[] }
  /** The report for display. */
  readonly markdown: string
}

export interface CompareParams {
  /** A branch, tag or commit, or a display name for `folder`. Omitting it ends the comparison. */
  readonly base?: string
  /** The URI of another copy of the workspace's only folder, for workspaces without Git. */
  readonly folder?: string
  /** Only the workspace has changed, so the base need not be read again. */
  readonly again?: boolean
  /** Reads the base again only if it is now another commit. */
  readonly ifMoved?: boolean
}
/** The effects of the edits since a revision on running clusters. */
export interface CompareResponse {
  /** An error message for the user, if the comparison failed. */
  readonly problem?: string
  readonly markdown: string
  /** The diagnostics about the changes themselves, by file, unless they are folded under another diagnostic. */
  readonly files: readonly { readonly uri: string; readonly diagnostics: readonly Diagnostic[] }[]
  readonly verdict: string
  /** The changes, grouped by when they take effect on running clusters, with the worst group first. */
  readonly groups: readonly ChangeGroupItem[]
  readonly lenses: readonly ChangeLensItem[]
  /** Set if edits stop a node or lose data, and only the comparison shows that. */
  readonly alarm?: {
    readonly title: string
    readonly edits: number
    /** The user is still typing, so the next response may have none. */
    readonly isEarly: boolean
  }
  /** The URIs of the `.git` folders, where a client can watch for commits. Not set if Git was not consulted. */
  readonly gitFolders?: readonly string[]
}
export interface ChangeGroupItem extends Pick<ChangeGroup, 'kind' | 'title'> {
  readonly rows: readonly {
    /** Plain text for a list. */
    readonly headline: string
    /** The full text, with code in backticks. */
    readonly text: string
    /** Not set for something that exists only in the base. */
    readonly at?: LspFileLocation
  }[]
}
export interface ChangeLensItem extends LspFileLocation {
  readonly title: string
  /** The rule to explain, if there is no plan. */
  readonly rule?: string
  readonly fixes: readonly { readonly title: string; readonly edit: ComputedEdit }[]
  /** Set if the edit needs steps. */
  readonly plan?: PlanToOpen
  /** The number of lenses that fit beside the ordinary ones of the line. */
  readonly room: number
}

export interface ExplainRuleParams {
  readonly rule: string
}
export interface RuleTitle {
  readonly id: string
  readonly title: string
  readonly description: string
}
export interface ExplainRuleResponse {
  /** The rule's documentation. Empty if there is no such rule. */
  readonly markdown: string
  /** Every rule, for a pick list. */
  readonly rules: readonly RuleTitle[]
}

export interface ClusterTreeNode {
  readonly kind:
    | 'cluster'
    | 'datacenter'
    | 'rack'
    | 'node'
    | 'keyspace'
    | 'file'
    | 'mesh'
    | 'host'
    | 'client'
    | 'gap'
    | 'scorecard'
  /** Set for the scorecard, which is the first child of a cluster, for its rows, and for keyspaces. */
  readonly result?: 'ok' | 'fails' | 'unknown'
  readonly name: string
  readonly detail: string
  /** Replaces `detail` where there is room for several lines. */
  readonly tooltip?: string
  /** The cluster is described by pasted output. */
  readonly isPasted?: boolean
  /** The id that simulates this item's failure. Not set for an item that cannot fail. */
  readonly loseId?: string
  /** Saved output shows this node as down. */
  readonly isDown?: boolean
  /** `result` is about the cluster as it is, and not about a failure that might happen. */
  readonly isCurrent?: boolean
  /** The files of this node have errors, which `tooltip` lists. */
  readonly hasErrors?: boolean
  /** Set for a scorecard if some node will not start again, whatever `result` is. `detail` names it. */
  readonly hasWarning?: boolean
  readonly cluster: string
  readonly at?: LspFileLocation
  readonly children: readonly ClusterTreeNode[]
}
export interface ClusterTreeResponse {
  readonly clusters: readonly ClusterTreeNode[]
  /** What was not analyzed, as items of kind `gap`. Their `cluster` is empty. */
  readonly notAnalyzed?: readonly ClusterTreeNode[]
}

export interface InitialConfigParams {
  /** The URI of the workspace folder to describe. */
  readonly folder: string
}
/** The foretell.yaml that `foretell init` prints. The request writes no file. */
export interface InitialConfigResponse {
  /** Empty if the request failed. */
  readonly text: string
}

/** An edit of foretell.yaml, for a `StateRequest`. The request does not apply it. */
export interface StateFactsResponse {
  readonly problem?: string
  /** The URI of the folder that must be opened first, if the cluster's files are outside the workspace. */
  readonly folder?: string
  /** `before` is null if the file does not exist. */
  readonly edit?: StatedText & { readonly uri: string; readonly before: string | null }
}
/** An open document with a syntax error. */
export interface StaleFileItem {
  readonly file: string
  /** The one-based line of the error. */
  readonly line: number
}

export interface WorkspaceStatus {
  /** Set if all results, including this status, are from before the edits that broke these files. */
  readonly staleFiles?: readonly StaleFileItem[]
  readonly clusters: number
  readonly datacenters: number
  readonly nodes: number
  /** Set if the files show only some nodes: the least that the clusters have, given their replication. */
  readonly atLeast?: { readonly nodes: number; readonly datacenters: number }
  readonly keyspaces: number
  readonly files: number
  readonly errors: number
  readonly warnings: number
  readonly infos: number
  /** The version series in use, such as `4.1`. An inferred one ends with a question mark: `5.0?`. */
  readonly releases: readonly string[]
  readonly undeployed?: UndeployedStatus | undefined
  readonly coverage: Coverage
}

export interface ListFilesParams {
  readonly folder: string
  /** `include` and `exclude` are glob patterns. */
  readonly include: string
  readonly exclude: string
}
export interface ReadFileParams {
  readonly uri: string
  /** foretell.yaml references the file, so it must be read only if it is a regular file. */
  readonly isNamed: boolean
}

/** The options that the client sends in the `initialize` request. */
export interface InitializationOptions {
  /**
   * The client implements commands such as `foretell.simulate` and `foretell.explainRule`. Otherwise the server offers
   * them through `workspace/executeCommand`.
   */
  readonly clientCommands?: boolean
  /** The client shows the page of a rule for the URI `SCHEME:/RULE.md`, so links to rules can use this scheme. */
  readonly rulePageScheme?: string | undefined
  /** The client handles `foretell/listFiles` and `foretell/readFile`. */
  readonly clientFiles?: boolean
  /** The client selects documents by name, and accepts registrations for the other files that the server reads. */
  readonly registerDocuments?: boolean
  /** The client pulls diagnostics, even though it also supports published ones. */
  readonly pullDiagnostics?: boolean
}
