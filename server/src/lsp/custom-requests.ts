/**
 * Requests beyond the protocol: names and shapes, shared with the client as types. Everything is JSON. The client
 * serves `listFiles` and `readFile` where the server has no disk (the browser, virtual workspaces).
 */

import type { Diagnostic, WorkspaceEdit } from 'vscode-languageserver'
import type { ChangeGroup } from '../core/change-review/change-rows.ts'
import type { ClusterMap } from '../core/reports/cluster-map.ts'
import type { OutageAdvice } from '../core/reports/outage-advice.ts'
import type { SmallestFailure } from '../core/reports/smallest-loss.ts'

/** Client → server. */
export const failureTargetsRequest = 'foretell/losableThings'
export const simulateRequest = 'foretell/simulate'
export const explainRuleRequest = 'foretell/explainRule'
export const restartPlanRequest = 'foretell/restartPlan'
export const clusterTreeRequest = 'foretell/clusterTree'
export const clusterMapsRequest = 'foretell/clusterMaps'
export const smallestFailureRequest = 'foretell/smallestLoss'
export const migrateRequest = 'foretell/migrateToRelease'
export const planRequest = 'foretell/plan'
export const compareRequest = 'foretell/compare'
/** Server → client. */
export const listFilesRequest = 'foretell/listFiles'
export const readFileRequest = 'foretell/readFile'
export const statusNotification = 'foretell/status'

export interface FileLocation {
  readonly uri: string
  readonly range: {
    readonly start: { line: number; character: number }
    readonly end: { line: number; character: number }
  }
}

export interface FailureTargetItem {
  /** What `lose` takes: `node:db1`, `rack:dc1/r1`, `dc:dc1`, `tunnel:db1/db2`. */
  readonly id: string
  readonly kind: 'node' | 'rack' | 'datacenter' | 'tunnel' | 'gateway'
  readonly name: string
  readonly detail: string
  readonly cluster: string
}

export interface SimulateParams {
  readonly lose: readonly string[]
  /** By name; without it every cluster in which something of `lose` exists. */
  readonly cluster?: string
  /** Shows this keyspace only. */
  readonly keyspace?: string
  /** A replication to try, as `foretell simulate --replication` takes it. */
  readonly replication?: string | undefined
}

/** Either a report or, in `problem`, why there is none, in an operator's words. */
export interface SimulateResponse {
  readonly problem?: string
  /** The document that people read. */
  readonly markdown: string
  /** The stable JSON of `foretell simulate --format json`. */
  readonly report?: unknown
  /** What to do, by how long it lasts; only where one cluster is asked about. */
  readonly advice?: readonly OutageAdvice[]
  /** While a revision is compared with: how to read `onBase` of the outcomes. */
  readonly compared?: string
}

export interface ClusterMapsResponse {
  readonly clusters: readonly ClusterMap[]
}

/** One request of clients: a cell of the matrix. */
export interface SmallestFailureParams extends Pick<SimulateParams, 'replication'> {
  readonly cluster: string
  readonly keyspace: string
  readonly operation: string
  readonly level: string
  readonly clientDatacenter: string
}
export type SmallestFailureResponse = SmallestFailure

/** The rolling restart of every cluster. */
export interface RestartPlanResponse {
  readonly markdown: string
}

export interface MigrateParams {
  /** `4.1`, `5.0` … */
  readonly release: string
}
/** What it takes to move the workspace to a release. Nothing is changed by asking. */
export interface MigrateResponse {
  /** Why there is none, in an operator's words. */
  readonly problem?: string
  /** The release line as it is to be set. */
  readonly release: string
  /** What this release finds about settings now; `settled` of them go with the edit, in so many `files`. */
  readonly findings: number
  readonly settled: number
  readonly files: number
  /** A WorkspaceEdit; missing when nothing can safely be changed. */
  readonly edit?: WorkspaceEdit
  /** How many findings stay, and the gravest of them as `path:line: message`. */
  readonly left: { readonly count: number; readonly first: readonly string[] }
  /** The page that people read. */
  readonly markdown: string
}

export interface PlanParams {
  /** Of a procedure; without it they are listed. */
  readonly name?: string
  /** As the command line takes them: `--dc madrid --new db7=10.20.3.11,r1`. */
  readonly options?: string
  readonly cluster?: string
}
/** A procedure for the workspace. Nothing is changed by asking. */
export interface PlanResponse {
  /** Why there is none, or what is missing, in an operator's words. */
  readonly problem?: string
  readonly procedures: readonly { readonly name: string; readonly summary: string; readonly usage: string }[]
  readonly clusters: readonly string[]
  /** The checklist that people read. */
  readonly markdown: string
  /** The first step whose files are not as it leaves them. */
  readonly next?: {
    readonly number: number
    readonly title: string
    readonly files: number
    readonly edit: WorkspaceEdit
  }
}

export interface CompareParams {
  /** A branch, tag or commit, or the name of `folder`. Without it the comparison ends. */
  readonly base?: string
  /** The address of another copy of the workspace's only folder: for workspaces without Git. */
  readonly folder?: string
  /** Only the workspace has changed: the base need not be read again. */
  readonly again?: boolean
}
/** What the edits since a revision do to running clusters. */
export interface CompareResponse {
  /** Why nothing is known, in an operator's words. */
  readonly problem?: string
  readonly markdown: string
  /** What is said of the edits alone, by file. */
  readonly files: readonly { readonly uri: string; readonly diagnostics: readonly Diagnostic[] }[]
  readonly verdict: string
  /** By when running clusters take it up, the worst first. */
  readonly groups: readonly ChangeGroupItem[]
  readonly lenses: readonly ChangeLensItem[]
}
export interface ChangeGroupItem extends Pick<ChangeGroup, 'kind' | 'title'> {
  /** What the base alone has stands nowhere. */
  readonly rows: readonly { readonly text: string; readonly at?: FileLocation }[]
}
export interface ChangeLensItem extends FileLocation {
  readonly title: string
  readonly rule: string
  readonly fixes: readonly { readonly title: string; readonly edit: WorkspaceEdit }[]
}

export interface ExplainRuleParams {
  readonly rule: string
}
export interface RuleTitle {
  readonly id: string
  readonly title: string
}
export interface ExplainRuleResponse {
  /** The rule's page; empty when there is no such rule. */
  readonly markdown: string
  /** Every rule, for a pick list. */
  readonly rules: readonly RuleTitle[]
}

export interface ClusterTreeNode {
  readonly kind: 'cluster' | 'datacenter' | 'rack' | 'node' | 'keyspace' | 'file'
  readonly name: string
  readonly detail: string
  /** What losing it is called; missing for what cannot be lost. */
  readonly loseId?: string
  readonly cluster: string
  readonly at?: FileLocation
  readonly children: readonly ClusterTreeNode[]
}
export interface ClusterTreeResponse {
  readonly clusters: readonly ClusterTreeNode[]
}

export interface WorkspaceStatus {
  readonly clusters: number
  readonly datacenters: number
  readonly nodes: number
  readonly keyspaces: number
  readonly files: number
  readonly errors: number
  readonly warnings: number
  readonly infos: number
  /** Release lines in use: `5.0`, `4.1 (stated)`. */
  readonly releases: readonly string[]
}

export interface ListFilesParams {
  readonly folder: string
  /** Globs. */
  readonly include: string
  readonly exclude: string
}
export interface ReadFileParams {
  readonly uri: string
  /** foretell.yaml names it: only a plain file is read. */
  readonly isNamed: boolean
}

/** What the client says of itself when it starts the server. */
export interface InitializationOptions {
  /**
   * The client has commands `foretell.simulate`, `foretell.explainRule` … of its own; else the server offers them by
   * executeCommand.
   */
  readonly clientCommands?: boolean
  /** The client answers `foretell/listFiles` and `foretell/readFile`. */
  readonly clientFiles?: boolean
  /** The client asks for findings, though it could be told. */
  readonly pullDiagnostics?: boolean
}
