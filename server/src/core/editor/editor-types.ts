/**
 * Result types of the editor features. They are plain data in LSP's terms, but use spans and do not depend on any
 * protocol or client.
 *
 * Every feature is a function `(snapshot or parsed file, path, offset) → result` that is defined for every input. When
 * there is no result, it returns `undefined` or `[]`.
 */
import type { Task } from '../control-flow/task.ts'
import type { Keyspace } from '../model/cluster/cluster.ts'
import type { Span } from '../source/span.ts'
import type { TextEdit } from '../source/text-edit.ts'

/** Markdown to show over a span. Never contains the value of a secret. */
export interface Hover {
  readonly span: Span
  readonly markdown: string
}

/** A hover before the findings at its position are added. They go between `markdown` and `background`. */
export interface LayeredHover extends Hover {
  readonly background?: string
  /** The user's own numbers, which stay beside a finding. */
  readonly summary?: string
  /** The last line, in editors that can run a command from a hover. */
  readonly links?: readonly { readonly title: string; readonly command: EditorCommand }[]
  /**
   * The hover has the replicas that requests need. Findings about them add only their help.
   */
  readonly explainsQuorum?: true
  /** The place of a finding elsewhere that explains the numbers. It becomes the first link. */
  readonly cause?: Span
  /** The keyspace that the hover is about. Its remedy is shown even if the finding is elsewhere. */
  readonly keyspace?: Keyspace
}

export type CompletionKind = 'key' | 'value' | 'unit' | 'keyword' | 'name' | 'function' | 'snippet'

export interface CompletionItem {
  readonly label: string
  readonly kind: CompletionKind
  /** One short line next to the label, such as the type, unit and default. */
  readonly detail?: string | undefined
  /** Markdown. Like `detail` and `rank`, it may be computed each time that it is read. */
  readonly documentation?: string | undefined
  /**
   * The text to insert. If `snippet` is set, `$1`, `${2:word}` and `$0` are tab stops, and literal `$`, `}` and `\`
   * must be escaped.
   */
  readonly insertText: string
  readonly snippet?: boolean
  /** The span to replace, or an empty span to insert. It must be on one line and contain the cursor. */
  readonly replace: Span
  readonly deprecated?: boolean
  /** Lower ranks sort first. Items with an equal or missing rank sort by label. */
  readonly rank?: number
}

/**
 * A command that a code lens or a fix tells the editor to run. The commands belong to the extension (such as
 * `foretell.simulate`), and the arguments are JSON.
 */
export interface EditorCommand {
  readonly name:
    | 'foretell.simulate'
    | 'foretell.explainRule'
    | 'foretell.showKeyspace'
    | 'foretell.openPlan'
    | 'foretell.stateFacts'
    | 'foretell.showDetails'
  readonly arguments: readonly unknown[]
}

export interface CodeLens {
  readonly span: Span
  readonly title: string
  /** If missing, the lens only displays its title. */
  readonly command?: EditorCommand
  /** Set if the title needs a simulation, which this runs in steps. */
  readonly prepare?: () => Task<void>
  /** Set if the lens may have nothing to say. Only one for which this returns true has a title. */
  readonly isShown?: () => Task<boolean>
  /** It only follows another lens, and takes none of the room of its line. */
  readonly isAppendix?: true
  /** The locations that the title counts. Editors that support it list them. */
  readonly locations?: readonly Span[]
}

export interface InlayHint {
  /** The hint is shown before or after this span. */
  readonly span: Span
  readonly side: 'before' | 'after'
  readonly text: string
  /** Markdown. */
  readonly tooltip?: string
}

export type SymbolKind =
  | 'cluster'
  | 'datacenter'
  | 'rack'
  | 'node'
  | 'section'
  | 'setting'
  | 'keyspace'
  | 'table'
  | 'type'
  | 'index'
  | 'column'
  | 'peer'
  | 'interface'

export interface DocumentSymbol {
  readonly name: string
  readonly detail?: string
  readonly kind: SymbolKind
  /** The whole symbol, including its children. */
  readonly span: Span
  /** The symbol's name, inside `span`. */
  readonly nameSpan: Span
  readonly children: readonly DocumentSymbol[]
}

/** The result of go to definition. */
export interface Definition {
  /** The name at the cursor. */
  readonly originSpan: Span
  readonly targets: readonly Span[]
}

/** A code action that edits files. */
export interface QuickFix {
  readonly title: string
  readonly edits: readonly TextEdit[]
  /** The rule id of the finding that the action fixes, if any. */
  readonly rule?: string
  /** Whether this is the action that most operators want. The editor's auto-fix command applies it. */
  readonly preferred: boolean
  /** As for a rule's fix. Without it, the action counts as not safe. */
  readonly safe?: boolean
  /** The span of the finding. */
  readonly span: Span
  readonly purpose: 'fix' | 'suppress' | 'refactor'
}

/** A range of lines that can be folded. */
export interface FoldingRange {
  readonly span: Span
  readonly kind: 'region' | 'comment'
}

/** The signature of the construct being typed, with its parameters and the parameter at the cursor. */
export interface SignatureHelp {
  readonly label: string
  /** `start` and `end` are offsets in `label`. */
  readonly parameters: readonly { readonly start: number; readonly end: number; readonly documentation: string }[]
  readonly activeParameter: number
}

/** Token types as named by LSP. `downState` is our own, and the extension gives it the color of errors. */
export type SemanticTokenKind =
  | 'keyword'
  | 'namespace'
  | 'class'
  | 'property'
  | 'variable'
  | 'enumMember'
  | 'type'
  | 'string'
  | 'number'
  | 'downState'

export interface SemanticToken {
  readonly span: Span
  readonly kind: SemanticTokenKind
}

/** An entity of the workspace that can be searched for by name. */
export interface WorkspaceSymbol {
  readonly name: string
  readonly kind: SymbolKind
  /** The name of the containing cluster, datacenter, keyspace, table or type. */
  readonly container: string
  readonly span: Span
}

/** A link to a web page or to a file of the workspace. */
export interface DocumentLink {
  readonly span: Span
  readonly url?: string
  readonly path?: string
  readonly tooltip: string
}
