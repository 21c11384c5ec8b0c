/**
 * YAML syntax errors, as kinds with the data that their messages need. The messages are in rules/syntax.
 */
import type { InputLimit } from '../../source/limits.ts'
import type { Span } from '../../source/span.ts'

/** Error kinds that need no further data. */
export type SimpleYamlProblemKind =
  // Tokens
  | 'tab-as-blank'
  | 'unknown-directive'
  | 'byte-not-utf8'
  /** Flow collections are nested deeper than the loader allows. */
  | 'brackets-too-deep'
  | 'misplaced-list-entry'
  /** A `?` where no key is allowed. */
  | 'misplaced-key'
  | 'second-colon'
  /** An anchor or alias name contains an invalid character. */
  | 'character-in-name'
  | 'unreadable-tag'
  | 'key-without-colon'
  | 'block-text-indented-by-zero'
  /** Invalid text after `|` or `>`. */
  | 'block-text-header'
  | 'quote-not-closed'
  | 'quote-open-at-document-end'
  // Nodes
  | 'bad-indentation'
  | 'unexpected-text'
  | 'duplicate-key'
  /** A value starts with `{{` and has no quotes. */
  | 'unquoted-template'
  | 'value-expected'
  | 'tag-on-collection'
  | 'collection-tag-on-text'
  | 'undefined-tag-handle'
  | 'unknown-tag'
  | 'undefined-alias'
  | 'recursive-alias'
  /** The value of `<<` is not a mapping or a sequence of mappings. */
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
        /** `*` or `&` without a name. */
        | 'name-missing'
        /** `character` is the one after the backslash. */
        | 'unknown-escape'
        | 'control-character'
        /** A no-break space or a similar character, where YAML needs a space. */
        | 'non-ascii-space'
      readonly character: string
    }
  /** A `\x`, `\u` or `\U` escape with too few digits. */
  | { readonly kind: 'escape-without-digits'; readonly letter: string; readonly digits: number }
  /** More aliases of collections than the loader allows. */
  | { readonly kind: 'too-many-aliases'; readonly limit: number }
  /** The document may be valid, but it exceeds a limit of Foretell. */
  | { readonly kind: 'over-limit'; readonly limit: InputLimit }

/** An error that the lexer found, with its offsets in the text. */
export interface YamlLexerProblem {
  readonly detail: YamlErrorDetail
  readonly start: number
  readonly end: number
}

/** An error with its span in a file. */
export type YamlProblem = YamlErrorDetail & { readonly span: Span }
