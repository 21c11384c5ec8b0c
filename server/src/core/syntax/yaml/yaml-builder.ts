/**
 * What the building of a YAML tree carries along: the tokens and how far they are read, names of anchors, and the
 * problems so far.
 */
import type { SourceFile } from '../../source/source-file.ts'
import { type Span, spanOf } from '../../source/span.ts'
import type { PlainYamlProblemKind, YamlFault, YamlProblem } from './yaml-problem.ts'
import type { YamlToken, YamlTokenKind } from './yaml-token.ts'
import type { YamlNode, YamlScalar } from './yaml-tree.ts'

export interface YamlBuilder {
  readonly file: SourceFile
  /** What is read: the file's text, or one of the same length with its placeholders masked. */
  readonly text: string
  readonly holdsPlaceholder: ((start: number, end: number) => boolean) | undefined
  readonly tokens: readonly YamlToken[]
  readonly problems: YamlProblem[]
  /** The token that comes next. */
  next: number
  /** Open lists and blocks. */
  depth: number
  /** Aliases of lists and blocks so far. */
  aliases: number
  readonly mostAliases: number
  /** How many values further aliases may stand for; beyond that they are unknown. */
  roomForAliases: number
  /** Column of the root's keys; -1 until the root is open. */
  rootColumn: number
  readonly anchors: Map<string, YamlNode | undefined>
  /** Lists and blocks that are still open: an alias of one would make the tree a circle. */
  readonly unfinished: Set<YamlNode>
  readonly tagHandles: Set<string>
}

/** A token that cannot stand where it stands. Caught at the root, which goes on with its next key. */
export class UnexpectedToken extends Error {
  readonly fault: YamlFault
  readonly token: YamlToken
  readonly index: number
  constructor(fault: YamlFault, token: YamlToken, index: number) {
    super(fault.kind)
    this.fault = fault
    this.token = token
    this.index = index
  }
}

export function addProblem(
  builder: YamlBuilder,
  fault: YamlFault,
  place: { readonly start: number; readonly end: number },
): void {
  const { length } = builder.text
  const start = Math.min(place.start, length)
  builder.problems.push({
    ...fault,
    span: spanOf(builder.file, start, Math.min(Math.max(place.start, place.end), length)),
  })
}

export function fail(builder: YamlBuilder, kind: PlainYamlProblemKind): never {
  throw new UnexpectedToken({ kind }, peek(builder), builder.next)
}

/** The token that comes next; behind the last one that one again. */
export function peek(builder: YamlBuilder): YamlToken {
  return builder.tokens[builder.next] ?? builder.tokens.at(-1)!
}

export function take(builder: YamlBuilder): YamlToken {
  return builder.tokens[builder.next++] ?? builder.tokens.at(-1)!
}

export function comes(builder: YamlBuilder, ...kinds: readonly YamlTokenKind[]): boolean {
  return kinds.includes(peek(builder).kind)
}

/** Where the last written token ends. The end of a block is noticed at the next key, behind the comments of that. */
export function endBefore({ tokens, next }: YamlBuilder): number {
  let at = Math.max(0, next - 1)
  while (at > 0 && tokens[at]!.kind === 'block-end') at--
  return tokens[at]!.end
}

export function spanFrom(builder: YamlBuilder, start: number, end: number): Span {
  return spanOf(builder.file, start, Math.max(start, end))
}

/** A scalar without text: nothing is written, or nothing of it can be read. */
export function emptyScalar(span: Span, placeholder = false): YamlScalar {
  return { kind: 'scalar', text: '', style: 'plain', placeholder, span }
}

export function scalarOf(builder: YamlBuilder, token: YamlToken, tag: string | undefined): YamlScalar {
  const placeholder = builder.holdsPlaceholder?.(token.start, token.end) ?? false
  return {
    kind: 'scalar',
    text: placeholder ? builder.file.text.slice(token.start, token.end) : token.text,
    style: tag === '!' ? 'plain' : token.style,
    placeholder,
    span: spanFrom(builder, token.start, token.end),
    ...(tag !== undefined && tag !== '!' ? { tag } : {}),
  }
}
