/**
 * What SnakeYAML refuses in a text, as kinds with the facts that a message needs. The sentences stand in
 * rules/syntax/yaml-problem-words.ts.
 */
import type { Span } from '../../source/span.ts'

/** Kinds whose name says everything. */
export type SimpleYamlProblemKind =
  // Tokens
  | 'tab-as-blank'
  | 'unknown-directive'
  | 'byte-not-utf8'
  /** More brackets inside each other than the loader takes. */
  | 'brackets-too-deep'
  | 'misplaced-list-entry'
  /** A `?` where no key may stand. */
  | 'misplaced-key'
  | 'second-colon'
  /** An anchor or an alias goes on with a character that no name holds. */
  | 'character-in-name'
  | 'unreadable-tag'
  | 'key-without-colon'
  | 'block-text-indented-by-zero'
  /** Behind `|` or `>`. */
  | 'block-text-header'
  | 'quote-not-closed'
  | 'quote-open-at-document-end'
  // Nodes
  | 'blocks-too-deep'
  | 'value-expected'
  | 'tag-on-collection'
  | 'collection-tag-on-text'
  | 'undefined-tag-handle'
  | 'unknown-tag'
  | 'undefined-alias'
  | 'recursive-alias'
  /** `<<` with something else than blocks. */
  | 'merge-without-block'
  | 'list-entry-expected'
  | 'key-expected-in-block'
  | 'key-expected'
  | 'key-not-scalar'
  | 'bracket-list-not-closed'
  | 'brace-block-not-closed'
  // Documents
  | 'several-documents'
  | 'text-after-document'
  | 'not-a-mapping'

export type YamlErrorDetail =
  | { readonly kind: SimpleYamlProblemKind }
  | {
      readonly kind:
        | 'cannot-start-value'
        | 'bracket-not-opened'
        /** `*` or `&` alone. */
        | 'name-missing'
        /** What follows the backslash. */
        | 'unknown-escape'
        | 'control-character'
      readonly character: string
    }
  /** `\x`, `\u`, `\U` with too few digits. */
  | { readonly kind: 'escape-without-digits'; readonly letter: string; readonly digits: number }
  /** More aliases of lists and blocks than the loader takes. */
  | { readonly kind: 'too-many-aliases'; readonly limit: number }

/** A fault in a text, at its offsets. */
export interface YamlLexerProblem {
  readonly detail: YamlErrorDetail
  readonly start: number
  readonly end: number
}

/** A fault at its place in a file. */
export type YamlProblem = YamlErrorDetail & { readonly span: Span }
