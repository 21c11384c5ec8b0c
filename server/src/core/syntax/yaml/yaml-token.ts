/** The tokens of YAML 1.1, matching those of SnakeYAML's scanner. */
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
  /** Marks invalid text that error recovery skipped. The next token starts a root key. */
  | 'gap'

export interface YamlToken {
  readonly kind: YamlTokenKind
  readonly start: number
  readonly end: number
  /** The column of a key in a block mapping. It is -1 in a flow mapping and for other tokens. */
  readonly column: number
  readonly text: string
  readonly style: YamlScalarStyle
}
