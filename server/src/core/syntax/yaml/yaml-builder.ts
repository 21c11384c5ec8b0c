/**
 * What the building of a YAML tree carries along: the tokens and how far they are read, names of anchors, and the
 * problems so far.
 */
import type { SourceFile } from '../../source/source-file.ts'
import { createSpan, type Span } from '../../source/span.ts'
import type { SimpleYamlProblemKind, YamlErrorDetail, YamlProblem } from './yaml-problem.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'
import type { YamlNode, YamlScalar } from './yaml-tree.ts'

export interface YamlParserState {
  readonly file: SourceFile
  /** What is read: the file's text, or one of the same length with its placeholders masked. */
  readonly text: string
  readonly overlapsPlaceholder: ((start: number, end: number) => boolean) | undefined
  readonly tokens: readonly YamlToken[]
  readonly problems: YamlProblem[]
  /** The token that comes next. */
  index: number
  /** Open lists and blocks. */
  depth: number
  /** Aliases of lists and blocks so far. */
  aliasCount: number
  readonly maxAliases: number
  /** How many values further aliases may stand for; beyond that they are unknown. */
  aliasBudget: number
  /** Column of the root's keys; -1 until the root is open. */
  rootColumn: number
  readonly anchors: Map<string, YamlNode | undefined>
  /** Lists and blocks that are still open: an alias of one would make the tree a circle. */
  readonly openCollections: Set<YamlNode>
  readonly tagHandles: Set<string>
}

/** A token that cannot stand where it stands. Caught at the root, which goes on with its next key. */
export class UnexpectedTokenError extends Error {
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

export function addProblem(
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

export function fail(parser: YamlParserState, kind: SimpleYamlProblemKind): never {
  throw new UnexpectedTokenError({ kind }, peek(parser), parser.index)
}

/** The token that comes next; behind the last one that one again. */
export function peek(parser: YamlParserState): YamlToken {
  return parser.tokens[parser.index] ?? parser.tokens.at(-1)!
}

export function consume(parser: YamlParserState): YamlToken {
  return parser.tokens[parser.index++] ?? parser.tokens.at(-1)!
}

export function isNext(parser: YamlParserState, ...kinds: readonly YamlTokenKind[]): boolean {
  return kinds.includes(peek(parser).kind)
}

/** Where the last written token ends. The end of a block is noticed at the next key, behind the comments of that. */
export function getLastEnd({ tokens, index }: YamlParserState): number {
  let i = Math.max(0, index - 1)
  while (i > 0 && tokens[i]!.kind === 'block-end') i--
  return tokens[i]!.end
}

export function toSpan(parser: YamlParserState, start: number, end: number): Span {
  return createSpan(parser.file, start, Math.max(start, end))
}

/** A scalar without text: nothing is written, or nothing of it can be read. */
export function createEmptyScalar(span: Span, placeholder = false): YamlScalar {
  return { kind: 'scalar', text: '', style: 'plain', placeholder, span }
}

export function createScalar(parser: YamlParserState, token: YamlToken, tag: string | undefined): YamlScalar {
  const placeholder = parser.overlapsPlaceholder?.(token.start, token.end) ?? false
  return {
    kind: 'scalar',
    text: placeholder ? parser.file.text.slice(token.start, token.end) : token.text,
    style: tag === '!' ? 'plain' : token.style,
    placeholder,
    span: toSpan(parser, token.start, token.end),
    ...(tag !== undefined && tag !== '!' ? { tag } : {}),
  }
}
