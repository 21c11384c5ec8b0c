/**
 * YAML text to a tree with places: aliases resolved, merge keys merged, the last document left out. Reads what
 * SnakeYAML reads and says where it would refuse; after a refusal the rest of the file keeps its meaning. What a plain
 * scalar means is not decided here.
 */

import type { SourceFile } from '../../source/source-file.ts'
import { roomForAliases } from './alias-extent.ts'
import { addProblem, comes, peek, take, UnexpectedToken, type YamlBuilder } from './yaml-builder.ts'
import { findControlCharacter } from './yaml-characters.ts'
import { readNode } from './yaml-nodes.ts'
import type { YamlProblem } from './yaml-problem.ts'
import { scanYaml } from './yaml-scan.ts'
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
  readonly holdsPlaceholder?: (start: number, end: number) => boolean
  /** The document to read where the file has several; without it the first one. */
  readonly part?: YamlPart
  /** Aliases of lists and blocks beyond this are refused; without it SnakeYAML's own limit. */
  readonly mostAliases?: number
}

const snakeYamlsMostAliases = 50

/** Where one document of a text lies, the mark that begins it included. */
export interface YamlPart {
  readonly start: number
  readonly end: number
}

/** The documents of a text, read or not: a mark at the start of a line ends one, wherever it stands. */
export function yamlParts(text: string): readonly YamlPart[] {
  const starts = [0]
  for (const { index } of text.matchAll(/^---(?=[ \t\r\n]|$)/gm)) if (index > 0) starts.push(index)
  return starts.map((start, at) => ({ start, end: starts[at + 1] ?? text.length }))
}

/** The tree of one document of a file, and what SnakeYAML would refuse. Never throws; linear in the text's length. */
export function parseYamlDocument(file: SourceFile, options: YamlDocumentOptions = {}): YamlDocument {
  const whole = options.text ?? file.text
  const from = options.part?.start ?? 0
  const text = options.part ? whole.slice(0, options.part.end) : whole
  const scanned = scanYaml(text, from)
  const builder: YamlBuilder = {
    file,
    text,
    holdsPlaceholder: options.holdsPlaceholder,
    tokens: scanned.tokens,
    problems: [],
    next: 0,
    depth: 0,
    aliases: 0,
    mostAliases: options.mostAliases ?? snakeYamlsMostAliases,
    roomForAliases: roomForAliases(text.length - from),
    rootColumn: -1,
    anchors: new Map(),
    unfinished: new Set(),
    tagHandles: new Set(['!', '!!']),
  }
  const control = findControlCharacter(text, from)
  if (control) addProblem(builder, control.fault, control)
  for (const problem of scanned.problems) addProblem(builder, problem.fault, problem)
  return { root: readDocument(builder), problems: builder.problems }
}

function readDocument(builder: YamlBuilder): YamlNode | undefined {
  let root: YamlNode | undefined
  try {
    readPrologue(builder)
    if (!comes(builder, 'stream-end', 'document-start', 'document-end')) root = readNode(builder, 'block')
    readEpilogue(builder)
  } catch (error) {
    if (!(error instanceof UnexpectedToken)) throw error
    if (builder.problems.length === 0) addProblem(builder, error.fault, atLeastOne(error.token))
  }
  return root
}

function readPrologue(builder: YamlBuilder): void {
  while (comes(builder, 'directive')) {
    const handle = /^%TAG +(!\w*!?)/.exec(take(builder).text)?.[1]
    if (handle !== undefined) builder.tagHandles.add(handle)
  }
  if (comes(builder, 'document-start')) take(builder)
  if (comes(builder, 'gap')) take(builder)
}

function readEpilogue(builder: YamlBuilder): void {
  while (comes(builder, 'document-end', 'gap')) take(builder)
  const token = peek(builder)
  if (comes(builder, 'document-start', 'directive')) addProblem(builder, { kind: 'several-documents' }, token)
  else if (!comes(builder, 'stream-end')) addProblem(builder, { kind: 'text-after-document' }, atLeastOne(token))
}

/** The place of a token, one character wide when it has no width. */
function atLeastOne({ start, end }: { readonly start: number; readonly end: number }) {
  return { start, end: Math.max(end, start + 1) }
}
