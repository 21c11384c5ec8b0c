/** The state of the YAML parser (tokens, current index, anchors and problems) and the basic operations on it. */
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { AliasExpansion } from './alias-expansion.ts'
import type { SimpleYamlProblemKind, YamlErrorDetail, YamlProblem } from './yaml-problem.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'
import type { YamlNode, YamlScalar } from './yaml-tree.ts'

export interface YamlParserState {
  readonly file: SourceFile
  /** The text being parsed: the file's text, or a copy of the same length with placeholders masked. */
  readonly text: string
  readonly overlapsPlaceholder: ((start: number, end: number) => boolean) | undefined
  readonly tokens: readonly YamlToken[]
  readonly problems: YamlProblem[]
  /** The index of the next token. */
  index: number
  /** The number of open collections. */
  depth: number
  /** The number of aliases of collections so far. */
  aliasCount: number
  readonly expansion: AliasExpansion
  /** The column of the root mapping's keys, or -1 until that mapping is opened. */
  rootColumn: number
  readonly anchors: Map<string, YamlNode | undefined>
  /** The collections that are still open. An alias of one of them would create a cycle. */
  readonly openCollections: Set<YamlNode>
  readonly tagHandles: Set<string>
}

/** Thrown for a token that is not allowed at its position. The root mapping catches it and recovers at its next key. */
export class UnexpectedYamlTokenError extends Error {
  readonly detail: YamlErrorDetail
  readonly token: YamlToken
  readonly index: number
  constructor(detail: YamlErrorDetail, token: YamlToken, index: number) {
    super(detail.kind)
    this.detail = detail
    this.token = token
    this.index = index
  }
}

export function addYamlProblem(
  parser: YamlParserState,
  detail: YamlErrorDetail,
  range: { readonly start: number; readonly end: number },
): void {
  const { length } = parser.text
  const start = Math.min(range.start, length)
  parser.problems.push({
    ...detail,
    span: createSpan(parser.file, start, Math.min(Math.max(range.start, range.end), length)),
  })
}

export function throwYamlSyntaxError(parser: YamlParserState, kind: SimpleYamlProblemKind): never {
  throw new UnexpectedYamlTokenError({ kind }, peekYamlToken(parser), parser.index)
}

/** Returns the next token without consuming it. Past the end, returns the last token. */
export function peekYamlToken(parser: YamlParserState): YamlToken {
  return parser.tokens[parser.index] ?? parser.tokens.at(-1)!
}

export function consumeYamlToken(parser: YamlParserState): YamlToken {
  return parser.tokens[parser.index++] ?? parser.tokens.at(-1)!
}

export function isNextYamlToken(parser: YamlParserState, ...kinds: readonly YamlTokenKind[]): boolean {
  return kinds.includes(peekYamlToken(parser).kind)
}

/**
 * Returns the end of the last consumed token that has source text. `block-end` tokens are skipped, because they are
 * emitted at the next key, after its comments.
 */
export function getLastYamlTokenEnd({ tokens, index }: YamlParserState): number {
  let i = Math.max(0, index - 1)
  while (i > 0 && tokens[i]!.kind === 'block-end') i--
  return tokens[i]!.end
}

export function createYamlSpan(parser: YamlParserState, start: number, end: number): Span {
  return createSpan(parser.file, start, Math.max(start, end))
}

/** Creates a scalar without text, for a value that is missing or cannot be parsed. */
export function createEmptyYamlScalar(span: Span, placeholder = false): YamlScalar {
  return { kind: 'scalar', text: '', style: 'plain', placeholder, span }
}

export function createYamlScalar(parser: YamlParserState, token: YamlToken, tag: string | undefined): YamlScalar {
  const placeholder = parser.overlapsPlaceholder?.(token.start, token.end) ?? false
  return {
    kind: 'scalar',
    text: placeholder ? parser.file.text.slice(token.start, token.end) : token.text,
    style: tag === '!' ? 'plain' : token.style,
    placeholder,
    span: createYamlSpan(parser, token.start, token.end),
    ...(tag !== undefined && tag !== '!' ? { tag } : {}),
  }
}
