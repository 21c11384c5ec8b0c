/** The state that a language server session keeps between messages, and the context that a request gets from it. */

import type { Diagnostic, Range } from 'vscode-languageserver'
import type { ChangeLens } from '../../core/change-review/change-lenses.ts'
import type { FoldedChanges } from '../../core/change-review/fold-changes.ts'
import type { WayBack } from '../../core/change-review/ways-back/ways-back.ts'
import type { RuleUrlResolver } from '../../core/editor/document-links.ts'
import type { CodeLens, EditorCommand } from '../../core/editor/editor-types.ts'
import type { KnownPart } from '../../core/editor/hover.ts'
import type { LineMap } from '../../core/editor/line-map.ts'
import type { PlanToOpen } from '../../core/editor/remedy-actions.ts'
import type { FindingAtOccurrence } from '../../core/findings/finding.ts'
import type { SourceFile } from '../../core/source/source-file.ts'
import type { Span } from '../../core/source/span.ts'
import type { ParsedFile } from '../../core/syntax/parsed-file.ts'
import type { Snapshot } from '../../core/workspace/snapshot.ts'
import type { Workspace } from '../../core/workspace/workspace.ts'
import type { UndeployedStatement } from '../../core/workspace/workspace-options.ts'
import type { DiagnosticsPublisher } from '../diagnostics/diagnostics-publisher.ts'
import type { LanguageServerHost } from '../host.ts'
import type { ClientSettingsByFolder, EditorSettings } from '../protocol/client-settings.ts'
import type { UriResolver } from '../protocol/to-lsp.ts'
import type { WorkspaceRoot } from '../protocol/uri-paths.ts'
import type { LspSessionOutput } from './session-output.ts'
import type { Analysis, LooseFile, SyncedWorkspace } from './synced-workspace.ts'

/** The file that a request is about, in the current snapshot. */
export interface LspRequestContext {
  /** The revision that the folders are compared with. */
  readonly getBase: () => Snapshot | undefined
  /** Records the lenses of the file, and adds those that unfinished text has removed. */
  readonly keepLenses: (lenses: readonly ListedLens[]) => readonly ListedLens[]
  /** The workspace folder of the file. Undefined for a file outside them. */
  readonly root: WorkspaceRoot | undefined
  /** Makes a command refer to the workspace of this file. */
  readonly bindCommand: (command: EditorCommand) => EditorCommand
  readonly snapshot: Snapshot
  /** Less than `findings` only during the first pass, or if `isAfterEdit`. */
  readonly known: KnownPart
  /** Set if the analysis is behind, and the request did not wait for it. */
  readonly isAfterEdit?: boolean
  readonly parsed: ParsedFile
  readonly file: SourceFile
  /** Set if `file` is the last good text of a document that does not parse now. */
  readonly lineMap: LineMap | undefined
  /** Runs the rules, unless a pass has done so. */
  readonly listFindings: () => readonly FindingAtOccurrence[]
  /** Lists the findings of the last comparison, unless the file has changed since. */
  readonly listChanges: () => readonly FindingAtOccurrence[]
  /** Lists the ways back of the last comparison, unless the file has changed since. */
  readonly listWaysBack: () => readonly WayBack[]
  readonly wouldUndoChoice: (finding: FindingAtOccurrence) => boolean
  /** Returns the plan of the edit, if a line in the range is a part of one that needs steps. */
  readonly findEditPlan: (range: Span) => PlanToOpen | undefined
  /** Converts a finding to the diagnostic that was published for it. */
  readonly toDiagnostic: (finding: FindingAtOccurrence) => Diagnostic
  /** Lists the findings that the editor marks at an offset, including those of the comparison. */
  readonly listShownFindings: (offset: number) => readonly FindingAtOccurrence[]
  /** Lists the diagnostics that the editor shows for the file, at their current positions. */
  readonly listDiagnostics: () => readonly Diagnostic[]
  /** Moves the positions in a response from the texts of `snapshot` to the current ones. */
  readonly shiftPositions: <A>(response: A) => A
  /** False for pasted output, and for a file whose text in `snapshot` is not its current one. */
  readonly isEditable: (uri: string) => boolean
  readonly toUri: UriResolver
  readonly getDocsUrl: RuleUrlResolver
}

export interface LspSessionOptions {
  /** The delay between an edit and the full pass in a small workspace, in milliseconds. */
  readonly debounce: number
  readonly getDocsUrl: RuleUrlResolver
}

/** An open document, as the client sent it. */
export interface SentDocument {
  readonly uri: string
  readonly text: string
  readonly version: number
  readonly languageId: string
}

/** See open-documents.ts. */
export interface OpenDocument extends SentDocument {
  /** Its text when it last had no unsaved edits. Not set if it never had a file. */
  savedText?: string
  /** Whether it has unsaved edits, if the client tells. That knowledge outlasts a restart of the server. */
  isDirty?: boolean
  lacksFile?: boolean
}

/** See follow-disk.ts. Times are in milliseconds. */
interface DiskFollower {
  /** The end of the queue of work on the files. */
  work: Promise<void>
  /** A comparison that is queued, and has not begun. */
  nextComparison: Promise<void> | undefined
  cancelTimer: (() => void) | undefined
  lastCost: number
  /** The time from which a move of the cursor may cause a comparison. */
  cheapFrom: number
}

interface ComparedChanges extends FoldedChanges {
  readonly lenses: readonly ChangeLens[]
  readonly waysBack: readonly WayBack[]
  /** The files as they were compared. */
  readonly parsed: Snapshot['parsed']
}

/** See first-pass.ts. */
export interface FirstPass {
  /** The folders are known from `reading` on, and the model is complete in `checking`. */
  stage: 'starting' | 'reading' | 'checking'
  isLong: boolean
  /** What the pass is doing, for the user. */
  progress: string
  /** False once it is known that no file deploys or rewrites the files of nodes. */
  mayBeDeployed: boolean
  /** The files that were read for the early findings, by path. */
  readonly diskFiles: Map<string, Promise<SourceFile | undefined>>
  /** The early findings that were published, by path. */
  readonly earlyFindings: Map<string, readonly FindingAtOccurrence[]>
  readonly cancelTimer: () => void
}

interface Typing {
  /** The canonical URIs of the documents that were edited. */
  readonly uris: Set<string>
  readonly cancelTimer: () => void
  /** Whether the client has to be told when typing ends. */
  holdsBack: boolean
  /** The lines in which single characters were typed since the last short pause. */
  lines: { readonly uri: string; readonly first: number; readonly last: number; holdsBack: boolean } | undefined
}

/** Handlers of requests modify it only through session.ts. */
export interface LanguageServerSession extends ClientSettingsByFolder {
  readonly host: LanguageServerHost
  readonly output: LspSessionOutput
  readonly options: LspSessionOptions
  /** The files under the client's folders, which form one workspace. */
  readonly main: SyncedWorkspace
  /** The documents outside the folders, by canonical URI, with the last edited one at the end. */
  readonly loose: Map<string, LooseFile>
  /** Set in the view of one of them (see loose-files.ts). */
  readonly viewed?: LooseFile
  readonly publisher: DiagnosticsPublisher
  /** By canonical URI. */
  readonly documents: Map<string, OpenDocument>
  readonly follower: DiskFollower
  roots: readonly WorkspaceRoot[]
  /** The prefixes of the roots in each further checkout of a repository (see checkouts.ts). */
  furtherCheckouts: readonly (readonly string[])[]
  /** The paths that foretell.yaml and deployment files reference, whatever their names are. */
  referencedPaths: ReadonlySet<string>
  /** The referenced paths that are left out of the workspace if they cannot be read. */
  optionalPaths: ReadonlySet<string>
  /** The tables whose users were read from disk. */
  searchedTables: ReadonlySet<string>
  settings: EditorSettings
  folderSettings: ReadonlyMap<string, EditorSettings>
  /** The workspaces have not received the current settings or date yet. */
  areOptionsStale: boolean
  /** The `openPaths` that the main workspace has received. */
  openYamlPaths: readonly string[]
  /** The date that the workspaces last received. Empty before the first check. */
  lastCheckDate: string
  /** The number of reads in progress. No full pass starts until all have finished. */
  pendingReads: number
  /** Incremented whenever the folders change, so that reads for the previous folders are abandoned. */
  folderGeneration: number
  stopped: boolean
  /** Set until the diagnostics of the current folders are published. */
  firstPass: FirstPass | undefined
  /** The revision that the folders are compared with. `commits` identifies it, and is empty for a folder. */
  base: { readonly name: string; readonly workspace: Workspace; readonly commits: string } | undefined
  /** Output of nodetool that counts as a file, its URI in the client, and the files as they were when it was pasted. */
  paste: { readonly uri: string; readonly text: string; readonly earlier: Map<string, SourceFile> } | undefined
  /** The user says that this cluster has never run. */
  undeployed: UndeployedStatement | undefined
  /** The last full pass had no paste and no stale file, so an incremental check can revise its diagnostics. */
  showsOnlyFiles: boolean
  /** The findings about the edits themselves, from the last comparison with `base`. */
  changes: ComparedChanges | undefined
  /** The choices of the first full pass, and each cluster's row with its number of further lines (choices.ts). */
  choices: { readonly opened: ReadonlySet<string>; readonly rows: ReadonlyMap<string, number> } | undefined
  /** The diagnostics that the last comparison returned, by URI. */
  readonly changeDiagnostics: Map<string, readonly Diagnostic[]>
  /** Set from a keystroke until the next pause or save (see typing.ts). */
  typing: Typing | undefined
  /** The last response to a request for code lenses, by canonical URI. */
  readonly shownLenses: Map<string, { readonly file: SourceFile; readonly lenses: readonly ListedLens[] }>
  /** The analysis whose diagnostics were published. Undefined once a file has changed. */
  published: Analysis | undefined
  /** In a large workspace, the last analysis that was published, also after a change (see late-analysis.ts). */
  largeAnalysis: Analysis | undefined
  /** The files of the last full pass that has built its model. */
  builtFiles: Snapshot | undefined
  /** The number of nodes in the last full pass. */
  nodeCount: number
  /** False while the next full pass waits for its delay, or none is due. */
  isPassRunning: boolean
  /** These cancel the pending full pass and the pending incremental check. */
  cancelPass: (() => void) | undefined
  cancelIncrementalCheck: (() => void) | undefined
}

/** A code lens at its place in the document, before its title is computed. */
export interface ListedLens {
  readonly range: Range
  readonly lens: CodeLens
}
