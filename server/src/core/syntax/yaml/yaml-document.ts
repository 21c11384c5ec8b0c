/**
 * Parser for cassandra.yaml that builds a tree with spans, resolving aliases and merge keys. The YAML of other tools is
 * parsed in tool-yaml.ts.
 *
 * It accepts what SnakeYAML accepts and reports what SnakeYAML would reject. Error recovery preserves the meaning of
 * the rest of the file. The types of plain scalars are not resolved here.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { findControlCharacter } from './yaml-characters.ts'
import { tokenizeYaml } from './yaml-lexer.ts'
import { parseYamlNode } from './yaml-node-parser.ts'
import {
  addYamlProblem,
  consumeYamlToken,
  isNextYamlToken,
  peekYamlToken,
  UnexpectedYamlTokenError,
  type YamlParserState,
} from './yaml-parser-state.ts'
import type { YamlProblem } from './yaml-problem.ts'
import type { YamlNode } from './yaml-tree.ts'

export interface YamlDocument {
  /** Undefined if the document is empty. */
  readonly root: YamlNode | undefined
  readonly problems: readonly YamlProblem[]
}

export interface YamlDocumentOptions {
  /** The text to parse instead of the file's text. It has the same length, with placeholders masked. */
  readonly text?: string
  /** Returns whether a range overlaps a placeholder. Scalars in such a range are marked as placeholders. */
  readonly overlapsPlaceholder?: (start: number, end: number) => boolean
}

/**
 * Parses the first document of a file, and returns its tree and the errors that SnakeYAML would report. Never throws,
 * and runs in linear time.
 */
export function parseYamlDocument(file: SourceFile, options: YamlDocumentOptions = {}): YamlDocument {
  const text = options.text ?? file.text
  const lexed = tokenizeYaml(text)
  const parser: YamlParserState = {
    file,
    text,
    overlapsPlaceholder: options.overlapsPlaceholder,
    tokens: lexed.tokens,
    problems: [],
    index: 0,
    depth: 0,
    aliasCount: 0,
    expansion: { size: 0 },
    rootColumn: -1,
    anchors: new Map(),
    openCollections: new Set(),
    tagHandles: new Set(['!', '!!']),
  }
  const controlProblem = findControlCharacter(text)
  if (controlProblem) addYamlProblem(parser, controlProblem.detail, controlProblem)
  for (const problem of lexed.problems) addYamlProblem(parser, problem.detail, problem)
  return { root: parseDocument(parser), problems: parser.problems }
}

function parseDocument(parser: YamlParserState): YamlNode | undefined {
  let root: YamlNode | undefined
  try {
    parsePrologue(parser)
    if (!isNextYamlToken(parser, 'stream-end', 'document-start', 'document-end')) root = parseYamlNode(parser, 'block')
    parseEpilogue(parser)
  } catch (error) {
    if (!(error instanceof UnexpectedYamlTokenError)) throw error
    if (parser.problems.length === 0) addYamlProblem(parser, error.detail, toNonEmptyRange(error.token))
  }
  return root
}

function parsePrologue(parser: YamlParserState): void {
  while (isNextYamlToken(parser, 'directive')) {
    const handle = /^%TAG +(!\w*!?)/.exec(consumeYamlToken(parser).text)?.[1]
    if (handle !== undefined) parser.tagHandles.add(handle)
  }
  if (isNextYamlToken(parser, 'document-start')) consumeYamlToken(parser)
  if (isNextYamlToken(parser, 'gap')) consumeYamlToken(parser)
}

function parseEpilogue(parser: YamlParserState): void {
  while (isNextYamlToken(parser, 'document-end', 'gap')) consumeYamlToken(parser)
  const token = peekYamlToken(parser)
  if (isNextYamlToken(parser, 'document-start', 'directive'))
    addYamlProblem(parser, { kind: 'several-documents' }, token)
  else if (!isNextYamlToken(parser, 'stream-end'))
    addYamlProblem(parser, { kind: 'text-after-document' }, toNonEmptyRange(token))
}

/** Returns the range of a token, widened to one character if it is empty. */
function toNonEmptyRange({ start, end }: { readonly start: number; readonly end: number }) {
  return { start, end: Math.max(end, start + 1) }
}
