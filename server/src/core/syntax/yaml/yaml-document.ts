/**
 * YAML text to a tree with places: aliases resolved, merge keys merged, the last document left out. Reads what
 * SnakeYAML reads and says where it would refuse; after a refusal the rest of the file keeps its meaning. What a plain
 * scalar means is not decided here.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { computeAliasBudget } from './alias-extent.ts'
import { addProblem, consume, isNext, peek, UnexpectedTokenError, type YamlParserState } from './yaml-builder.ts'
import { findControlCharacter } from './yaml-characters.ts'
import { parseYamlNode } from './yaml-nodes.ts'
import type { YamlProblem } from './yaml-problem.ts'
import { tokenizeYaml } from './yaml-scan.ts'
import type { YamlNode } from './yaml-tree.ts'

export interface YamlDocument {
  /** Missing when the document is empty. */
  readonly root: YamlNode | undefined
  readonly problems: readonly YamlProblem[]
}

export interface YamlDocumentOptions {
  /** The text to read in the file's stead, of the same length: placeholders masked. */
  readonly text?: string
  /** Whether something unknown lies in these offsets: scalars there are placeholders. */
  readonly overlapsPlaceholder?: (start: number, end: number) => boolean
  /** The document to read where the file has several; without it the first one. */
  readonly range?: YamlDocumentRange
  /** Aliases of lists and blocks beyond this are refused; without it SnakeYAML's own limit. */
  readonly maxAliases?: number
}

const snakeYamlMaxAliases = 50

/** Where one document of a text lies, the mark that begins it included. */
export interface YamlDocumentRange {
  readonly start: number
  readonly end: number
}

/** The documents of a text, read or not: a mark at the start of a line ends one, wherever it stands. */
export function splitYamlDocuments(text: string): readonly YamlDocumentRange[] {
  const starts = [0]
  for (const { index } of text.matchAll(/^---(?=[ \t\r\n]|$)/gm)) if (index > 0) starts.push(index)
  return starts.map((start, i) => ({ start, end: starts[i + 1] ?? text.length }))
}

/** The tree of one document of a file, and what SnakeYAML would refuse. Never throws; linear in the text's length. */
export function parseYamlDocument(file: SourceFile, options: YamlDocumentOptions = {}): YamlDocument {
  const source = options.text ?? file.text
  const from = options.range?.start ?? 0
  const text = options.range ? source.slice(0, options.range.end) : source
  const lexed = tokenizeYaml(text, from)
  const parser: YamlParserState = {
    file,
    text,
    overlapsPlaceholder: options.overlapsPlaceholder,
    tokens: lexed.tokens,
    problems: [],
    index: 0,
    depth: 0,
    aliasCount: 0,
    maxAliases: options.maxAliases ?? snakeYamlMaxAliases,
    aliasBudget: computeAliasBudget(text.length - from),
    rootColumn: -1,
    anchors: new Map(),
    openCollections: new Set(),
    tagHandles: new Set(['!', '!!']),
  }
  const controlProblem = findControlCharacter(text, from)
  if (controlProblem) addProblem(parser, controlProblem.detail, controlProblem)
  for (const problem of lexed.problems) addProblem(parser, problem.detail, problem)
  return { root: parseDocument(parser), problems: parser.problems }
}

function parseDocument(parser: YamlParserState): YamlNode | undefined {
  let root: YamlNode | undefined
  try {
    parsePrologue(parser)
    if (!isNext(parser, 'stream-end', 'document-start', 'document-end')) root = parseYamlNode(parser, 'block')
    parseEpilogue(parser)
  } catch (error) {
    if (!(error instanceof UnexpectedTokenError)) throw error
    if (parser.problems.length === 0) addProblem(parser, error.detail, toNonEmptyRange(error.token))
  }
  return root
}

function parsePrologue(parser: YamlParserState): void {
  while (isNext(parser, 'directive')) {
    const handle = /^%TAG +(!\w*!?)/.exec(consume(parser).text)?.[1]
    if (handle !== undefined) parser.tagHandles.add(handle)
  }
  if (isNext(parser, 'document-start')) consume(parser)
  if (isNext(parser, 'gap')) consume(parser)
}

function parseEpilogue(parser: YamlParserState): void {
  while (isNext(parser, 'document-end', 'gap')) consume(parser)
  const token = peek(parser)
  if (isNext(parser, 'document-start', 'directive')) addProblem(parser, { kind: 'several-documents' }, token)
  else if (!isNext(parser, 'stream-end')) addProblem(parser, { kind: 'text-after-document' }, toNonEmptyRange(token))
}

/** The place of a token, one character wide when it has no width. */
function toNonEmptyRange({ start, end }: { readonly start: number; readonly end: number }) {
  return { start, end: Math.max(end, start + 1) }
}
