/** Tokens of YAML 1.1, as SnakeYAML's scanner makes them. */
import type { YamlScalarStyle } from './yaml-tree.ts'

export type YamlTokenKind =
  | 'stream-end'
  | 'document-start'
  | 'document-end'
  | 'directive'
  | 'block-sequence'
  | 'block-mapping'
  | 'block-end'
  | '['
  | '{'
  | ']'
  | '}'
  | '-'
  | ','
  | 'key'
  | ':'
  | 'alias'
  | 'anchor'
  | 'tag'
  | 'scalar'
  /** Something was refused here and skipped; the next token starts a key at the root. */
  | 'gap'

export interface YamlToken {
  readonly kind: YamlTokenKind
  readonly start: number
  readonly end: number
  /** Column of a key in block style; -1 in flow style and for other tokens. */
  readonly column: number
  readonly text: string
  readonly style: YamlScalarStyle
}
